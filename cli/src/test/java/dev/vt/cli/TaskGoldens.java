package dev.vt.cli;

import static dev.vt.cli.Fixtures.DEPLOY_2;
import static dev.vt.cli.Fixtures.RELEASE_12;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for one-off commands, release commands and schedules. */
final class TaskGoldens extends GoldenCases {
    private static final String TASK = "task_01k9ejzeaae4ma4jz41b93y215";
    private static final String ITEM = O + "/tasks/" + TASK;
    private static final String OUTPUT = "GET " + ITEM + "/output/stream";

    private static final String SUCCEEDED = task("succeeded", "0", "null", "null");
    private static final String EXITED = task("failed", "3", "\"exited\"", "\"exited with code 3\"");
    private static final String TIMED_OUT = task("failed", "143", "\"timeout\"", "\"timed out after 5 s\"");

    private static final String LINES = """
            {"type":"log","cursor":"boot_1:1","stream":"system","line":"started"}
            {"type":"log","cursor":"boot_1:2","stream":"stdout","line":"one ","partial":true}
            {"type":"log","cursor":"boot_1:3","stream":"stderr","line":"a warning"}
            {"type":"log","cursor":"boot_1:4","stream":"stdout","line":"bGluZQ==","encoding":"base64"}
            {"type":"log","cursor":"boot_1:5","stream":"system","line":"exited (code 0)"}
            """;

    private static String task(String status, String exitCode, String reason, String detail) {
        return """
                {"id":"%s",%s,%s,"kind":"run","process_type":"web","release_id":"%s","deploy_id":null,\
                "command":["rake","db:seed"],"timeout_seconds":5,"scheduled_for":null,"reason":null,"status":"%s",\
                "instance_id":"%s","node_id":"%s","started_at":"2030-01-02T03:04:05Z","finished_at":"2030-01-02T03:04:09Z",\
                "exit_code":%s,"reason_code":%s,"detail":%s}""".formatted(
                        TASK,
                        Fixtures.OWNERS,
                        Fixtures.TIMES,
                        RELEASE_12,
                        status,
                        Fixtures.INSTANCE_1,
                        Fixtures.NODE,
                        exitCode,
                        reason,
                        detail);
    }

    private static String done(String task, boolean complete) {
        return "{\"type\":\"done\",\"complete\":" + complete + ",\"task\":" + task + "}\n";
    }

    private static Consumer<StubApi> runs(String output) {
        return api -> api.on(
                        "POST " + E + "/tasks",
                        202,
                        mutation("tasks.create", "applied", SUCCEEDED, NONE, "task=" + TASK))
                .on(OUTPUT, output);
    }

    @Override
    void define() {
        text("run", "run -- rake db:seed", runs(LINES + done(SUCCEEDED, true)));
        text("run-json-lines", "run --json -- rake db:seed", runs(LINES + done(SUCCEEDED, true)));
        text("run-exit-code", "run -- rake db:seed", runs(LINES + done(EXITED, true)));
        text("run-timeout", "run --timeout 5s -- rake db:seed", runs(done(TIMED_OUT, true)));
        text("run-incomplete", "run -- rake db:seed", runs(LINES + done(SUCCEEDED, false)));
        text(
                "run-resumed",
                "run -- rake db:seed",
                runs(LINES).andThen(api -> api.then(OUTPUT, 200, done(SUCCEEDED, true))));
        text("run-detach", "run --detach --process web -- rake db:seed", runs(""));
        text("run-no-command", "run");
        Consumer<StubApi> redacted = runs(LINES.replace("one ", "[redacted:BUCKET] ") + done(SUCCEEDED, true));
        text("run-redacted", "run -- pg_dump", redacted);
        text("run-redacted-allowed", "run --allow-redacted -- pg_dump", redacted);
        text("tasks-logs-redacted", "tasks logs " + TASK, redacted);
        text(
                "run-redacted-stderr",
                "run -- pg_dump",
                runs(LINES.replace("a warning", "[redacted:BUCKET]") + done(SUCCEEDED, true)));
        text(
                "run-start-missing",
                "run -- pg_dump",
                runs(LINES.replace("\"boot_1:1\"", "\"boot_1:9\",\"seq\":9") + done(SUCCEEDED, true)));
        text("tasks-logs-expired", "tasks logs " + TASK, runs(done(SUCCEEDED, true)));
        text(
                "run-protected",
                "run -- ls",
                api -> api.on(
                        "POST " + E + "/tasks",
                        403,
                        problem(
                                403,
                                "protected_env",
                                "a command in a protected environment needs a reason",
                                "add --reason")));

        String schedule = """
                {"id":"web","env_id":"%s","process_type":"web","schedule":"0 3 * * *","next_run_at":"2030-01-03T03:00:00Z","runs":[%s,%s]}""".formatted(Fixtures.ENV, EXITED, SUCCEEDED);
        Consumer<StubApi> listed =
                api -> api.on("GET " + E + "/tasks", page(TIMED_OUT)).on("GET " + E + "/schedules", page(schedule));
        both("tasks-list", "tasks list", listed);
        text(
                "status-scheduled",
                "status",
                listed.andThen(api -> api.on(
                                "GET " + E + "/processes",
                                page(Fixtures.process(0, 0, 0, "")
                                        .replace("\"blocked\"", "\"schedule\":\"0 3 * * *\",\"blocked\"")))
                        .on("GET " + E + "/instances", page())
                        .on("GET " + E + "/endpoints", page())
                        .on("GET " + E + "/deploys", page())));
        text("tasks-logs", "tasks logs " + TASK, runs(LINES + done(EXITED, true)));
        text(
                "tasks-cancel-finished",
                "tasks cancel " + TASK,
                api -> api.on(
                        "POST " + ITEM + "/cancel",
                        mutation("tasks.cancel", "unchanged", EXITED, NONE, "task=" + TASK)));

        String failed = Fixtures.deploy(DEPLOY_2, RELEASE_12, "failed", "release command exited with code 3")
                .replace("\"health_failed\"", "\"release_command_failed\",\"release_task_id\":\"" + TASK + "\"");
        text(
                "deploy-release-command-failed",
                "deploy",
                api -> DeployGoldens.deployable(api)
                        .on(
                                "POST " + E + "/deploys",
                                202,
                                mutation("deploys.create", "applied", failed, NONE, "deploy=" + DEPLOY_2))
                        .on("GET " + O + "/deploys/" + DEPLOY_2, failed)
                        .on("GET " + E + "/processes", page(Fixtures.process(1, 1, 0, "")))
                        .on("GET " + E + "/instances", page())
                        .on(OUTPUT, LINES + done(EXITED, true)));
    }
}
