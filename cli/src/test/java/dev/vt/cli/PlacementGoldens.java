package dev.vt.cli;

import static dev.vt.cli.Fixtures.NODE;
import static dev.vt.cli.Fixtures.TIMES;
import static dev.vt.cli.Fixtures.VM;
import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Golden cases for placement policies, explanations, the rebalancer and drains. */
final class PlacementGoldens extends GoldenCases {
    private static final String POLICIES = "/v1/placement-policies";
    private static final String POLICY_ID = "ppol_01k9ejze95es8r65rzyjka7952";
    private static final String OTHER = "node_01k9ejze95es8r65rzyjka7999";
    private static final String POLICY = """
            {"id":"%s",%s,"name":"apart","priority":500,"max_per_node":2,"rules":[
             {"effect":"forbid","scope":"node","on":"vm_labels","selector":["role=db"]},
             {"effect":"prefer","scope":"zone","on":"node_labels","selector":["disk=ssd","!old"],"weight":80}]}""".formatted(POLICY_ID, TIMES);
    private static final String EXPLANATION = """
            {"name":"db","policy":"apart","strategy":"most_free","current_node_id":"%1$s","chosen_node_id":"%1$s","nodes":[
             {"node_id":"%1$s","node_name":"n1","score":{"total":13000,"group":1000,"domain":1000,"memory":2800,"cpu":3200,"health":3000,"affinity":2000}},
             {"node_id":"%2$s","node_name":"n2","reason_code":"policy_violated","detail":"policy apart (forbid vm_labels role=db): VM db-2 is on the node"}]}""".formatted(NODE, OTHER);
    private static final String MOVE = """
            {"vm_id":"%s","vm_name":"db","from_node_id":"%s","to_node_id":"%s","cause":"better_score","gain_percent":22}""".formatted(VM, NODE, OTHER);
    private static final String BLOCKED = """
            {"kind":"vm","id":"%s","name":"db","running":true,"progress":"blocked","reason_code":"has_snapshots",
             "detail":"a VM with snapshots cannot be migrated","fix":"delete them: vt vms snapshots list db"}""".formatted(VM);

    static String drainStatus(String workloads) {
        return "{\"node_id\":\"" + NODE + "\",\"draining\":true,\"forced\":false,\"workloads\":[" + workloads + "]}";
    }

    private static String plan(String moves) {
        return "{\"automatic\":false,\"min_gain_percent\":15,\"free_slots\":2,\"running_migrations\":0,\"resting_vms\":0,\"moves\":["
                + moves + "]}";
    }

    @Override
    void define() {
        Consumer<StubApi> policies = api -> api.on("GET " + POLICIES, page(POLICY));
        both("policies-list", "placement policies list", policies);
        // The harness splits a command at spaces, so tabs separate the words of a rule.
        text(
                "policies-create",
                "placement policies create apart --max-per-node 2 --rule forbid\tvm_labels\trole=db --rule prefer\tzone\tnode_labels\tdisk=ssd,!old\tweight=80",
                api -> changed(
                        api, "POST " + POLICIES, "placement_policies.create", POLICY, "placement_policy=" + POLICY_ID));
        text("policies-create-bad-rule", "placement policies create apart --rule role=db", api -> {});
        text(
                "policies-update",
                "placement policies update apart --max-per-node 0 --no-rules",
                policies.andThen(api ->
                        changed(api, "PATCH " + POLICIES + "/" + POLICY_ID, "placement_policies.update", POLICY)));
        both(
                "placement-explain",
                "placement explain vm/db",
                api -> api.on("GET /v1/vms", page(Fixtures.vm("running")))
                        .on("GET /v1/placement/explain/vms/" + VM, EXPLANATION));
        text("placement-explain-no-kind", "placement explain db", api -> {});
        Consumer<StubApi> nodes = api -> api.on("GET /v1/nodes", page(Fixtures.node("active")));
        both(
                "rebalance-plan",
                "placement rebalance plan",
                nodes.andThen(api -> api.on("GET /v1/rebalance/plan", plan(MOVE))));
        text(
                "rebalance-plan-resting",
                "placement rebalance plan",
                api -> api.on("GET /v1/rebalance/plan", plan("").replace("\"resting_vms\":0", "\"resting_vms\":3")));
        text(
                "rebalance-run-nothing",
                "placement rebalance run --wait",
                api -> changed(
                        api.on("GET /v1/rebalance/plan", plan("")),
                        "POST /v1/rebalance/run",
                        "rebalance.run",
                        plan("")));
        String idle = Fixtures.node("draining").replaceFirst("}$", ",\"observed\":{\"instances\":[]}}");
        Consumer<StubApi> drain = nodes.andThen(api -> changed(
                api.on("GET /v1/nodes/" + NODE, idle), "POST /v1/nodes/" + NODE + "/drain", "nodes.drain", idle));
        String status = "GET /v1/nodes/" + NODE + "/drain-status";
        text(
                "nodes-drain-wait",
                "nodes drain n1 --wait --progress none",
                drain.andThen(api -> api.on(status, drainStatus(""))));
        text(
                "nodes-drain-wait-blocked",
                "nodes drain n1 --wait --progress none",
                drain.andThen(api -> api.on(status, drainStatus(BLOCKED))));
    }
}
