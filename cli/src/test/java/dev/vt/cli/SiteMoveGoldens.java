package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.SiteGoldens.job;
import static dev.vt.cli.SiteGoldens.queues;

/** Golden cases for moving a site and recovering a host. */
final class SiteMoveGoldens extends GoldenCases {
    private static final String SITE = O + "/sites/" + SiteGoldens.SITE;
    private static final String HOST = O + "/site-hosts/" + SiteGoldens.HOST;
    private static final String MOVED = """
            ,"result":{"host":"web1","address":"192.0.2.10","previous_host":"web0","pause_seconds":9,\
            "hostnames":["shop.example.com","staging.example.com"],"warnings":[]}""";
    private static final String PLAN = """
            {"environments":[{"site_id":"site_01k9ejzeaae4ma4jz41b93y399","target":"blog","kind":"production"},\
            {"site_id":"%s","target":"shop","kind":"production","database_taken_at":"2030-01-02T03:00:00Z","files_taken_at":"2030-01-01T03:00:00Z"},\
            {"site_id":"%1$s","target":"shop/staging","kind":"staging"}]}""".formatted(SiteGoldens.SITE);

    private static void recoverable(StubApi api) {
        String queued = job("site_recover", "queued", "");
        String done = job(
                "site_recover",
                "succeeded",
                ",\"result\":{\"outcome\":\"restored\",\"warnings\":[\"the backup has no salts\"]}");
        queues(api, "POST " + SITE + "/recover", "sites.recover", queued, done)
                .on("GET " + HOST + "/recovery", PLAN)
                .on("GET " + O + "/jobs", page(queued));
        changed(api, "POST " + HOST + "/check", "site_hosts.check", SiteGoldens.host(""));
    }

    @Override
    void define() {
        text(
                "sites-move",
                "sites move shop --to web1 --wait",
                api -> queues(
                        api,
                        "POST " + SITE + "/move",
                        "sites.move",
                        job("site_move", "queued", ""),
                        job("site_move", "succeeded", MOVED)));
        text("sites-move-one-environment", "sites move shop/staging --to web1");
        both("site-hosts-recover", "sites hosts recover web1 --yes --wait", SiteMoveGoldens::recoverable);
        text("site-hosts-recover-unconfirmed", "sites hosts recover web1", SiteMoveGoldens::recoverable);
        text("site-hosts-recover-dry-run", "sites hosts recover web1 --dry-run", SiteMoveGoldens::recoverable);
    }
}
