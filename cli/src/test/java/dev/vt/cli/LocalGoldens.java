package dev.vt.cli;

import static dev.vt.cli.Fixtures.PROJECT;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

/** Golden cases for commands that need no server, for usage errors, and for errors common to all commands. */
final class LocalGoldens extends GoldenCases {
    @Override
    void define() {
        local();
        misuse();
        errors();
    }

    private void local() {
        both("version", "version");
        text("help", "--help");
        text("help-all", "help --all");
        text("help-vms", "help vms");
        text("help-deploy", "deploy --help");
        text("help-orgs", "orgs --help");
        text("completion-bash", "completion bash");
        both("completion-unknown", "completion tcsh");
        both("manifest-validate", "manifest validate");
        both("manifest-invalid", "manifest validate --manifest bad.toml");
        both("manifest-not-found", "manifest validate --manifest nosuch.toml");
        text("manifest-show", "manifest show");
        text("manifest-show-env", "manifest show --env prod");
        text("manifest-fmt-check", "manifest fmt --check --manifest unformatted.toml");
        text("manifest-fmt", "manifest fmt --manifest unformatted.toml");
        both("starters-list", "manifest starters list");
        text("starters-show", "manifest starters describe worker");
        both("starters-unknown", "manifest starters describe wbe");
        both("context-list", "context list");
        text("context-create", "context create staging --server https://vt.example.com --org acme");
        both("context-show", "context show");
        text("context-use", "context use work");
        both("context-unknown", "context use nosuch");
        text("context-delete", "context delete work");
        both("settings-list", "context settings list");
        both("settings-get", "context settings get org");
        both("settings-get-unset", "context settings get env");
        text("settings-set", "context settings set app shop");
        text("settings-set-same", "context settings set org acme");
        both("settings-unknown", "context settings get orgg");
        text("settings-path", "context settings path");
        both(
                "auth-status",
                "auth status",
                api -> api.on(
                        "GET /v1/auth/whoami",
                        "{\"actor_type\":\"user\",\"actor_id\":\"usr_01k9ejze95es8r65rzyjka7901\",\"email\":\"ada@example.com\","
                                + "\"operator\":true,\"token\":{\"id\":\"tok_01k9ejze95es8r65rzyjka7902\",\"scopes\":[\"orgs:read\"],"
                                + "\"resource\":null,\"expires_at\":\"2030-02-01T00:00:00Z\"},\"orgs\":[]}"));
        both(
                "auth-status-expired",
                "auth status",
                api -> api.on(
                        "GET /v1/auth/whoami",
                        401,
                        problem(401, "token_expired", "the token has expired", "sign in again")));
        both(
                "auth-tokens-create",
                "auth tokens create ci --scope orgs:read",
                api -> api.on(
                        "POST /v1/auth/tokens",
                        201,
                        Fixtures.withSecret(
                                "tokens.create",
                                "applied",
                                authToken(),
                                NONE,
                                CANARY,
                                "token=tok_01k9ejze95es8r65rzyjka7902")));
        both("auth-tokens-list", "auth tokens list", api -> api.on("GET /v1/auth/tokens", page(authToken())));
        both("auth-tokens-list-empty", "auth tokens list", api -> api.on("GET /v1/auth/tokens", page()));
        both(
                "auth-tokens-revoke",
                "auth tokens revoke tok_01k9ejze95es8r65rzyjka7902",
                api -> api.on(
                        "DELETE /v1/auth/tokens/tok_01k9ejze95es8r65rzyjka7902",
                        mutation("tokens.revoke", "applied", "null", NONE, "token=tok_01k9ejze95es8r65rzyjka7902")));
        both(
                "doctor",
                "doctor --org acme",
                api -> api.on("GET /v1/version", "{\"version\":\"0.1.0\",\"api\":\"v1\"}")
                        .on(
                                "GET /v1/capabilities",
                                "{\"version\":\"0.1.0\",\"api\":\"v1\",\"features\":[\"exec\",\"logs\"],\"schemas\":[],\"limits\":{}}")
                        .on(
                                "GET /v1/auth/whoami",
                                401,
                                problem(401, "token_revoked", "the token was revoked", "vt auth login")));
        text("api-get", "api GET /v1/orgs");
        both("api-misuse", "api GET v1/orgs");
    }

    private static String authToken() {
        return "{\"id\":\"tok_01k9ejze95es8r65rzyjka7902\",\"user_id\":\"usr_01k9ejze95es8r65rzyjka7901\",\"kind\":\"personal\","
                + "\"name\":\"ci\",\"scopes\":[\"orgs:read\"],\"resource\":null,\"expires_at\":\"2030-02-01T00:00:00Z\","
                + "\"created_at\":\"2030-01-02T03:00:00Z\",\"updated_at\":\"2030-01-02T03:00:00Z\",\"resource_version\":1}";
    }

    private void misuse() {
        both("unknown-command", "deplyo");
        both("group-without-verb", "orgs");
        both("unknown-flag", "orgs list --jsn");
        both("unknown-format", "orgs list --format yaml");
        both("bad-idempotency-key", "projects create x --idempotency-key short");
        both("bad-duration", "scale web=3 --wait --wait-timeout soon");
        both("bad-progress", "scale web=3 --wait --progress loud", DeployGoldens::scaled);
        both("bad-server", "orgs list --server nonsense");
        text("flags-before-command", "--org acme --format ids projects list");
        text("verbose-target", "projects list --verbose");
    }

    private void errors() {
        both(
                "error-quota",
                "scale web=9",
                api -> api.on(
                        "PATCH " + E + "/scale",
                        409,
                        problem(
                                409,
                                "quota_exceeded",
                                "the org may not have so many instances",
                                "ask an operator for more",
                                "{\"dimension\":\"instances\",\"limit\":10,\"current_usage\":8,\"requested_delta\":7}",
                                "")));
        both(
                "error-forbidden",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        403,
                        problem(
                                403,
                                "insufficient_scope",
                                "the token may not do this",
                                "use a token with more rights",
                                "{\"scope\":\"projects:write\"}",
                                "")));
        both(
                "error-limited-once",
                "orgs list",
                api -> api.on(
                                "GET /v1/orgs",
                                429,
                                problem(429, "rate_limited", "too many calls", "", "{}", ",\"retry_after_seconds\":0"))
                        .then("GET /v1/orgs", 200, page(Fixtures.org())));
        both(
                "error-commit-unknown",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        503,
                        problem(
                                503,
                                "commit_unknown",
                                "nobody can say yet whether this was done",
                                "repeat it with the same key",
                                "{}",
                                ",\"retry_after_seconds\":0")));
        both(
                "error-internal",
                "orgs list",
                api -> api.on("GET /v1/orgs", 500, problem(500, "internal", "a defect in the server", "")));
        both(
                "error-replayed",
                "projects create x --idempotency-key once-and-only",
                api -> api.on(
                        "POST " + O + "/projects",
                        201,
                        mutation("projects.create", "replayed", Fixtures.project(), NONE, "project=" + PROJECT)));
        both(
                "error-fields",
                "projects create x",
                api -> api.on(
                        "POST " + O + "/projects",
                        400,
                        problem(
                                400,
                                "invalid_argument",
                                "1 field is wrong",
                                "",
                                "{\"errors\":[{\"code\":\"invalid\",\"path\":\"/name\",\"message\":\"is too short\"}]}",
                                "")));
    }
}
