package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.SiteGoldens.JOB;
import static dev.vt.cli.SiteGoldens.PRODUCTION;
import static dev.vt.cli.SiteGoldens.SITE;
import static dev.vt.cli.SiteGoldens.job;
import static dev.vt.cli.SiteGoldens.queues;
import static dev.vt.cli.SiteGoldens.shop;

import java.util.function.Consumer;

/** Golden cases for the deploys, updates, rollbacks and releases of sites. */
final class SiteDeployGoldens extends GoldenCases {
    private static final String ENV = O + "/site-envs/" + PRODUCTION;
    private static final String FIRST = "srel_01k9ejzeaae4ma4jz41b93y311";
    private static final String SECOND = "srel_01k9ejzeaae4ma4jz41b93y312";
    private static final String BLANK = """
            {"check":"home page","message":"the response is blank"}""";
    private static final String AKISMET = """
            {"kind":"plugin","name":"akismet","version":"5.0","new_version":"5.3"}""";

    private static Consumer<StubApi> finishes(String action, String type, String result) {
        String operation = "site_envs." + action.replace('-', '_');
        return api -> queues(
                api,
                "POST " + ENV + "/" + action,
                operation,
                job(type, "queued", ""),
                job(type, "succeeded", ",\"result\":" + result));
    }

    private static String health(String findings) {
        return """
                {"health":{"release_id":"%s","healthy":%s,"findings":[%s]}}""".formatted(FIRST, findings.isEmpty(), findings);
    }

    private static String release(String id, String kind, String source, String findings, String action, int minute) {
        return """
                {"id":"%s","org_id":"%s",%s,"site_id":"%s","site_env_id":"%s","kind":"%s","source":{"description":"%s"},"migrated":false,\
                "retained":%s,"healthy":%8$s,"checked_at":"2030-01-02T03:04:05Z","findings":[%s],\
                "timeline":[{"at":"2030-01-02T03:%02d:00Z","action":"%s","job_id":"%s"}]}""".formatted(
                        id,
                        Fixtures.ORG,
                        Fixtures.TIMES,
                        SITE,
                        PRODUCTION,
                        kind,
                        source,
                        findings.isEmpty(),
                        findings,
                        minute,
                        action,
                        JOB);
    }

    @Override
    void define() {
        text(
                "sites-deploy",
                "sites deploy shop --git git@example.com:acme/shop.git --ref main --wait",
                finishes("deploy", "env_deploy", "{\"commit\":\"0123abc\"}"));
        text("sites-deploy-two-sources", "sites deploy shop --archive site.zip --ref main");
        text("sites-deploy-missing-archive", "sites deploy shop --archive site.zip", SiteGoldens::shop);
        both(
                "sites-deploy-key",
                "sites deploy-key shop",
                api -> shop(api).on("GET " + ENV + "/deploy-key", "{\"public_key\":\"ssh-ed25519 AAAA vt:shop\"}"));

        text(
                "sites-updates",
                "sites updates list shop",
                api -> shop(api).on("GET " + ENV + "/updates", "{\"items\":[" + AKISMET + "]}"));
        text("sites-update-no-selection", "sites updates apply shop");
        text("sites-update-nothing", "sites updates apply shop --core --wait", finishes("update", "env_update", "{}"));
        text(
                "sites-update-reverted",
                "sites updates apply shop --all --wait",
                finishes("update", "env_update", """
                {"updated":[%s],"reverted":[{"update":{"kind":"plugin","name":"gallery","version":"1.0","new_version":"2.0"},\
                "reason":"home page: HTTP status 500"}]}""".formatted(AKISMET)));

        Consumer<StubApi> releases = api -> shop(api)
                .on(
                        "GET " + ENV + "/releases",
                        page(
                                release(SECOND, "deploy", "archive site.zip", BLANK, "rejected", 20),
                                release(FIRST, "initial", "WordPress 6.8", "", "activated", 10)));
        text("sites-releases", "sites releases shop", releases);
        text("sites-releases-timeline", "sites releases shop --timeline", releases);
        text(
                "sites-rollback-unhealthy",
                "sites rollback shop --to " + FIRST + " --wait",
                finishes("rollback", "release_rollback", health(BLANK)));
        text("sites-health", "sites health shop", finishes("health-check", "health_check", health("")));
        text("sites-health-unhealthy", "sites health shop", finishes("health-check", "health_check", health(BLANK)));
    }
}
