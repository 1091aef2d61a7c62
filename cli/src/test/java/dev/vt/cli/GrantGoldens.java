package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Custom roles, grants and access reviews. */
final class GrantGoldens extends GoldenCases {
    private static final String ROLE_ID = "role_" + "1".repeat(26);
    private static final String GRANT_ID = "grt_" + "1".repeat(26);
    private static final String DIGEST = "ab".repeat(32);
    private static final String ROW = """
            "org_id":"%s","created_at":"2030-01-02T03:04:05Z","updated_at":"2030-01-02T03:04:05Z","resource_version":1""".formatted(Fixtures.ORG);
    private static final String ROLE = """
            {"id":"%s",%s,"name":"deployer","description":"","scopes":["apps:read","deploys:write"]}""".formatted(ROLE_ID, ROW);
    private static final String GRANT = """
            {"id":"%s",%s,"user_id":"usr_%s","email":"ada@example.com","role":"deployer","resource":"%s",
             "resource_path":"env/web/shop/prod","source":"manual"}""".formatted(GRANT_ID, ROW, "1".repeat(26), Fixtures.ENV);
    private static final String REVIEW = """
            {"id":"arev_%s",%s,"reviewer":"bo@example.com","digest":"%s","entry_count":1,"note":"Q1"}""".formatted("1".repeat(26), ROW, "cd".repeat(32));
    private static final String REPORT = """
            {"digest":"%s","last_review":%s,"entries":[{"kind":"grant","id":"%s","holder":"ada@example.com","status":"active","role":"deployer",
             "scopes":["deploys:write"],"resource":"%s","resource_path":"env/web/shop/prod","source":"manual","created_at":"2030-01-02T03:04:05Z"}]}""".formatted(DIGEST, REVIEW, GRANT_ID, Fixtures.ENV);

    @Override
    void define() {
        Consumer<StubApi> roles = api -> api.on("GET " + O + "/roles", page(ROLE));
        both("roles-list", "orgs roles list", roles);
        both(
                "roles-create",
                "orgs roles create deployer --scope deploys:write",
                api -> changed(api, "POST " + O + "/roles", "roles.create", ROLE));
        text(
                "roles-update",
                "orgs roles update deployer --remove-scope apps:read,logs:raed",
                roles.andThen(api -> changed(api, "PATCH " + O + "/roles/" + ROLE_ID, "roles.update", ROLE)));
        text("roles-update-nothing", "orgs roles update deployer");

        Consumer<StubApi> grants = api -> api.on("GET " + O + "/grants", page(GRANT));
        both("grants-list", "orgs grants list", grants);
        both(
                "grants-create",
                "orgs grants create ada@example.com --role deployer --on env/web/shop/prod",
                api -> changed(api, "POST " + O + "/grants", "grants.create", GRANT));
        text("grants-create-bad-resource", "orgs grants create ada@example.com --role deployer --on app/shop");
        text(
                "grants-delete",
                "orgs grants delete ada@example.com --yes",
                grants.andThen(api -> changed(api, "DELETE " + O + "/grants/" + GRANT_ID, "grants.delete", "null")));

        both("reviews-report", "orgs reviews report", api -> api.on("GET " + O + "/access-report", REPORT));
        text(
                "reviews-sign",
                "orgs reviews sign " + DIGEST + " --note Q1",
                api -> changed(api, "POST " + O + "/access-reviews", "access_reviews.create", REVIEW));
        text("reviews-list", "orgs reviews list", api -> api.on("GET " + O + "/access-reviews", page(REVIEW)));
    }
}
