package dev.vt.cli;

import static dev.vt.cli.Fixtures.OPERATION;
import static dev.vt.cli.Fixtures.SNAPSHOT;
import static dev.vt.cli.Fixtures.TEMPLATE;
import static dev.vt.cli.Fixtures.VM;
import static dev.vt.cli.Fixtures.change;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.List;
import java.util.function.Consumer;

/** Golden cases for standalone VMs. */
final class VmGoldens extends GoldenCases {
    @Override
    void define() {
        vms();
        backups();
    }

    private static String backup(String id, String status) {
        return """
                {"id":"%s","created_at":"2026-12-01T10:00:00Z","updated_at":"2026-12-01T10:00:09Z","resource_version":2,"vm_id":"%s",
                "vm_name":"db","trigger":"schedule","status":"%s","data_time":"2026-12-01T10:00:00Z","node_id":"node_1","run_epoch":1,
                "store":"main","disk_names":[],%s}""".formatted(
                        id,
                        VM,
                        status,
                        status.equals("failed")
                                ? "\"reason_code\":\"store_full\""
                                : "\"size_bytes\":734003200,\"stored_bytes\":2097152,\"pause_ms\":420");
    }

    private void backups() {
        String good = "vbk_01k9ejze95es8r65rzyjka79b1";
        String failed = backup("vbk_01k9ejze95es8r65rzyjka79b2", "failed");
        Consumer<StubApi> one = api -> api.on("GET /v1/vms", page(Fixtures.vm("stopped")))
                .on("GET /v1/vm-backups", page(backup(good, "succeeded"), failed));
        Consumer<StubApi> restores = one.andThen(api -> changed(
                api,
                "POST /v1/vm-backups/" + good + "/restore",
                "vm_backups.restore",
                backup(good, "succeeded"),
                "vm=" + VM,
                "operation=" + OPERATION));
        text("vms-backups-all", "vms backups", one);
        both("vms-backups", "vms backups db", one);
        text(
                "vms-backup",
                "vms backup db",
                one.andThen(api -> changed(
                        api,
                        "POST /v1/vms/" + VM + "/backups",
                        "vm_backups.create",
                        backup(good, "running"),
                        "vm=" + VM,
                        "vm_backup=" + good)));
        text("vms-restore", "vms restore db --yes", restores);
        text(
                "vms-backups-restore-by-id",
                "vms backups restore " + good + " --yes",
                restores.andThen(api -> api.on("GET /v1/vm-backups/" + good, backup(good, "succeeded"))));
        text("vms-restore-unconfirmed", "vms restore db", restores);
        text("vms-restore-as", "vms restore db --as db-copy --start", restores);
        text(
                "vms-restore-renamed",
                "vms restore db --yes",
                api -> api.on("GET /v1/vms", page()).on("GET /v1/vm-backups", page(backup(good, "succeeded"))));
        text(
                "vms-restore-no-backup",
                "vms restore db --yes",
                api -> api.on("GET /v1/vms", page(Fixtures.vm("stopped"))).on("GET /v1/vm-backups", page(failed)));
    }

