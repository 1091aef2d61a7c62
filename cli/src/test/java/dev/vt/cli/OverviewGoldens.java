package dev.vt.cli;

/** The lists of running operations and of problems. */
final class OverviewGoldens extends GoldenCases {
    private static final String OPERATIONS = """
            {"id":"dep_01k9ejze95es8r65rzyjka792g","kind":"deploy","action":"rollback","status":"running","created_at":"2030-01-02T03:00:00Z",
             "target":{"kind":"env","name":"shop/prod","org":"acme","project":"web","app":"shop","env":"prod"},"command":"vt deploys list"},
            {"id":"mov_01k9ejze95es8r65rzyjka792h","kind":"move","action":"move","status":"running","detail":"copying","created_at":"2030-01-02T03:01:00Z",
             "target":{"kind":"volume","name":"data","org":"acme"},"command":"vt volumes moves list"}""";
    private static final String PROBLEM = """
            {"severity":"error","code":"vm_not_scheduled","target":{"kind":"vm","name":"db"},"summary":"VM db cannot be placed on a node",
             "detail":"no node has 2 GiB of free memory","fix":"vt vms describe db"}""";

    private static String list(String items, String unreadable) {
        return """
                {"items":[%s],"omitted":0,"checked":["deploys"],"unreadable":[%s]}""".formatted(items, unreadable);
    }

    @Override
    void define() {
        String running = "GET /v1/running-operations";
        both("running", "running", api -> api.on(running, list(OPERATIONS, "")));
        text("running-incomplete", "running", api -> api.on(running, list("", "\"tasks\"")));

        String problems = "GET /v1/problems";
        both("doctor-problems", "doctor --problems", api -> api.on(problems, list(PROBLEM, "")));
        text("doctor-problems-none", "doctor --problems", api -> api.on(problems, list("", "")));
        text("doctor-problems-incomplete", "doctor --problems", api -> api.on(problems, list("", "\"pools\"")));
    }
}
