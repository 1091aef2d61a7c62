package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Identity providers, the org policy and deploy approvals. */
final class SsoGoldens extends GoldenCases {
    private static final String SUFFIX = "1".repeat(26);
    private static final String PROVIDER = """
            {"id":"idp_%s",%s,"name":"corp","issuer":"https://id.example.com","redirect_uri":"https://vt.example.com/sso/corp",
             "settings":{"client_id":"vt","console_url":"https://vt.example.com","trust_email":true}}""".formatted(SUFFIX, Fixtures.TIMES);
    private static final String POLICY = """
            {"resource_version":1,"rules":{"require_sso":true,"require_second_factor":false,"max_token_days":30,
             "allowed_registries":["built-in"],"require_deploy_approval":false}}""";
    private static final String APPROVAL_ID = "appr_" + SUFFIX;
    private static final String APPROVAL = O + "/deploy-approvals/" + APPROVAL_ID;

    private static String approval(String status) {
        return """
                {"id":"%s",%s,%s,"status":"%s","request":{"deploy":{"release_id":"%s","plan_hash":"sha256:6f"},
                 "changes":["update release v11 -> v12"],"by":{"id":"usr_1","name":"ann@example.com"},"expires_at":"2030-01-03T03:04:05Z"}}""".formatted(APPROVAL_ID, Fixtures.TIMES, Fixtures.OWNERS, status, Fixtures.RELEASE_12);
    }

    @Override
    void define() {
        Consumer<StubApi> corp = api -> api.on("GET /v1/sso-providers", page(PROVIDER));
        String create = "users sso-providers create corp --issuer https://id.example.com";
        both("sso-providers-list", "users sso-providers list", corp);
        text(
                "sso-providers-create",
                create + " --client-id vt --client-secret-file secret.txt --console-url https://vt.example.com",
                api -> changed(api, "POST /v1/sso-providers", "sso_providers.create", PROVIDER));
        text("sso-providers-create-no-client", create);
        text(
                "sso-providers-update",
                "users sso-providers update corp --no-trust-email",
                corp.andThen(api ->
                        changed(api, "PATCH /v1/sso-providers/idp_" + SUFFIX, "sso_providers.update", PROVIDER)));

        Consumer<StubApi> policy = api -> api.on("GET " + O + "/policy", POLICY)
                .on(
                        "POST " + O + "/policy/preview",
                        "{\"violations\":[{\"subject\":\"bob@example.com\",\"detail\":\"the org requires a second factor\"}]}");
        both("org-policy-show", "orgs policy show", policy);
        both("org-policy-dry-run", "orgs policy set --require-second-factor --dry-run", policy);
        text(
                "org-policy-set",
                "orgs policy set --no-require-sso --require-second-factor --allowed-registries any",
                policy.andThen(api -> changed(api, "PUT " + O + "/policy", "org_policy.set", POLICY)));

        Consumer<StubApi> requested = api -> changed(
                DeployGoldens.deployable(api)
                        .on(
                                "POST " + E + "/deploys",
                                409,
                                Fixtures.problem(409, "approval_required", "a second person must approve", "")),
                "POST " + E + "/deploy-approvals",
                "deploy_approvals.create",
                approval("pending"));
        both("deploy-approval-requested", "deploy", requested);
        text(
                "deploy-approval-rejected",
                "deploy --wait",
                requested.andThen(api -> api.on("GET " + APPROVAL, approval("rejected"))));
        text(
                "approvals-list",
                "deploys approvals list",
                api -> api.on("GET " + E + "/deploy-approvals", page(approval("pending"))));
        text(
                "approvals-reject",
                "deploys approvals reject " + APPROVAL_ID + " --reason later",
                api -> changed(
                        api.on("GET " + APPROVAL, approval("pending")),
                        "POST " + APPROVAL + "/reject",
                        "deploy_approvals.reject",
                        approval("rejected")));
    }
}
