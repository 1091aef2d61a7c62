package dev.vt.cli;

import static dev.vt.cli.Fixtures.DEPLOY_2;
import static dev.vt.cli.Fixtures.EXEC;
import static dev.vt.cli.Fixtures.INSTANCE_1;
import static dev.vt.cli.Fixtures.INSTANCE_2;
import static dev.vt.cli.Fixtures.NODE;
import static dev.vt.cli.Fixtures.RELEASE_12;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for instances, logs and events. */
final class InstanceGoldens extends GoldenCases {
    @Override
    void define() {
        running();
        streams();
    }

    private void running() {
        both(
                "processes-list",
                "processes list",
                api -> api.on("GET " + E + "/processes", page(Fixtures.process(2, 1, 1, "no_capacity"))));
        both("processes-list-empty", "processes list", api -> api.on("GET " + E + "/processes", page()));
        both(
                "processes-describe",
                "processes describe web",
                api -> api.on("GET " + E + "/processes", page(Fixtures.process(2, 2, 0, ""))));
        both(
                "processes-describe-missing",
                "processes describe api",
                api -> api.on("GET " + E + "/processes", page(Fixtures.process(2, 2, 0, ""))));
        Consumer<StubApi> two = api -> api.on(
                "GET " + E + "/instances",
                page(
                        Fixtures.instance(INSTANCE_2, "booting", "pulling_image"),
                        Fixtures.instance(INSTANCE_1, "ready", "")));
        both("instances-list", "instances list", two);
        both("instances-list-status", "instances list --status booting", two);
        both("instances-list-empty", "instances list", api -> api.on("GET " + E + "/instances", page()));
        Consumer<StubApi> one = api -> api.on(
                        "GET " + O + "/instances/" + INSTANCE_1, Fixtures.instance(INSTANCE_1, "failed", "crash_loop"))
                .on(
                        "GET " + O + "/events",
                        Fixtures.events(Fixtures.event(
                                3,
                                "instance.status_changed",
                                INSTANCE_1,
                                "{\"status\":\"failed\",\"reason_code\":\"crash_loop\"}")))
                .on("GET " + E + "/logs", page(Fixtures.log("panic: no database")));
        both("instances-describe", "instances describe " + INSTANCE_1, one);
        both("describe-instance", "describe instance " + INSTANCE_1 + " --events 0", one);
        both("describe-unknown-kind", "describe instanse x");
        both("instances-diagnose", "instances diagnose " + INSTANCE_1, one);
        both(
                "instances-restart",
                "instances restart " + INSTANCE_1,
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/restart",
                        202,
                        mutation(
                                "instances.restart",
                                "applied",
                                Fixtures.instance(INSTANCE_1, "draining", ""),
                                NONE,
                                "instance=" + INSTANCE_1)));
        both(
                "instances-restart-stopped",
                "instances restart " + INSTANCE_1,
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/restart",
                        409,
                        problem(409, "instance_not_running", "the instance is stopped", "vt instances list")));
        both(
                "endpoints-list",
                "routes endpoints list",
                api -> api.on("GET " + E + "/endpoints", page(Fixtures.endpoint("pending", "no_ready_backend"))));
        both(
                "endpoints-describe-unproven",
                "routes endpoints describe shop.example.com",
                api -> api.on("GET " + E + "/endpoints", page(Fixtures.unproven())));
        both("endpoints-list-empty", "routes endpoints list", api -> api.on("GET " + E + "/endpoints", page()));
        both(
                "endpoints-describe",
                "routes endpoints describe shop.example.com",
                api -> api.on("GET " + E + "/endpoints", page(Fixtures.endpoint("serving", ""))));
        both(
                "exec-sessions-list",
                "instances sessions list",
                api -> api.on("GET " + O + "/exec-sessions", page(Fixtures.execSession("ended"))));
        both(
                "exec-sessions-list-empty",
                "instances sessions list",
                api -> api.on("GET " + O + "/exec-sessions", page()));
        both(
                "exec-sessions-describe",
                "instances sessions describe " + EXEC,
                api -> api.on("GET " + O + "/exec-sessions/" + EXEC, Fixtures.execSession("ended")));
        both(
                "exec-revoke",
                "exec revoke " + EXEC,
                api -> api.on(
                        "DELETE " + O + "/exec-sessions/" + EXEC,
                        mutation(
                                "exec_sessions.revoke",
                                "applied",
                                Fixtures.execSession("ended"),
                                NONE,
                                "exec_session=" + EXEC)));
        both("exec-misuse", "exec");
        both("port-forward-misuse", "port-forward --process web http");
        both(
                "port-forward-which",
                "port-forward 8080",
                api -> api.on(
                        "GET " + E + "/instances",
                        page(
                                Fixtures.instance(INSTANCE_2, "ready", ""),
                                Fixtures.instance(INSTANCE_1, "ready", "").replace("\"web\"", "\"db\""))));
        both(
                "port-forward-protected",
                "port-forward " + INSTANCE_1 + " 5432",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/port-forwards",
                        403,
                        problem(
                                403,
                                "protected_env",
                                "a command in a protected environment needs a reason",
                                "add --reason")));
        both(
                "exec-which",
                "exec -- ls",
                two.andThen(api -> api.on(
                        "GET " + E + "/instances",
                        page(
                                Fixtures.instance(INSTANCE_2, "ready", ""),
                                Fixtures.instance(INSTANCE_1, "ready", "").replace("\"web\"", "\"db\"")))));
        both("exec-none-ready", "exec --process web -- ls", api -> api.on("GET " + E + "/instances", page()));
        both(
                "exec-not-running",
                "exec " + INSTANCE_1 + " -- ls",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/exec",
                        409,
                        problem(409, "instance_not_running", "the instance is booting, not ready", "wait for it")));
        both(
                "exec-protected",
                "exec " + INSTANCE_1 + " -- ls",
                api -> api.on(
                        "POST " + O + "/instances/" + INSTANCE_1 + "/exec",
                        403,
                        problem(
                                403,
                                "protected_env",
                                "the environment is protected",
                                "ask an admin, and give --reason")));
    }

    private void streams() {
        String gap = "{\"type\":\"gap\",\"count\":12}";
        both(
                "logs",
                "logs --timestamps",
                api -> api.on("GET " + E + "/logs", page(Fixtures.log("hello\\u001b[31m"), gap)));
        both("logs-empty", "logs query --process web --since 10m", api -> api.on("GET " + E + "/logs", page()));
        text(
                "logs-partial",
                "logs",
                api -> api.on("GET " + E + "/logs", page("{\"type\":\"partial\",\"node_id\":\"" + NODE + "\"}")));
        both(
                "logs-denied",
                "logs",
                api -> api.on("GET " + E + "/logs", 404, problem(404, "not_found", "there is no such thing", "")));
        Consumer<StubApi> events = api -> api.on(
                "GET " + O + "/events",
                Fixtures.events(
                        Fixtures.event(1, "deploy.created", DEPLOY_2, "{\"release_id\":\"" + RELEASE_12 + "\"}"),
                        Fixtures.event(2, "instance.status_changed", INSTANCE_1, "{\"status\":\"ready\"}")));
        both("events-query", "events query", events);
        both("events-query-since", "events query --since 2030-01-02T03:02:00Z", events);
        both("events-query-after", "events query --after 0 --limit 1", events);
        both("events-query-empty", "events query --type deploy.");
        both("events-bad-resource", "events query --resource nonsense");
        both("events-bad-since", "events query --since yesterday", events);
        both("events-tail-denied", "events tail", api -> {});
    }
}