    private void vms() {
        String item = "/v1/vms/" + VM;
        String running = Fixtures.vm("running");
        String stopped = Fixtures.vm("stopped");
        Consumer<StubApi> one = api -> api.on("GET /v1/vms", page(running)).on("GET " + item, running);
        both("vms-list", "vms list", one);
        both("vms-list-empty", "vms list", api -> api.on("GET /v1/vms", page()));
        both("vms-describe", "vms describe db --events 0", one);
        both("vms-describe-missing", "vms describe nosuch", one);
        String refused = Fixtures.vm("error")
                .replace(
                        "\"reason_code\":null,\"detail\":null",
                        "\"reason_code\":\"disk_refused\",\"detail\":\"the image has no disk\"");
        Consumer<StubApi> failed = api -> api.on("GET /v1/vms", page(refused))
                .on(
                        "GET /v1/cluster/events",
                        Fixtures.events(Fixtures.event(
                                3,
                                "vm.status_changed",
                                VM,
                                "{\"status\":\"error\",\"reason_code\":\"disk_refused\"}")));
        text("vms-describe-refused", "vms describe db", failed);
        text("wait-vm-refused", "wait vm db", failed);
        both(
                "vms-create",
                "vms create db --image registry.example.com/db:17 --cpu 2 --memory 2Gi --disk 20Gi --label team=shop"
                        + " --start",
                api -> api.on(
                        "POST /v1/vms",
                        201,
                        mutation(
                                "vms.create",
                                "applied",
                                Fixtures.vm("scheduling"),
                                new String[] {change("create", "vm", "db", "", false)},
                                "vm=" + VM)));
        String transfer =
                "{\"id\":\"imp_1\",\"kind\":\"disk\",\"file_name\":\"shop.ova\",\"received_bytes\":0,\"percent\":0,";
        both(
                "vms-create-import-refused",
                "vms create shop --import https://example.com/shop.ova",
                api -> api.on("GET /v1/vms", "{\"items\":[],\"next_cursor\":null}")
                        .on("POST /v1/disk-imports", transfer + "\"status\":\"receiving\"}")
                        .on(
                                "GET /v1/disk-imports/imp_1",
                                transfer + "\"status\":\"failed\",\"failure\":{\"reason\":\"disk_refused\","
                                        + "\"detail\":\"the file is empty\",\"hint\":\"download it again\"}}"));
        String export = "{\"id\":\"exp_1\",\"vm_id\":\"" + VM + "\",\"status\":\"ready\",\"file_name\":\"db.qcow2\","
                + "\"percent\":0,\"size_bytes\":2,\"sha256\":\"" + "0".repeat(64) + "\"}";
        both(
                "vms-export-damaged",
                "vms export db --snapshot snap_01k9ejze95es8r65rzyjka7952",
                one.andThen(api -> api.on("POST " + item + "/exports", export)
                        .on("GET /v1/disk-exports/exp_1/file", "{}")
                        .on("DELETE /v1/disk-exports/exp_1", export)));
        both("vms-create-misuse", "vms create db --image registry.example.com/db:17 --memory 2048");
        both(
                "vms-update",
                "vms update db --memory 4Gi --protect",
                one.andThen(api -> changed(api, "PATCH " + item, "vms.update", stopped, "vm=" + VM)));
        text(
                "vms-update-ha",
                "vms update db --ha restart --ha-fencing manual",
                one.andThen(api -> changed(api, "PATCH " + item, "vms.update", running, "vm=" + VM)));
        text(
                "nodes-impact-vms",
                "nodes impact " + Fixtures.NODE,
                api -> api.on("GET /v1/nodes/" + Fixtures.NODE, Fixtures.node("active"))
                        .on("GET /v1/nodes/" + Fixtures.NODE + "/impact", """
                        {"node_id":"%s","volumes":[],"vms":[{"vm_id":"%s","name":"db","status":"unknown","ha_state":"fence_pending",
                        "size_bytes":1024,"last_backup_id":"vbk_1","last_backup_at":"2030-01-02T00:34:05Z","loss_seconds":240}]}""".formatted(Fixtures.NODE, VM)));
        both(
                "vms-resize",
                "vms resize db --cpu 2 --memory 4Gi",
                one.andThen(api -> changed(api, "PATCH " + item, "vms.update", stopped, "vm=" + VM)));
        text("vms-resize-nothing", "vms resize db", one);
        both("vms-update-nothing", "vms update db", one);
        both(
                "vms-stop",
                "vms stop db --grace 5s",
                one.andThen(api -> changed(api, "POST " + item + "/stop", "vms.stop", running, "vm=" + VM)));
        both(
                "vms-pause-stopped",
                "vms pause db",
                one.andThen(api -> api.on(
                        "POST " + item + "/pause",
                        409,
                        problem(
                                409,
                                "vm_state",
                                "a VM that is stopped cannot pause; it can: start, update, delete",
                                ""))));
        for (String action : List.of("start", "reboot", "resume")) {
            both(
                    "vms-" + action,
                    "vms " + action + " db",
                    one.andThen(
                            api -> changed(api, "POST " + item + "/" + action, "vms." + action, running, "vm=" + VM)));
        }
        both(
                "vms-delete",
                "vms delete db --force --yes",
                one.andThen(api -> changed(api, "DELETE " + item, "vms.delete", "null", "vm=" + VM)));
        both("vms-delete-unconfirmed", "vms delete db", one);
        both(
                "vms-logs",
                "vms logs db --limit 5",
                one.andThen(api -> api.on(
                        "GET " + item + "/logs",
                        page(
                                "{\"type\":\"log\",\"ts\":\"2030-01-02T03:04:05Z\",\"process_type\":\"db\",\"instance_id\":\""
                                        + VM + "\",\"stream\":\"stdout\",\"line\":\"ready\"}"))));
        both("wait-vm", "wait vm db", one);
        disks(item, one);
    }

