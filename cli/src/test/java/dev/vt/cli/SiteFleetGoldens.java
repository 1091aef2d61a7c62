package dev.vt.cli;

import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.SiteGoldens.JOB;
import static dev.vt.cli.SiteGoldens.PRODUCTION;
import static dev.vt.cli.SiteGoldens.SITE;
import static dev.vt.cli.SiteGoldens.shop;

import java.util.List;
import java.util.function.Consumer;

/** Golden cases for the updates of many sites, and for uptime checks. */
final class SiteFleetGoldens extends GoldenCases {
    private static final String IDS = "\"id\":\"" + SITE + "\",\"site_env_id\":\"" + PRODUCTION + "\"";
    private static final String DOWN = """
            {%s,"name":"shop","status":"down","down_since":"2030-01-02T03:01:00Z","checked_at":"2030-01-02T03:04:00Z","detail":"HTTP status 502"}""".formatted(IDS);
    static final String UPTIME = "{\"items\":[" + DOWN + "]}";

    private static final String RUN = "supd_01k9ejzeaae4ma4jz41b93y321";
    private static final String RUNS = O + "/site-update-runs";
    private static final String GALLERY = """
            {"kind":"plugin","name":"gallery","version":"1.0","new_version":"2.0"}""";
    private static final String CORE = """
            {"kind":"core","name":"wordpress","version":"6.7","new_version":"6.8"}""";
    private static final String RUNNING = run("running", site("blog", "updating", ""), site("shop", "waiting", ""));
    private static final String FAILED = run(
            "failed",
            site("blog", "updated", ",\"updated\":[" + CORE + "," + GALLERY + "]"),
            site("docs", "up_to_date", ""),
            site("old", "skipped", """
                    ,"error":{"code":"site_failed","message":"the site is in the state failed","fix":"vt sites reset old --wait","transient":false}"""),
            site("shop", "reverted", """
                    ,"job_id":"%s","updated":[%s],"reverted":[{"update":%s,"reason":"home page: HTTP status 500"}]""".formatted(JOB, CORE, GALLERY)));

    private static String site(String name, String status, String more) {
        return """
                {"name":"%s","site_env_id":"%s","status":"%s"%s}""".formatted(name, PRODUCTION, status, more);
    }

    private static String run(String status, String... sites) {
        return """
                {"id":"%s","org_id":"%s",%s,"status":"%s","selection":{"all":true},"scheduled":false,"cancel_requested":false,\
                "expires_at":"2031-01-02T03:04:05Z","sites":[%s]}""".formatted(RUN, Fixtures.ORG, Fixtures.TIMES, status, String.join(",", sites));
    }

    private static String versions(String status) {
        return """
                {"items":[{%s,"name":"blog","status":"failed","components":[],"updates":[],\
                "error":{"code":"host_unreachable","message":"cannot connect to host web2","fix":"vt sites hosts check web2","transient":true}},\
                {%1$s,"name":"shop","status":"%s","checked_at":"2030-01-02T03:04:05Z","wordpress_version":"6.7","php_version":"8.2.29",\
                "components":[{"kind":"plugin","name":"gallery","version":"1.0","active":true}],"updates":[%s,%s]}]}""".formatted(IDS, status, CORE, GALLERY);
    }

    private static Consumer<StubApi> ends(String report) {
        return api -> shop(api)
                .on(
                        "POST " + RUNS,
                        202,
                        mutation("site_update_runs.create", "applied", RUNNING, NONE, "site_update_run=" + RUN))
                .on("GET " + RUNS + "/" + RUN, RUNNING)
                .then("GET " + RUNS + "/" + RUN, 200, report);
    }

    @Override
    void define() {
        table();
        runs();
        schedule();
        uptime();
    }

    private void table() {
        String get = "GET " + O + "/site-versions";
        both("sites-updates-table", "sites updates list", api -> api.on(get, versions("checked")));
        text("sites-updates-table-plugin", "sites updates list --plugin gallery", api -> api.on(get, versions("busy")));
        text(
                "sites-updates-table-refresh",
                "sites updates list --refresh",
                api -> api.on(
                                "POST " + O + "/site-versions/refresh",
                                mutation("site_versions.refresh", "applied", versions("pending"), NONE))
                        .on(get, versions("pending"))
                        .then(get, 200, versions("checked")));
        text("sites-updates-table-flag-with-site", "sites updates list shop --plugin gallery");
    }

    private void runs() {
        text("sites-update-no-site", "sites updates apply --all");
        text("sites-update-exclude-without-all-sites", "sites updates apply shop --exclude blog --all");
        text("sites-update-run-staging", "sites updates apply shop shop/staging --all", SiteGoldens::shop);
        text("sites-update-run", "sites updates apply --all-sites --exclude shop --all-plugins", ends(FAILED));
        both("sites-update-run-reverted", "sites updates apply --all-sites --all --wait", ends(FAILED));
        text(
                "sites-update-run-succeeded",
                "sites updates apply --all-sites --all --wait",
                ends(run("succeeded", site("shop", "up_to_date", ""))));
        Consumer<StubApi> stored = api -> api.on("GET " + RUNS, page(FAILED)).on("GET " + RUNS + "/" + RUN, FAILED);
        text("sites-update-runs-list", "sites updates runs list", stored);
        text("sites-update-runs-describe", "sites updates runs describe latest", stored);
        text("sites-update-runs-describe-wait", "sites updates runs describe " + RUN + " --wait", ends(FAILED));
        text(
                "sites-update-runs-describe-none",
                "sites updates runs describe latest",
                api -> api.on("GET " + RUNS, page()));
        text(
                "sites-update-runs-cancel",
                "sites updates runs cancel " + RUN,
                api -> changed(api, "POST " + RUNS + "/" + RUN + "/cancel", "site_update_runs.cancel", RUNNING));
    }

    private void schedule() {
        String path = O + "/site-update-schedule";
        String weekly = """
                {"every_seconds":604800,"hour_utc":3,"core":false,"plugins":true,"themes":true,"excluded_site_ids":["%s"],"next_run_at":"2030-01-06T03:00:00Z"}""".formatted(SITE);
        text("sites-update-schedule", "sites updates schedule", api -> shop(api).on("GET " + path, weekly));
        text(
                "sites-update-schedule-change",
                "sites updates schedule --every 7d --hour 3 --include plugins,themes --exclude shop",
                api -> changed(shop(api), "PATCH " + path, "site_update_schedules.update", weekly));
        text("sites-update-schedule-bad-part", "sites updates schedule --include plugin");
    }

    private void uptime() {
        both("sites-uptime", "sites uptime list", SiteGoldens::shop);
        text(
                "sites-uptime-outages",
                "sites uptime outages shop",
                api -> shop(api).on("GET " + O + "/site-outages", """
                {"items":[{"site":"shop","started_at":"2030-01-02T03:01:00Z","recovered":false,"cause":"HTTP status 502"},\
                {"site":"shop","started_at":"2030-01-01T03:00:00Z","ended_at":"2030-01-01T04:02:03Z","recovered":true,"cause":"no response within 15 s"}]}"""));
        for (String verb : List.of("enable", "disable")) {
            text(
                    "sites-uptime-" + verb,
                    "sites uptime " + verb + " shop",
                    api -> changed(
                            shop(api),
                            "PATCH " + O + "/site-envs/" + PRODUCTION + "/uptime",
                            "site_uptime.update",
                            DOWN));
        }
    }
}
