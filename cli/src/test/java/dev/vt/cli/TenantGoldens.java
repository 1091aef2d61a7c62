package dev.vt.cli;

import static dev.vt.cli.Fixtures.APP;
import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.INSTANCE_1;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.PROJECT;
import static dev.vt.cli.Fixtures.change;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for orgs, projects, apps, environments and secrets. */
final class TenantGoldens extends GoldenCases {
    @Override
    void define() {
        tenants();
        secrets();
    }

    private void tenants() {
        resource("org", "orgs", "acme", "/v1/orgs", "/v1/orgs/" + ORG, Fixtures.org(), ORG);
        resource(
                "project", "projects", "web", O + "/projects", O + "/projects/" + PROJECT, Fixtures.project(), PROJECT);
        resource("app", "apps", "shop", O + "/apps", O + "/apps/" + APP, Fixtures.app(), APP);
        resource("env", "envs", "prod", O + "/apps/" + APP + "/envs", E, Fixtures.env(), ENV);
        text("orgs-list-ids", "orgs list --format ids");
        text("org-singular", "org list");
        both("target-missing", "envs list --app nosuch");
        both(
                "target-ambiguous",
                "projects describe web",
                api -> api.on(
                        "GET " + O + "/projects",
                        page(Fixtures.project(), Fixtures.project("prj_01k9ejze95es8r65rzyjka7929", "web"))));
        both("env-by-id", "processes list --env " + ENV, api -> api.on("GET " + E + "/processes", page()));
        text(
                "envs-protect",
                "envs protect prod",
                api -> changed(api, "PATCH " + E, "envs.update", Fixtures.env(ENV, "prod", true), "env=" + ENV));
        text(
                "envs-unprotect",
                "envs unprotect prod",
                api -> changed(api, "PATCH " + E, "envs.update", Fixtures.env(), "env=" + ENV));
        text("orgs-update-nothing", "orgs update acme");
    }