    private void disks(String item, Consumer<StubApi> vm) {
        String operation = "operation=" + OPERATION;
        Consumer<StubApi> one = vm.andThen(api -> api.on("GET " + item + "/snapshots", page(Fixtures.vmSnapshot()))
                .on("GET /v1/templates", page(Fixtures.template()))
                .on("GET /v1/templates/" + TEMPLATE, Fixtures.template())
                .on("GET /v1/operations", page(Fixtures.operation("running")))
                .on("GET /v1/operations/" + OPERATION, Fixtures.operation("succeeded")));
        both("vms-snapshots", "vms snapshots list db", one);
        both(
                "vms-snapshot",
                "vms snapshots create db --note before-18",
                one.andThen(api -> changed(
                        api,
                        "POST " + item + "/snapshots",
                        "vm_snapshots.create",
                        Fixtures.vmSnapshot(),
                        "vm=" + VM,
                        "snapshot=" + SNAPSHOT,
                        operation)));
        both(
                "vms-snapshot-busy",
                "vms snapshots create db",
                one.andThen(api -> api.on(
                        "POST " + item + "/snapshots",
                        409,
                        problem(
                                409,
                                "vm_busy",
                                "the VM is busy with " + OPERATION + " (clone)",
                                "wait for it: vt wait operation " + OPERATION))));
        both(
                "vms-delete-snapshot",
                "vms snapshots delete db " + SNAPSHOT + " --yes",
                one.andThen(api -> changed(
                        api, "DELETE " + item + "/snapshots/" + SNAPSHOT, "vm_snapshots.delete", "null", "vm=" + VM)));
        both(
                "vms-revert",
                "vms snapshots revert db --yes",
                one.andThen(api -> changed(
                        api, "POST " + item + "/revert", "vms.revert", Fixtures.vm("stopped"), "vm=" + VM, operation)));
        both(
                "vms-clone",
                "vms clone db db2 --start",
                one.andThen(api -> changed(
                        api, "POST " + item + "/clone", "vms.clone", Fixtures.vm("creating"), "vm=" + VM, operation)));
        both(
                "vms-migrate",
                "vms migrate db --to n1",
                one.andThen(api -> changed(
                        api.on("GET /v1/nodes", page(Fixtures.node("active"))),
                        "POST " + item + "/migrate",
                        "vms.migrate",
                        Fixtures.vm("stopped"),
                        "vm=" + VM,
                        operation)));
        text(
                "vms-migrate-there-already",
                "vms migrate db --to n1",
                one.andThen(api -> api.on("GET /v1/nodes", page(Fixtures.node("active")))
                        .on(
                                "POST " + item + "/migrate",
                                mutation("vms.migrate", "unchanged", Fixtures.vm("stopped"), NONE, "vm=" + VM))));
        both("templates-list", "vms templates list", one);
        both(
                "templates-create",
                "vms templates create golden --from db",
                one.andThen(api -> changed(
                        api,
                        "POST /v1/templates",
                        "templates.create",
                        Fixtures.template(),
                        "template=" + TEMPLATE,
                        operation)));
        both(
                "templates-update",
                "vms templates update golden --protect",
                one.andThen(api -> changed(
                        api,
                        "PATCH /v1/templates/" + TEMPLATE,
                        "templates.update",
                        Fixtures.template(),
                        "template=" + TEMPLATE)));
        both(
                "vms-create-of-a-template",
                "vms create web --template golden --memory 1Gi",
                one.andThen(api ->
                        changed(api, "POST /v1/vms", "vms.create", Fixtures.vm("creating"), "vm=" + VM, operation)));
        both("vms-create-of-nothing", "vms create web", one);
        both("operations-list", "vms operations list", one);
        both(
                "operations-cancel",
                "vms operations cancel " + OPERATION,
                one.andThen(api -> changed(
                        api,
                        "POST /v1/operations/" + OPERATION + "/cancel",
                        "operations.cancel",
                        Fixtures.operation("failed"),
                        operation)));
        both("wait-operation", "wait operation " + OPERATION, one);
    }
}
