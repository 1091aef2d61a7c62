package dev.vt.cli;

import static dev.vt.cli.Fixtures.APP;
import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Golden cases for previews and trust rules. */
final class PreviewGoldens extends GoldenCases {
    private static final String SUFFIX = "_01k9ejze95es8r65rzyjka792g";
    private static final String ALL = O + "/apps/" + APP + "/previews";
    private static final String ITEM = O + "/previews/prv" + SUFFIX;
    private static final String POLICY_PATH = O + "/apps/" + APP + "/preview-policy";
    private static final String IN_ENV =
            "\"project_id\":\"prj%s\",\"app_id\":\"%s\",\"env_id\":\"%s\",".formatted(SUFFIX, APP, ENV);
    private static final String POLICY = row("ppol", IN_ENV + """
            "settings":{"lifetime_seconds":259200,"max_previews":10,"max_memory_bytes":1073741824,"max_volume_bytes":0,"sleep_after_seconds":300}""");
    private static final String PRINCIPAL = row("sp", """
            "name":"ci","client_id":"cid%s","scopes":["previews:write"],"resource":null""".formatted(SUFFIX));
    private static final String RULE = row("trust", """
            "principal_id":"sp%s","match":{"provider":"gitlab","issuer":"https://gitlab.com","claims":{"project_id":"42","pipeline_source":"push"}}""".formatted(SUFFIX));

    private static String row(String prefix, String fields) {
        return """
                {"id":"%s","org_id":"%s","created_at":"2030-01-01T00:00:00Z","updated_at":"2030-01-01T00:00:00Z","resource_version":1,%s}""".formatted(prefix + SUFFIX, ORG, fields);
    }

    private static String preview(String status, String detail) {
        return row("prv", IN_ENV + """
                "name":"pr-42","status":"%s","detail":"%s","url":"https://shop-pr-42.example.com","release_id":"rel%s",
                "expires_at":"2030-01-05T00:00:00Z","sequence":7""".formatted(status, detail, SUFFIX));
    }

    private static Consumer<StubApi> ending(String status, String detail) {
        return api -> {
            api.on("GET " + POLICY_PATH, POLICY)
                    .on("GET " + ALL, page(preview(status, detail)))
                    .on("GET " + ITEM, preview(status, detail));
            changed(api, "POST " + ALL, "previews.up", preview("preparing", ""));
            changed(api, "DELETE " + ITEM, "previews.delete", preview("deleting", ""));
        };
    }

    @Override
    void define() {
        String up = "preview up pr-42 --image registry.test/shop:1 --wait --sequence ";
        both("preview-up", up + 7, ending("deployed", ""));
        text("preview-up-failed", up + 7, ending("failed", "release command exited with 1"));
        text(
                "preview-up-outdated",
                up + 6,
                ending("failed", "")
                        .andThen(api -> api.on(
                                "POST " + ALL, mutation("previews.up", "unchanged", preview("deploying", ""), NONE))));
        text("preview-up-bad-name", "preview up feature/Login");
        text("preview-list", "preview list", ending("deployed", ""));
        text("preview-down", "preview down pr-42 --wait", ending("deleted", ""));
        both("preview-down-absent", "preview down pr-1", ending("deployed", ""));
        text("preview-policy", "preview policy", ending("deployed", ""));
        text(
                "preview-enable",
                "preview enable --lifetime 3d --max-volumes 0",
                api -> changed(api, "PATCH " + POLICY_PATH, "preview_policies.set", POLICY));
        Consumer<StubApi> rules = api -> changed(
                api.on("GET " + O + "/service-principals", page(PRINCIPAL)).on("GET " + O + "/trust-rules", page(RULE)),
                "POST " + O + "/trust-rules",
                "trust_rules.create",
                RULE);
        text("trust-rules-create", "orgs trust-rules create ci gitlab project_id=42 pipeline_source=push", rules);
        text("trust-rules-create-twice", "orgs trust-rules create ci github ref=a ref=b");
        text("trust-rules-list", "orgs trust-rules list", rules);
    }
}
