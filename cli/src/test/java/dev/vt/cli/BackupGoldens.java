package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;

import java.util.List;
import java.util.function.Consumer;

/** Golden cases for the backup commands that volumes, VMs and sites share. */
final class BackupGoldens extends GoldenCases {
    private static final String SUFFIX = "_01k9ejze95es8r65rzyjka79b1";

    /** @param lookup answers the requests that resolve the name */
    private record Kind(String kind, String name, String id, String path, String backupId, Consumer<StubApi> lookup) {
        String drill(String status) {
            return """
                    {"id":"drl%s","subject_id":"%s","backup_id":"%s","work_id":"job%s","status":"%s","started_at":"2030-01-02T03:10:00Z"%s}""".formatted(
                            SUFFIX,
                            id,
                            backupId,
                            SUFFIX,
                            status,
                            status.equals("failed") ? ",\"reason_code\":\"store_unreachable\"" : "");
        }

        String status(boolean failed) {
            String problem = """
                    ,"problem":{"code":"drill_failed","message":"the last restore drill failed: store_unreachable",\
                    "fix":"vt %ss backups drill %s --wait"}""".formatted(kind, name);
            return """
                    {"kind":"%s","id":"%s","name":"%s",%s"policy":{"every_seconds":86400,"hour_utc":3,"keep_last":14,"keep_days":30,\
                    "retry_seconds":600,"drill_every_days":30},"last_backup":{"id":"%s","started_at":"2030-01-02T03:00:00Z"},\
                    "next_backup_at":"2030-01-03T03:00:00Z","last_drill":%s%s}""".formatted(
                            kind,
                            id,
                            name,
                            kind.equals("vm") ? "" : "\"org_id\":\"" + Fixtures.ORG + "\",",
                            backupId,
                            drill(failed ? "failed" : "succeeded"),
                            failed ? problem : "");
        }
    }

    @Override
    void define() {
        Kind volume = new Kind(
                "volume",
                "shop-prod-data",
                Fixtures.VOLUME,
                O + "/volumes/" + Fixtures.VOLUME,
                "bak" + SUFFIX,
                api -> api.on("GET " + O + "/volumes", page(Fixtures.volume("in_use", Fixtures.attachment()))));
        Kind vm = new Kind(
                "vm",
                "db",
                Fixtures.VM,
                "/v1/vms/" + Fixtures.VM,
                "vbk" + SUFFIX,
                api -> api.on("GET /v1/vms", page(Fixtures.vm("running"))));
        Kind site = new Kind(
                "site",
                "shop",
                SiteGoldens.PRODUCTION,
                O + "/site-envs/" + SiteGoldens.PRODUCTION,
                "sbak" + SUFFIX,
                SiteGoldens::shop);
        List.of(volume, vm, site).forEach(this::shared);
        text("backups-policy-bad-days", "vms backups policy db --keep-for 36h");
        text("backups-policy-bad-count", "volumes backups policy data --keep all");
        Consumer<StubApi> all =
                api -> api.on("GET /v1/backup-status", page(volume.status(false), vm.status(true), site.status(false)));
        text("backups-status", "backups status", all);
        both("backups-status-problems", "backups status --problems", all);
        text("backups-status-empty", "backups status", api -> api.on("GET /v1/backup-status", page()));
    }

    private void shared(Kind kind) {
        String name = kind.kind() + "s-backups-";
        String command = kind.kind() + "s backups ";
        String policy = kind.path() + "/backup-policy";
        String drills = kind.path() + "/backup-drills";
        Consumer<StubApi> found = kind.lookup().andThen(api -> api.on("GET " + policy, kind.status(true)));
        text(name + "policy", command + "policy " + kind.name(), found);
        text(
                name + "policy-change",
                command + "policy " + kind.name()
                        + " --every 1d --hour 3 --keep 14 --keep-for 30d --retry-after default --drill-every 30d",
                found.andThen(api ->
                        changed(api, "PATCH " + policy, kind.kind() + "_backup_policies.update", kind.status(false))));
        for (String outcome : List.of("succeeded", "failed")) {
            text(name + "drill-" + outcome, command + "drill " + kind.name() + " --wait", found.andThen(api -> {
                changed(api, "POST " + drills, kind.kind() + "_backup_drills.create", kind.drill("running"));
                api.on("GET " + drills + "/drl" + SUFFIX, kind.drill(outcome));
            }));
        }
    }
}
