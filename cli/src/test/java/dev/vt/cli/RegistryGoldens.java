package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for registry logins, and for Dockerfile deploys that stop before the build. */
final class RegistryGoldens extends GoldenCases {
    private static final String LOGINS = O + "/registry-logins";
    private static final String ID = "rlog_" + "1".repeat(26);
    private static final String LOGIN = """
            {"id": "%s", "org_id": "%s", "created_at": "2030-01-02T03:04:05Z", "updated_at": "2030-01-02T03:04:05Z",
             "resource_version": 1, "host": "ghcr.io", "username": "ci", "ca_subjects": []}""".formatted(ID, Fixtures.ORG);

    @Override
    void define() {
        Consumer<StubApi> one = api -> api.on("GET " + LOGINS, page(LOGIN));
        String login = "registries login https://ghcr.io/ --username ci";
        both(
                "registries-login",
                login + " --password-stdin",
                api -> changed(api, "POST " + LOGINS, "registry_logins.set", LOGIN, "registry_login=" + ID));
        text(
                "registries-login-rejected",
                login + " --password-stdin",
                api -> api.on(
                        "POST " + LOGINS,
                        400,
                        problem(
                                400,
                                "invalid_argument",
                                "registry ghcr.io rejected the username or password",
                                "vt registries login ghcr.io --username USER --password-stdin")));
        text("registries-login-without-terminal", login);
        text("registries-login-with-repository", "registries login ghcr.io/acme --username ci");
        text("registries-login-with-bad-ca", login + " --ca-file secret.txt");
        both("registries-list", "registries list", one);
        text(
                "registries-logout",
                "registries logout GHCR.io:443",
                one.andThen(api -> changed(api, "DELETE " + LOGINS + "/" + ID, "registry_logins.delete", "null")));
        text("registries-logout-unknown", "registries logout quay.io", one);
        both("image-push-not-an-archive", "image push vt.toml shop:1");
        text("image-push-missing-file", "image push shop:1");
        text("deploy-build-flag-with-image", "deploy --image shop:1 --build-arg A=b");
    }
}