    /** Adds the cases that all named resources share. */
    private void resource(
            String kind, String plural, String name, String collection, String item, String document, String id) {
        both(plural + "-list", plural + " list");
        both(plural + "-list-empty", plural + " list", api -> {
            api.on("GET " + collection, page());
            if (kind.equals("env")) {
                api.on("GET " + O + "/apps", page(Fixtures.app()));
            }
        });
        both(
                plural + "-describe",
                plural + " describe " + name,
                api -> api.on(
                        "GET " + O + "/events",
                        Fixtures.events(Fixtures.event(
                                1,
                                kind.equals("env") ? "env.created" : kind + ".created",
                                id,
                                "{\"name\":\"" + name + "\"}"))));
        both(plural + "-describe-missing", plural + " describe nosuch");
        both(
                plural + "-create",
                plural + " create " + name,
                api -> api.on(
                        "POST " + collection,
                        201,
                        mutation(
                                plural + ".create",
                                "applied",
                                document,
                                new String[] {change("create", kind, name, "", false)},
                                kind + "=" + id)));
        both(
                plural + "-create-taken",
                plural + " create " + name,
                api -> api.on(
                        "POST " + collection,
                        409,
                        problem(
                                409,
                                "name_taken",
                                "there is another " + kind + " named " + name,
                                "choose another name")));
        both(
                plural + "-update",
                plural + " update " + name + " --name other",
                api -> changed(api, "PATCH " + item, plural + ".update", document, kind + "=" + id));
        both(
                plural + "-update-same",
                plural + " update " + name + " --name " + name,
                api -> api.on(
                        "PATCH " + item, mutation(plural + ".update", "unchanged", document, NONE, kind + "=" + id)));
        both(
                plural + "-delete",
                plural + " delete " + name + " --yes",
                api -> api.on(
                        "DELETE " + item, mutation(plural + ".delete", "applied", "null", NONE, kind + "=" + id)));
        both(plural + "-delete-unconfirmed", plural + " delete " + name);
        both(
                plural + "-delete-children",
                plural + " delete " + name + " --yes",
                api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(
                                409,
                                "has_children",
                                "the " + kind + " still has something in it",
                                "delete that first")));
    }

    private void secrets() {
        Consumer<StubApi> two = api -> api.on("GET " + E + "/secrets", Fixtures.secrets(2));
        both("secrets-list", "secrets list", two);
        both("secrets-list-empty", "secrets list", api -> api.on("GET " + E + "/secrets", Fixtures.secrets(0)));
        both(
                "secrets-versions",
                "secrets versions",
                api -> api.on("GET " + E + "/secrets/versions", page(Fixtures.secretVersion())));
        both("secrets-versions-empty", "secrets versions", api -> api.on("GET " + E + "/secrets/versions", page()));
        both(
                "secrets-status",
                "secrets status",
                two.andThen(
                        api -> api.on("GET " + E + "/instances", page(Fixtures.instance(INSTANCE_1, "ready", "")))));
        both(
                "secrets-status-closed",
                "secrets status",
                api -> api.on("GET " + E + "/secrets", Fixtures.secrets(0)).on("GET " + E + "/instances", page()));
        both("secrets-render", "secrets render", two);
        both("secrets-validate", "secrets validate --from -");
        both(
                "secrets-set-stdin",
                "secrets set TOKEN -",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both(
                "secrets-set-file",
                "secrets set A=@secret.txt B=@secret.txt --if-version 1",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both("secrets-set-prompt", "secrets set TOKEN");
        // A secret value is never accepted as an argument.
        both("secrets-set-argument", "secrets set DATABASE_URL=postgres");
        both("secrets-set-key", "secrets set database/url=-");
        both(
                "secrets-set-conflict",
                "secrets set A=@secret.txt --if-version 1",
                api -> api.on(
                        "PATCH " + E + "/secrets",
                        412,
                        problem(
                                412,
                                "version_conflict",
                                "the secrets are at another version",
                                "look at them again",
                                "{\"current_version\":2}",
                                "")));
        both(
                "secrets-unset",
                "secrets unset TOKEN",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both(
                "secrets-import",
                "secrets import --from -",
                two.andThen(api -> secretsChanged(api, "PUT " + E + "/secrets", "secrets.import")));
        both(
                "secrets-import-merge",
                "secrets import - --merge",
                api -> secretsChanged(api, "PATCH " + E + "/secrets", "secrets.set"));
        both("secrets-import-no-file", "secrets import --from nosuch.env");
        both("secrets-import-invalid", "secrets import --from bad.env");
        both(
                "secrets-confirm",
                "secrets confirm --none",
                api -> secretsChanged(api, "POST " + E + "/secrets/confirm-none", "secrets.confirm_none"));
        both(
                "secrets-confirm-refused",
                "secrets confirm --none",
                api -> api.on(
                        "POST " + E + "/secrets/confirm-none",
                        409,
                        problem(409, "invalid_state", "the environment has variables", "unset them first")));
        both(
                "secrets-rotate",
                "secrets rotate TOKEN --generate 32",
                api -> secretsChanged(api, "POST " + E + "/secrets/rotate", "secrets.rotate"));
        both("secrets-rotate-misuse", "secrets rotate TOKEN");
        both(
                "secrets-rollback",
                "secrets rollback --to 1",
                api -> secretsChanged(api, "POST " + E + "/secrets/rollback", "secrets.rollback"));
        both(
                "secrets-diff",
                "secrets diff 1 --exit-code",
                api -> api.on(
                        "GET " + E + "/secrets/diff",
                        "{\"added\":[\"A\"],\"removed\":[],\"changed\":[\"B\"],\"same\":[\"C\"],\"restarts\":[]}"));
        both(
                "secrets-preview",
                "secrets preview --from -",
                api -> api.on(
                        "POST " + E + "/secrets/preview",
                        "{\"added\":[\"A\"],\"removed\":[],\"changed\":[\"B\"],\"same\":[],\"restarts\":[\"web\"]}"));
    }

    private static void secretsChanged(StubApi api, String call, String operation) {
        api.on(
                call,
                mutation(
                        operation,
                        "applied",
                        Fixtures.secrets(2),
                        NONE,
                        "env=" + ENV,
                        "secret_bundle=" + Fixtures.SECRETS));
    }
}
