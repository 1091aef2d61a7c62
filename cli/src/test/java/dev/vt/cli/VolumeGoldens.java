package dev.vt.cli;

import static dev.vt.cli.Fixtures.ATTACHMENT;
import static dev.vt.cli.Fixtures.BACKUP;
import static dev.vt.cli.Fixtures.NODE;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.RESTORE;
import static dev.vt.cli.Fixtures.SNAPSHOT;
import static dev.vt.cli.Fixtures.VOLUME;
import static dev.vt.cli.Fixtures.VOLUME_2;
import static dev.vt.cli.Fixtures.change;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Golden cases for volumes and their moves, snapshots and backups. */
final class VolumeGoldens extends GoldenCases {
    @Override
    void define() {
        volumes();
        moves();
        volumeJobs();
    }

    private void volumes() {
        String volumes = O + "/volumes";
        String item = volumes + "/" + VOLUME;
        String attached = Fixtures.volume("in_use", Fixtures.attachment());
        String free = Fixtures.volume("available", "null");
        Consumer<StubApi> one = api -> api.on("GET " + volumes, page(attached)).on("GET " + item, attached);
        Consumer<StubApi> loose = api -> api.on("GET " + volumes, page(free)).on("GET " + item, free);
        both("volumes-list", "volumes list", one);
        both("volumes-list-empty", "volumes list", api -> api.on("GET " + volumes, page()));
        both("volumes-describe", "volumes describe shop-prod-data --events 0", one);
        both("volumes-describe-missing", "volumes describe nosuch", one);
        both(
                "volumes-create",
                "volumes create shop-prod-data --size 20Gi --process db --path /var/lib/shop",
                api -> api.on(
                        "POST " + volumes,
                        201,
                        mutation(
                                "volumes.create",
                                "applied",
                                attached,
                                new String[] {
                                    change("create", "volume", "shop-prod-data", "created", false),
                                    change("create", "attachment", "shop-prod-data -> db:/var/lib/shop", "", false)
                                },
                                "volume=" + VOLUME)));
        both(
                "volumes-create-full",
                "volumes create more --size 20Gi",
                api -> api.on(
                        "POST " + volumes,
                        409,
                        problem(
                                409,
                                "pool_low_space",
                                "no storage pool has room for 20Gi",
                                "delete volumes that are not needed, or add a node")));
        both("volumes-create-misuse", "volumes create more --size 20");
        both("volumes-create-half", "volumes create more --size 20Gi --process db");
        both(
                "volumes-update",
                "volumes update shop-prod-data --backup false",
                one.andThen(api -> changed(api, "PATCH " + item, "volumes.update", attached, "volume=" + VOLUME)));
        both("volumes-update-nothing", "volumes update shop-prod-data", one);
        both(
                "volumes-resize",
                "volumes resize shop-prod-data --size 40Gi",
                one.andThen(api ->
                        changed(api, "POST " + item + "/resize", "volumes.resize", attached, "volume=" + VOLUME)));
        String reason = "\"reason_code\":null,\"detail\":null";
        String pending = attached.replace(
                reason, "\"reason_code\":\"volume_growth_pending\",\"detail\":\"waiting for the node\"");
        String deferred = attached.replace(
                reason, "\"reason_code\":\"volume_restart_required\",\"detail\":\"the volume is mounted read-only\"");
        Consumer<StubApi> growing = api -> changed(
                api.on("GET " + O + "/volumes", page(attached)),
                "POST " + item + "/resize",
                "volumes.resize",
                pending,
                "volume=" + VOLUME);
        String resize = "volumes resize shop-prod-data --size 40Gi --wait";
        text("volumes-resize-wait", resize, growing.andThen(api -> api.on("GET " + item, attached)));
        text(
                "volumes-resize-pending",
                resize + " --wait-timeout 0s",
                growing.andThen(api -> api.on("GET " + item, pending)));
        text("volumes-resize-deferred", resize, growing.andThen(api -> api.on("GET " + item, deferred)));
        both(
                "volumes-delete",
                "volumes delete shop-prod-data --yes",
                loose.andThen(api -> api.on(
                        "DELETE " + item, mutation("volumes.delete", "applied", "null", NONE, "volume=" + VOLUME))));
        both("volumes-delete-unconfirmed", "volumes delete shop-prod-data", loose);
        both(
                "volumes-delete-attached",
                "volumes delete shop-prod-data --yes",
                one.andThen(api -> api.on(
                        "DELETE " + item,
                        409,
                        problem(409, "volume_in_use", "the volume is attached", "vt volumes detach " + ATTACHMENT))));
        both("volumes-undelete", "volumes undelete shop-prod-data", api -> {
            api.on("GET " + volumes, page(Fixtures.volume("deleting", "null")));
            changed(api, "POST " + item + "/undelete", "volumes.undelete", free, "volume=" + VOLUME);
        });
        both(
                "volumes-attach",
                "volumes attach shop-prod-data --process db --path /var/lib/shop",
                loose.andThen(api -> api.on(
                        "POST " + E + "/attachments",
                        201,
                        mutation(
                                "attachments.create",
                                "applied",
                                Fixtures.attachment(),
                                new String[] {
                                    change("create", "attachment", "shop-prod-data -> db:/var/lib/shop", "", false)
                                },
                                "attachment=" + ATTACHMENT))));
        both(
                "volumes-detach",
                "volumes detach shop-prod-data --drain --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/attachments/" + ATTACHMENT,
                        mutation("attachments.delete", "applied", "null", NONE, "attachment=" + ATTACHMENT))));
        text("volumes-create-wait", "volumes create shop-prod-data --size 20Gi --wait", api -> {
            changed(api, "POST " + volumes, "volumes.create", Fixtures.volume("creating", "null"), "volume=" + VOLUME);
            api.on("GET " + item, Fixtures.volume("creating", "null")).then("GET " + item, 200, free);
        });
        text("volumes-detach-wait", "volumes detach " + ATTACHMENT + " --drain --yes --wait", api -> {
            String attachment = O + "/attachments/" + ATTACHMENT;
            api.on("GET " + attachment, Fixtures.attachment());
            changed(api, "DELETE " + attachment, "attachments.delete", "null", "attachment=" + ATTACHMENT);
            api.on("GET " + item, Fixtures.volume("detaching", "null")).then("GET " + item, 200, free);
        });
        both("volumes-detach-free", "volumes detach shop-prod-data --yes", loose);
        both(
                "volumes-replace",
                "volumes replace " + ATTACHMENT + " shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + O + "/attachments/" + ATTACHMENT + "/replace",
                        201,
                        mutation(
                                "attachments.replace",
                                "applied",
                                Fixtures.attachment(),
                                NONE,
                                "attachment=" + ATTACHMENT))));
    }

    private void moves() {
        String volume = O + "/volumes/" + VOLUME;
        Consumer<StubApi> one =
                api -> api.on("GET " + O + "/volumes", page(Fixtures.volume("in_use", Fixtures.attachment())))
                        .on("GET " + O + "/moves", page(Fixtures.move("running", "saving")))
                        .on("GET " + O + "/moves/" + Fixtures.MOVE, Fixtures.move("running", "saving"));
        String to = " --to " + Fixtures.NODE_2;
        both(
                "volumes-move",
                "volumes move shop-prod-data --yes" + to,
                one.andThen(api -> api.on(
                        "POST " + volume + "/move",
                        202,
                        mutation(
                                "volumes.move",
                                "applied",
                                Fixtures.move("running", "copying"),
                                NONE,
                                "volume=" + VOLUME,
                                "move=" + Fixtures.MOVE))));
        both("volumes-move-unconfirmed", "volumes move shop-prod-data" + to, one);
        text(
                "volumes-move-measured",
                "volumes move shop-prod-data" + to,
                api -> api.on(
                        "GET " + O + "/volumes",
                        page(Fixtures.volume("in_use", Fixtures.attachment())
                                .replace(
                                        "\"status_since\"",
                                        "\"recovery\":{\"last_backup_id\":\"" + BACKUP
                                                + "\",\"last_backup_at\":\"2030-01-02T03:04:05Z\",\"backup_seconds\":12,"
                                                + "\"restore_seconds\":30},\"status_since\""))));
        both(
                "volumes-move-there",
                "volumes move shop-prod-data --to " + Fixtures.NODE,
                one.andThen(api -> api.on(
                        "POST " + volume + "/move",
                        mutation("volumes.move", "unchanged", "null", NONE, "volume=" + VOLUME))));
        both(
                "volumes-adopt",
                "volumes adopt shop-prod-data --node " + Fixtures.NODE_2 + " --pool fast",
                one.andThen(api -> api.on(
                        "POST " + volume + "/adopt",
                        mutation(
                                "volumes.adopt",
                                "applied",
                                Fixtures.volume("creating", Fixtures.attachment()),
                                NONE,
                                "volume=" + VOLUME))));
        both("moves-list", "volumes moves list", one);
        text("moves-describe", "volumes moves describe " + Fixtures.MOVE + " --events 0", one);
        both(
                "moves-cancel",
                "volumes moves cancel " + Fixtures.MOVE,
                one.andThen(api -> api.on(
                        "POST " + O + "/moves/" + Fixtures.MOVE + "/cancel",
                        mutation(
                                "moves.cancel",
                                "applied",
                                Fixtures.move("cancelled", "saving"),
                                NONE,
                                "move=" + Fixtures.MOVE))));
    }

    private static String lost(@Nullable String backup, int seconds) {
        return "{\"volume_id\":\"" + (backup == null ? VOLUME_2 : VOLUME) + "\",\"org_id\":\"" + ORG
                + "\",\"env_id\":null,"
                + "\"name\":\"data\",\"size_bytes\":1073741824,\"status\":\"in_use\",\"process_type\":\"db\","
                + "\"last_backup_id\":" + (backup == null ? "null" : "\"" + backup + "\"") + ",\"last_backup_at\":"
                + (backup == null ? "null" : "\"2030-01-02T00:34:05Z\"") + ",\"loss_seconds\":"
                + (backup == null ? "null" : Integer.toString(seconds)) + "}";
    }

    private void volumeJobs() {
        both("pools-list", "nodes pools list", api -> api.on("GET /v1/pools", """
                {"items":[
                {"node_id":"%1$s","node_name":"worker","name":"default","kind":"dir","method":"reflink","state":"filling","detail":null,
                 "capacity_bytes":500107862016,"allocated_bytes":429496729600,"free_bytes":81604378112},
                {"node_id":"%1$s","node_name":"worker","name":"slow","kind":"dir","method":"copy","state":"degraded","detail":"io_error",
                 "capacity_bytes":0,"allocated_bytes":0,"free_bytes":null}]}""".formatted(NODE)));
        both(
                "nodes-impact",
                "nodes impact " + NODE,
                api -> api.on("GET /v1/nodes/" + NODE, Fixtures.node("active"))
                        .on(
                                "GET /v1/nodes/" + NODE + "/impact",
                                "{\"node_id\":\"" + NODE + "\",\"volumes\":[" + lost(BACKUP, 9000) + "," + lost(null, 0)
                                        + "]}"));
        String volume = O + "/volumes/" + VOLUME;
        Consumer<StubApi> one =
                api -> api.on("GET " + O + "/volumes", page(Fixtures.volume("in_use", Fixtures.attachment())))
                        .on("GET " + volume + "/snapshots", page(Fixtures.snapshot()))
                        .on("GET " + volume + "/backups", page(Fixtures.backup()))
                        .on("GET " + O + "/snapshots/" + SNAPSHOT, Fixtures.snapshot())
                        .on("GET " + O + "/backups/" + BACKUP, Fixtures.backup())
                        .on("GET " + O + "/restores/" + RESTORE, Fixtures.restore())
                        .on("GET " + O + "/restores", page(Fixtures.restore()));
        both("snapshots-list", "volumes snapshots list --volume shop-prod-data", one);
        both("snapshots-list-misuse", "volumes snapshots list");
        text("snapshots-describe", "volumes snapshots describe " + SNAPSHOT + " --events 0", one);
        both(
                "snapshots-create",
                "volumes snapshots create --volume shop-prod-data --note before-the-change",
                one.andThen(api -> api.on(
                        "POST " + volume + "/snapshots",
                        202,
                        mutation(
                                "snapshots.create",
                                "applied",
                                Fixtures.snapshot(),
                                NONE,
                                "volume=" + VOLUME,
                                "snapshot=" + SNAPSHOT))));
        both(
                "snapshots-create-running",
                "volumes snapshots create --volume shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + volume + "/snapshots",
                        409,
                        problem(
                                409,
                                "snapshot_in_progress",
                                "another snapshot of the volume is being made",
                                "wait until it has ended"))));
        both(
                "snapshots-delete",
                "volumes snapshots delete " + SNAPSHOT + " --yes",
                one.andThen(api -> api.on(
                        "DELETE " + O + "/snapshots/" + SNAPSHOT,
                        mutation("snapshots.delete", "applied", "null", NONE, "snapshot=" + SNAPSHOT))));
        text("volumes-backups-list", "volumes backups list shop-prod-data", one);
        text(
                "volumes-backups-create",
                "volumes backups create shop-prod-data",
                one.andThen(api -> changed(
                        api, "POST " + volume + "/backups", "backups.create", Fixtures.backup(), "backup=" + BACKUP)));
        text(
                "volumes-backups-restore",
                "volumes backups restore shop-prod-data --as restored",
                one.andThen(api -> changed(
                        api, "POST " + O + "/restores", "restores.create", Fixtures.restore(), "restore=" + RESTORE)));
        text(
                "volumes-backups-restore-none",
                "volumes backups restore shop-prod-data",
                one.andThen(api -> api.on("GET " + volume + "/backups", page())));
        both("backups-list", "backups list --volume shop-prod-data", one);
        text("backups-describe", "backups describe " + BACKUP + " --events 0", one);
        both(
                "backups-create",
                "backups create --volume shop-prod-data",
                one.andThen(api -> api.on(
                        "POST " + volume + "/backups",
                        202,
                        mutation(
                                "backups.create",
                                "applied",
                                Fixtures.backup(),
                                NONE,
                                "volume=" + VOLUME,
                                "backup=" + BACKUP))));
        both(
                "backups-verify",
                "backups verify " + BACKUP,
                api -> api.on(
                        "POST " + O + "/backups/" + BACKUP + "/verify",
                        202,
                        mutation(
                                "backups.verify",
                                "applied",
                                Fixtures.restore(),
                                new String[] {
                                    change("create", "volume", "drill-01k9ejze95es8r65rzyjka7905", "created", false)
                                },
                                "backup=" + BACKUP,
                                "volume=" + VOLUME_2,
                                "restore=" + RESTORE)));
        both("restores-list", "restores list", one);
        both("restores-list-empty", "restores list", api -> api.on("GET " + O + "/restores", page()));
        text("restores-describe", "restores describe " + RESTORE + " --events 0", one);
        both(
                "restores-create",
                "restores create --backup " + BACKUP + " --name restored",
                api -> api.on(
                        "POST " + O + "/restores",
                        202,
                        mutation(
                                "restores.create",
                                "applied",
                                Fixtures.restore(),
                                new String[] {change("create", "volume", "restored", "created", false)},
                                "backup=" + BACKUP,
                                "volume=" + VOLUME_2,
                                "restore=" + RESTORE)));
        both(
                "restores-create-unusable",
                "restores create --backup " + BACKUP,
                api -> api.on(
                        "POST " + O + "/restores",
                        409,
                        problem(
                                409,
                                "backup_not_usable",
                                "the backup is running",
                                "vt wait backup " + BACKUP + " --for succeeded")));
    }
}
