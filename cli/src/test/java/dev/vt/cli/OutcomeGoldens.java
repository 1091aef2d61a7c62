package dev.vt.cli;

import static dev.vt.cli.Fixtures.DEPLOY_1;
import static dev.vt.cli.Fixtures.DEPLOY_2;
import static dev.vt.cli.Fixtures.INSTANCE_1;
import static dev.vt.cli.Fixtures.INSTANCE_2;
import static dev.vt.cli.Fixtures.RELEASE_11;
import static dev.vt.cli.Fixtures.RELEASE_12;
import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Golden cases for deploys, rollouts and streams that fail. */
final class OutcomeGoldens extends GoldenCases {
    private static final String ROLLBACK = "dep_01k9ejzeaae4ma4jz41b93y213";
    private static final String CAUSE = "instance " + INSTANCE_2 + " exited with code 3";

    private static final String EXITED_PROCESS = Fixtures.process(1, 0, 0, "exited")
            .replace(
                    "\"blocked\":false",
                    "\"blocked\":true,\"failure\":{\"instance_id\":\"" + INSTANCE_2
                            + "\",\"reason_code\":\"exited\",\"detail\":\"" + CAUSE + "\",\"exit_code\":3}");

    private static final String FAILED_DEPLOY = Fixtures.deploy(DEPLOY_2, RELEASE_12, "failed", "start_failed:exited")
            .replace("\"message\"", "\"detail\":\"process web did not start: " + CAUSE + "\",\"message\"");

    @Override
    void define() {
        Consumer<StubApi> exits = api -> DeployGoldens.deployed(DeployGoldens.deployable(api))
                .on("GET " + O + "/deploys/" + DEPLOY_2, FAILED_DEPLOY)
                .on("GET " + E + "/processes", page(EXITED_PROCESS))
                .on("GET " + E + "/instances", page(exited(3)))
                .on("GET " + E + "/logs", page(Fixtures.log("panic: no database")));
        text("deploy-wait-exited", "deploy --wait", exits);
        both("deploy-wait-rolled-back", "deploy --wait", exits.andThen(api -> rollback(api, "succeeded")));
        text("deploy-wait-rollback-failed", "deploy --wait", exits.andThen(api -> rollback(api, "failed")));
        both(
                "deploy-wait-superseded",
                "deploy --wait",
                exits.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2,
                        Fixtures.deploy(DEPLOY_2, RELEASE_12, "superseded", "superseded by deploy " + ROLLBACK))));
        both("scale-wait-failed", "scale web=3 --wait", exits.andThen(DeployGoldens::scaled));
        text("scale-stop-with-dependents", "scale db=0 --wait", exits.andThen(DeployGoldens::scaled));
        text(
                "status-exited",
                "status",
                exits.andThen(api ->
                        api.on("GET " + E + "/endpoints", page()).on("GET " + E + "/deploys", page(FAILED_DEPLOY))));

        text(
                "logs-follow-access-lost",
                "logs -f",
                api -> api.on(
                        "GET " + E + "/logs/stream",
                        Fixtures.log("the last line")
                                + "\n{\"type\":\"end\",\"ts\":\"2030-01-02T03:04:05Z\",\"reason\":\"not_found\"}\n"));

        Consumer<StubApi> completed = api -> api.on(
                        "GET " + E + "/processes",
                        page(Fixtures.process(1, 0, 0, "").replace("\"blocked\"", "\"completed\":1,\"blocked\"")))
                .on("GET " + E + "/instances", page(exited(0)))
                .on("GET " + E + "/endpoints", page())
                .on("GET " + E + "/deploys", page());
        String pending = Fixtures.endpoint("pending", "certificate_pending")
                .replace(
                        "\"tls_passthrough\"",
                        "\"http\",\"url\":\"https://shop.example.com\",\"detail\":\"see vt certs\"");
        text("status-url", "status", completed.andThen(api -> api.on("GET " + E + "/endpoints", page(pending))));
        both(
                "deploy-url",
                "deploy",
                api -> DeployGoldens.deployed(DeployGoldens.deployable(api))
                        .on("GET " + E + "/endpoints", page(pending)));
        text("status-completed", "status", completed);
        text("wait-env-completed", "wait env prod --wait-timeout 0s", completed);
        text(
                "status-loopback",
                "status",
                completed.andThen(api -> api.on("GET " + E + "/processes", page(Fixtures.process(1, 0, 0, "starting")))
                        .on(
                                "GET " + E + "/instances",
                                page(Fixtures.instance(INSTANCE_1, "booting", "listens_on_loopback")
                                        .replace(
                                                "\"detail\":null,\"boot_id\"",
                                                "\"detail\":\"listen on 0.0.0.0:8080\",\"boot_id\"")))));
    }

    private static String exited(int code) {
        return Fixtures.instance(INSTANCE_2, "stopped", "exited")
                .replace("\"exit_code\":null", "\"exit_code\":" + code)
                .replace("\"detail\":null,\"boot_id\"", "\"detail\":\"code " + code + "\",\"boot_id\"");
    }

    /** The server starts the rollback after the client has first looked for it. */
    private static void rollback(StubApi api, String status) {
        String good = Fixtures.deploy(DEPLOY_1, RELEASE_11, "succeeded", "");
        String rollback = Fixtures.deploy(ROLLBACK, RELEASE_11, status, "")
                .replace("\"kind\":\"deploy\"", "\"kind\":\"rollback\"");
        String manifest = "{\"schema_version\":\"v1\",\"deploy\":{\"auto_rollback\":true},\"processes\":{\"web\":{}}}";
        api.on("GET " + E + "/deploys", page(FAILED_DEPLOY, good))
                .then("GET " + E + "/deploys", 200, page(rollback, FAILED_DEPLOY, good))
                .on("GET " + O + "/deploys/" + ROLLBACK, rollback)
                .on(
                        "GET " + O + "/releases/" + RELEASE_12,
                        Fixtures.release(RELEASE_12, 12, "low")
                                .replaceFirst("\"manifest\":.*", "\"manifest\":" + manifest + "}"));
    }
}
