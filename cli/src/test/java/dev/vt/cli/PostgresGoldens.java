package dev.vt.cli;

import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.Fixtures.problem;

import java.util.function.Consumer;

/** Golden cases for managed PostgreSQL. */
final class PostgresGoldens extends GoldenCases {
    private static final String ID = "pg_01k9ejze95es8r65rzyjka792g";
    private static final String ALL = O + "/databases";
    private static final String ITEM = ALL + "/" + ID;
    static final String READY = database("ready", """
            "version":"17.6","node":"node-1","standby":{"status":"in_sync","node":"node-2","lag_bytes":0},"free_bytes":8589934592,
            "last_drill":{"id":"x","status":"failed","detail":"no node has enough memory","updated_at":"2030-01-02T03:00:00Z"},
            "restored_from":{"database_id":"%s","time":"2030-01-01T00:00:00Z","drill":false},""".formatted(ID));

    private static String database(String status, String more) {
        return """
                {"id":"%s","org_id":"%s","created_at":"2030-01-01T00:00:00Z","updated_at":"2030-01-01T00:00:00Z","resource_version":3,
                "name":"main","status":"%s",%s"host":"postgres.db.pg-main.acme.vt.internal","image":"postgres:17","memory_bytes":1073741824,
                "disk_bytes":10737418240,"server_app":"pg-main","attachments":[{"env_id":"%s","variable":"DATABASE_URL","ready":true}],
                "backup":{"gaps":[{"since":"2030-01-01T12:00:00.5Z","until":"2030-01-01T12:01:00.5Z"}],
                "store":"main","restorable_since":"2030-01-01T00:00:09.5Z","restorable_until":"2030-01-02T03:04:05.5Z"}}""".formatted(ID, ORG, status, more, ENV);
    }

    private static Consumer<StubApi> answering(String call, String operation, String afterwards) {
        return api -> api.on("GET " + ALL, page(READY))
                .on("GET " + ITEM, afterwards)
                .on(call, mutation("databases." + operation, "applied", READY, NONE));
    }

    @Override
    void define() {
        Consumer<StubApi> one = api -> api.on("GET " + ALL, page(READY)).on("GET " + ITEM, READY);
        String restore = "POST " + ITEM + "/restore";
        both("postgres-list", "postgres list", one);
        text(
                "postgres-list-deleted",
                "postgres list --include-deleted",
                api -> api.on("GET " + ALL, page(database("deleted", ""))));
        both("postgres-describe", "postgres describe main", one);
        both(
                "postgres-create",
                "postgres create main --memory 2Gi --disk 20Gi --image postgres:18 --standby --wait",
                answering("POST " + ALL, "create", READY));
        text("postgres-create-small", "postgres create main --memory 64Mi");
        text(
                "postgres-resize",
                "postgres resize main --disk 40Gi",
                answering("POST " + ITEM + "/resize", "resize", READY));
        text(
                "postgres-upgrade",
                "postgres upgrade main --image postgres:17.7",
                answering("POST " + ITEM + "/upgrade", "upgrade", READY));
        text(
                "postgres-upgrade-major",
                "postgres upgrade main --image postgres:18 --as main-18 --yes",
                answering("POST " + ITEM + "/upgrade", "upgrade", READY));
        text(
                "postgres-standby-add",
                "postgres standby add main --wait",
                answering("PUT " + ITEM + "/standby", "add_standby", READY));
        text(
                "postgres-standby-remove",
                "postgres standby remove main --yes",
                answering("DELETE " + ITEM + "/standby", "remove_standby", READY));
        text(
                "postgres-switchover-aborted",
                "postgres switchover main --wait",
                one.andThen(api -> api.on(
                        "POST " + ITEM + "/switchover",
                        mutation("databases.switchover", "applied", READY.replace("in_sync", "taking_over"), NONE))));
        text(
                "postgres-delete",
                "postgres delete main --yes --wait",
                answering("DELETE " + ITEM, "delete", database("deleted", "")));
        text(
                "postgres-attach",
                "postgres attach main --replace --wait",
                answering("PUT " + ITEM + "/attachments/" + ENV, "attach", READY));
        text(
                "postgres-detach",
                "postgres detach main --yes",
                answering("DELETE " + ITEM + "/attachments/" + ENV, "detach", READY));
        text(
                "postgres-restore",
                "postgres restore main --as copy --to 2030-01-01T02:00:00+02",
                answering(restore, "restore", READY));
        String lost = "prj_01k9ejze95es8r65rzyjka792h";
        text(
                "postgres-restore-deleted-project",
                "postgres restore " + ID + " --as main",
                answering(restore, "restore", database("deleted", "\"project_id\":\"" + lost + "\","))
                        .andThen(api -> api.on(
                                "GET " + O + "/projects/" + lost,
                                410,
                                problem(410, "resource_deleted", "it was deleted", ""))));
        text("postgres-restore-no-zone", "postgres restore main --as copy --to 2030-01-01T02:00:00");
        text(
                "postgres-restore-outside",
                "postgres restore main --as copy --to 2020-01-01T00:00:00Z",
                one.andThen(api -> api.on(
                        restore,
                        409,
                        problem(
                                409,
                                "backup_not_usable",
                                "database main cannot be restored to that time",
                                "vt postgres restore main --as copy"))));
        text(
                "postgres-fork-failed",
                "postgres fork main --as copy --wait",
                answering(restore, "restore", database("failed", "\"detail\":\"syntax error\",")));
        text(
                "postgres-drill-failed",
                "postgres drill main --wait",
                answering("POST " + ITEM + "/drill", "drill", READY));
        text(
                "postgres-import-refused",
                "postgres import main",
                one.andThen(api -> api.on(
                        "POST " + ITEM + "/import",
                        400,
                        problem(
                                400,
                                "invalid_argument",
                                "the URL must have the form postgres://USER:PASSWORD@HOST:PORT/DATABASE",
                                ""))));
        text(
                "postgres-connect-down",
                "postgres connect main",
                api -> api.on("GET " + ALL, page(database("unavailable", ""))));
    }
}
