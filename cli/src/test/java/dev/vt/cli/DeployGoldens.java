package dev.vt.cli;

import static dev.vt.cli.Fixtures.APP;
import static dev.vt.cli.Fixtures.DEPLOY_1;
import static dev.vt.cli.Fixtures.DEPLOY_2;
import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.INSTANCE_1;
import static dev.vt.cli.Fixtures.INSTANCE_2;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.RELEASE_11;
import static dev.vt.cli.Fixtures.RELEASE_12;
import static dev.vt.cli.Fixtures.change;
import static dev.vt.cli.Fixtures.changes;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for releases, deploys, scaling and waiting. */
final class DeployGoldens extends GoldenCases {
    @Override
    void define() {
        releases();
        work();
        waiting();
    }

    private void releases() {
        Consumer<StubApi> two = api -> api.on(
                        "GET " + O + "/apps/" + APP + "/releases",
                        page(Fixtures.releaseSummary(RELEASE_11, 11), Fixtures.releaseSummary(RELEASE_12, 12)))
                .on("GET " + O + "/releases/" + RELEASE_12, Fixtures.release(RELEASE_12, 12, "low"))
                .on("GET " + O + "/releases/" + RELEASE_11, Fixtures.release(RELEASE_11, 11, "high"));
        both("releases-list", "releases list", two);
        both("releases-list-empty", "releases list", api -> api.on("GET " + O + "/apps/" + APP + "/releases", page()));
        both("releases-describe", "releases describe v12", two);
        both("releases-describe-missing", "releases describe v13", two);
        both(
                "releases-create",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        201,
                        mutation(
                                "releases.create",
                                "applied",
                                Fixtures.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12)));
        both(
                "releases-create-same",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        mutation(
                                "releases.create",
                                "unchanged",
                                Fixtures.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12)));
        both(
                "releases-create-no-image",
                "releases create",
                api -> api.on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        422,
                        problem(422, "image_not_found", "the registry has no such image", "push it first")));
        both(
                "releases-diff",
                "releases diff 11 12",
                two.andThen(
                        api -> api.on(
                                "GET " + O + "/releases/" + RELEASE_11 + "/diff",
                                "{\"from\":\"" + RELEASE_11 + "\",\"to\":\"" + RELEASE_12
                                        + "\",\"changes\":[{\"op\":\"update\",\"path\":\"/manifest/env/vars/LEVEL\",\"from\":\"high\",\"to\":\"low\"}]}")));
        both(
                "releases-diff-none",
                "releases diff 12 12 --exit-code",
                two.andThen(api -> api.on(
                        "GET " + O + "/releases/" + RELEASE_12 + "/diff",
                        "{\"from\":\"" + RELEASE_12 + "\",\"to\":\"" + RELEASE_12 + "\",\"changes\":[]}")));
        both(
                "releases-promote",
                "releases promote 12",
                two.andThen(DeployGoldens::deployable).andThen(DeployGoldens::deployed));
        both(
                "deploys-list",
                "deploys list",
                api -> api.on(
                        "GET " + E + "/deploys",
                        page(
                                Fixtures.deploy(DEPLOY_1, RELEASE_11, "succeeded", ""),
                                Fixtures.deploy(DEPLOY_2, RELEASE_12, "failed", "web does not get healthy"))));
        both("deploys-list-empty", "deploys list", api -> api.on("GET " + E + "/deploys", page()));
        both(
                "deploys-describe",
                "deploys describe " + DEPLOY_2,
                api -> api.on("GET " + O + "/deploys/" + DEPLOY_2, Fixtures.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))
                        .on(
                                "GET " + O + "/events",
                                Fixtures.events(
                                        Fixtures.event(
                                                8,
                                                "deploy.created",
                                                DEPLOY_2,
                                                "{\"release_id\":\"" + RELEASE_12 + "\"}"),
                                        Fixtures.event(
                                                9, "deploy.status_changed", DEPLOY_2, "{\"status\":\"rolling\"}"))));
        both("deploys-describe-missing", "deploys describe " + DEPLOY_1);
    }

    private void work() {
        both(
                "launch",
                "launch --image registry.example.com/shop:1 --name shop --project web --dir new",
                api -> api.on("GET " + E + "/secrets", Fixtures.secrets(0)));
        both("launch-there", "launch --image registry.example.com/shop:1 --name shop --project web");
        both(
                "launch-starter",
                "launch --image registry.example.com/shop:1 --name shop --project web --starter wbe --dir new");
        both("plan", "plan", api -> api.on("POST " + E + "/plan", Fixtures.plan(changes())));
        both("plan-exit-code", "plan --exit-code", api -> api.on("POST " + E + "/plan", Fixtures.plan(changes())));
        both("plan-empty", "plan --exit-code", api -> api.on("POST " + E + "/plan", Fixtures.plan()));
        text(
                "plan-verbose",
                "plan --verbose",
                api -> api.on("POST " + E + "/plan", Fixtures.plan(change("same", "process", "web", "", false))));
        text(
                "plan-values",
                "plan --show-values",
                api -> api.on("POST " + E + "/plan", Fixtures.plan(changes()))
                        .on("GET " + E + "/processes", page(Fixtures.process(2, 2, 0, "")))
                        .on("GET " + O + "/releases/" + RELEASE_12, Fixtures.release(RELEASE_12, 12, "low")));
        both("deploy", "deploy", api -> deployed(deployable(api)));
        text("deploy-ids", "deploy --format ids", api -> deployed(deployable(api)));
        both("deploy-dry-run", "deploy --dry-run", api -> api.on("POST " + E + "/plan", Fixtures.plan(changes())));
        both(
                "deploy-same",
                "deploy",
                api -> deployable(api)
                        .on("POST " + E + "/plan", Fixtures.plan())
                        .on(
                                "POST " + E + "/deploys",
                                mutation(
                                        "deploys.create",
                                        "unchanged",
                                        Fixtures.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""),
                                        NONE,
                                        "env=" + ENV,
                                        "release=" + RELEASE_12,
                                        "deploy=" + DEPLOY_2)));
        both("deploy-gate", "deploy", api -> api.on("GET " + E + "/secrets", Fixtures.secrets(0)));
        both("deploy-destructive", "deploy", api -> deployable(api).on("POST " + E + "/plan", destructive()));
        both("deploy-destructive-yes", "deploy --yes", api -> deployable(api).on("POST " + E + "/plan", destructive()));
        both(
                "deploy-destructive-allowed",
                "deploy --yes --allow-destructive",
                api -> deployed(deployable(api)).on("POST " + E + "/plan", destructive()));
        both(
                "deploy-protected",
                "deploy",
                api -> deployable(api)
                        .on("GET " + O + "/apps/" + APP + "/envs", page(Fixtures.env(ENV, "prod", true))));
        both(
                "deploy-stale",
                "deploy --yes",
                api -> deployed(deployable(api))
                        .on("POST " + E + "/plan", Fixtures.plan(changes()))
                        .then(
                                "POST " + E + "/plan",
                                200,
                                Fixtures.plan(
                                        change("same", "process", "db", "keeps running", false),
                                        change("update", "process", "web", "release only; replaces 2", false)))
                        .on(
                                "POST " + E + "/deploys",
                                409,
                                problem(409, "plan_stale", "the plan is another one by now", "look at it again"))
                        .then("POST " + E + "/deploys", 202, deployAnswer()));
        both(
                "deploy-plan-hash",
                "deploy --plan-hash sha256:00",
                api -> deployable(api)
                        .on(
                                "POST " + E + "/deploys",
                                409,
                                problem(409, "plan_stale", "the plan is another one by now", "look at it again")));
        both("deploy-no-manifest", "deploy --manifest nosuch.toml");
        both("deploy-bad-manifest", "deploy --manifest bad.toml");
        both(
                "deploy-no-release",
                "deploy --release v13",
                api -> deployable(api).on("GET " + O + "/apps/" + APP + "/releases", page()));
        both("deploy-both-sources", "deploy --release v12 --image x/y:1");
        both("rollback", "rollback", api -> rolledBack(api));
        both(
                "rollback-to",
                "rollback --to 11",
                api -> rolledBack(api)
                        .on("GET " + O + "/apps/" + APP + "/releases", page(Fixtures.releaseSummary(RELEASE_11, 11))));
        both("rollback-never", "rollback", api -> api.on("GET " + E + "/deploys", page()));
        both(
                "rollback-none",
                "rollback",
                api -> api.on("GET " + E + "/deploys", page(Fixtures.deploy(DEPLOY_1, RELEASE_11, "succeeded", ""))));
        both("scale", "scale web=3", DeployGoldens::scaled);
        both(
                "scale-same",
                "scale web=3",
                api -> api.on(
                        "PATCH " + E + "/scale", mutation("scale.set", "unchanged", scale(3), NONE, "env=" + ENV)));
        String autoscaled = scale(3).replace("\"max\":5", """
                "max":5,"autoscale":{"target_requests":10,"down_after_seconds":300,"requests_in_flight":24.5,
                "summary":"24.5 requests in flight (target: 10 per instance)","changes":[{"changed_at":"2030-01-01T00:00:00Z",
                "previous":1,"desired":3,"reason":"28.0 requests in flight (target: 10 per instance)"}]}""");
        both("scale-show", "scale", api -> api.on("GET " + E + "/scale", autoscaled));
        text(
                "scale-autoscaled",
                "scale web=3",
                api -> api.on(
                        "PATCH " + E + "/scale", mutation("scale.set", "applied", autoscaled, NONE, "env=" + ENV)));
        both("scale-misuse", "scale web=many");
        both(
                "scale-unknown",
                "scale wbe=3",
                api -> api.on(
                        "PATCH " + E + "/scale",
                        409,
                        problem(
                                409,
                                "unknown_process_type",
                                "the environment runs no process type wbe; did you mean web?",
                                "",
                                "{\"process_types\":[\"web\",\"worker\"]}",
                                "")));
        both(
                "restart",
                "restart --process web",
                api -> api.on(
                        "POST " + E + "/restarts",
                        202,
                        mutation("restarts.create", "applied", scale(2), NONE, "env=" + ENV)));
        Consumer<StubApi> running =
                api -> api.on("GET " + E + "/processes", page(Fixtures.process(2, 1, 1, "no_capacity")))
                        .on(
                                "GET " + E + "/instances",
                                page(
                                        Fixtures.instance(INSTANCE_1, "ready", ""),
                                        Fixtures.instance(INSTANCE_2, "booting", "pulling_image")))
                        .on("GET " + E + "/endpoints", page(Fixtures.endpoint("serving", "")))
                        .on("GET " + E + "/deploys", page(Fixtures.deploy(DEPLOY_2, RELEASE_12, "rolling", "")));
        both("status", "status", running);
        both(
                "status-empty",
                "status",
                api -> api.on("GET " + E + "/processes", page())
                        .on("GET " + E + "/instances", page())
                        .on("GET " + E + "/endpoints", page())
                        .on("GET " + E + "/deploys", page()));
    }

    private static String destructive() {
        return Fixtures.plan(
                change("update", "process", "web", "memory 256Mi -> 512Mi", false),
                change("delete", "route", "old.example.com:443", "", true));
    }

    static StubApi deployable(StubApi api) {
        return api.on("GET " + E + "/secrets", Fixtures.secrets(2))
                .on("POST " + E + "/plan", Fixtures.plan(changes()))
                .on(
                        "POST " + O + "/apps/" + APP + "/releases",
                        201,
                        mutation(
                                "releases.create",
                                "applied",
                                Fixtures.release(RELEASE_12, 12, "low"),
                                NONE,
                                "release=" + RELEASE_12));
    }

    static StubApi deployed(StubApi api) {
        return api.on("POST " + E + "/deploys", 202, deployAnswer());
    }

    private static String deployAnswer() {
        return mutation(
                "deploys.create",
                "applied",
                Fixtures.deploy(DEPLOY_2, RELEASE_12, "queued", ""),
                changes(),
                "env=" + ENV,
                "release=" + RELEASE_12,
                "deploy=" + DEPLOY_2);
    }

    private static StubApi rolledBack(StubApi api) {
        return api.on(
                        "GET " + E + "/deploys",
                        page(
                                Fixtures.deploy(DEPLOY_2, RELEASE_12, "failed", "unhealthy"),
                                Fixtures.deploy(DEPLOY_1, RELEASE_11, "succeeded", "")))
                .on("GET " + O + "/releases/" + RELEASE_11, Fixtures.release(RELEASE_11, 11, "high"))
                .on(
                        "POST " + O + "/deploys/" + DEPLOY_2 + "/rollbacks",
                        202,
                        mutation(
                                "rollbacks.create",
                                "applied",
                                Fixtures.deploy("dep_01k9ejzeaae4ma4jz41b93y213", RELEASE_11, "queued", ""),
                                NONE,
                                "env=" + ENV,
                                "release=" + RELEASE_11,
                                "deploy=dep_01k9ejzeaae4ma4jz41b93y213"));
    }

    static StubApi scaled(StubApi api) {
        return api.on("PATCH " + E + "/scale", mutation("scale.set", "applied", scale(3), NONE, "env=" + ENV));
    }

    static String scale(int desired) {
        return "{\"env_id\":\"" + ENV + "\",\"org_id\":\"" + ORG
                + "\",\"resource_version\":4,\"processes\":[{\"process_type\":\"web\",\"desired\":" + desired
                + ",\"wanted\":" + desired
                + ",\"min\":1,\"max\":5}]}";
    }

    private void waiting() {
        Consumer<StubApi> rolling = api -> deployed(deployable(api))
                .on(
                        "GET " + O + "/events/stream",
                        "{\"type\":\"event\",\"ts\":\"2030-01-02T03:04:05Z\",\"event_id\":48214}\n")
                .on("GET " + E + "/processes", page(Fixtures.process(2, 1, 1, "")))
                .then("GET " + E + "/processes", 200, page(Fixtures.process(2, 2, 0, "")))
                .on("GET " + E + "/instances", page(Fixtures.instance(INSTANCE_2, "booting", "")));
        both(
                "deploy-wait",
                "deploy --wait",
                rolling.andThen(api -> api.on(
                                "GET " + O + "/deploys/" + DEPLOY_2,
                                Fixtures.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))
                        .then(
                                "GET " + O + "/deploys/" + DEPLOY_2,
                                200,
                                Fixtures.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        text(
                "deploy-wait-ndjson",
                "deploy --wait --progress json",
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Fixtures.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        both(
                "deploy-wait-failed",
                "deploy --wait",
                rolling.andThen(api -> api.on(
                                "GET " + O + "/deploys/" + DEPLOY_2,
                                Fixtures.deploy(DEPLOY_2, RELEASE_12, "failed", "web does not get healthy"))
                        .on("GET " + E + "/logs", page(Fixtures.log("panic: no database")))));
        both(
                "deploy-wait-timeout",
                "deploy --wait --wait-timeout 0s",
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Fixtures.deploy(DEPLOY_2, RELEASE_12, "rolling", ""))));
        both(
                "scale-wait",
                "scale web=3 --wait",
                api -> scaled(api).on("GET " + E + "/processes", page(Fixtures.process(3, 3, 0, ""))));
        both(
                "scale-wait-timeout",
                "scale web=3 --wait --wait-timeout 0s",
                api -> scaled(api)
                        .on("GET " + E + "/processes", page(Fixtures.process(3, 2, 0, "no_capacity")))
                        .on(
                                "GET " + E + "/instances",
                                page(Fixtures.instance(INSTANCE_2, "allocated", "no_capacity"))));
        both(
                "wait-deploy",
                "wait deploy " + DEPLOY_2,
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2, Fixtures.deploy(DEPLOY_2, RELEASE_12, "succeeded", ""))));
        both(
                "wait-deploy-superseded",
                "wait deploy " + DEPLOY_2,
                rolling.andThen(api -> api.on(
                        "GET " + O + "/deploys/" + DEPLOY_2,
                        Fixtures.deploy(DEPLOY_2, RELEASE_12, "superseded", "superseded by a newer deploy"))));
        both(
                "wait-env",
                "wait env prod",
                api -> api.on("GET " + E + "/processes", page(Fixtures.process(2, 2, 0, ""))));
        both(
                "wait-instance",
                "wait instance " + INSTANCE_1,
                api -> api.on("GET " + O + "/instances/" + INSTANCE_1, Fixtures.instance(INSTANCE_1, "ready", "")));
        both(
                "wait-instance-stopped",
                "wait instance " + INSTANCE_1,
                api -> api.on("GET " + O + "/instances/" + INSTANCE_1, Fixtures.instance(INSTANCE_1, "stopped", "")));
        both("wait-gone", "wait instance " + INSTANCE_2 + " --for gone");
        both(
                "wait-node-timeout",
                "wait node n1 --wait-timeout 0s",
                api -> api.on("GET /v1/nodes", page(Fixtures.node("draining"))));
    }
}
