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

    private static String app(String name) {
        return """
                {"id":"%s","org_id":"%s","project_id":"%s","created_at":"2030-01-01T00:00:00Z","updated_at":"2030-01-01T00:00:00Z",
                "resource_version":1,"name":"%s","description":""}""".formatted(Fixtures.APP, ORG, Fixtures.PROJECT, name);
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
        String reverted = database("ready", """
                "settings":{"work_mem":"16MB"},"allow_create_database":true,"settings_error":"jit was reverted: it requires a Boolean value",
                "upgrade_error":"the upgrade to postgres:17-alpine was reverted","pending_restart":["wal_level"],""");
        text(
                "postgres-describe-settings",
                "postgres describe main",
                api -> api.on("GET " + ALL, page(reverted)).on("GET " + ITEM, reverted));
        text(
                "postgres-configure-reverted",
                "postgres configure main work_mem=16MB jit=maybe timezone= --allow-create-database --wait",
                answering("PATCH " + ITEM + "/settings", "configure", reverted));
        text("postgres-configure-no-value", "postgres configure main work_mem");
        text(
                "postgres-upgrade-reverted",
                "postgres upgrade main --image postgres:17-alpine --wait",
                answering("POST " + ITEM + "/upgrade", "upgrade", reverted));
        text(
                "postgres-rotate",
                "postgres rotate main --wait",
                answering("POST " + ITEM + "/attachments/" + ENV + "/rotate", "rotate", READY));
        both(
                "postgres-activity",
                "postgres activity main",
                one.andThen(api -> api.on("GET " + ITEM + "/activity", """
                {"connections":2,"max_connections":100,"sessions":[
                {"pid":71,"role":"admin","application":"psql","state":"idle in transaction","seconds":95,"blocked_by":[],"query":"LOCK orders"},
                {"pid":84,"role":"reader","application":"","state":"active","seconds":12,"blocked_by":[71],"query":"TABLE orders"}],
                "slowest_queries":[{"query":"TABLE orders","calls":4,"total_ms":900,"mean_ms":225,"max_ms":600}],
                "largest_tables":[{"name":"public.orders","estimated_rows":5000,"size_bytes":2097152}]}""")));
        text(
                "postgres-activity-untracked",
                "postgres activity main",
                one.andThen(api -> api.on("GET " + ITEM + "/activity", """
                {"connections":0,"max_connections":100,"sessions":[],"largest_tables":[]}""")));
        text(
                "postgres-apps-list",
                "apps list",
                one.andThen(api -> api.on("GET " + O + "/apps", page(app("pg-main"), app("pg-admin")))));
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
