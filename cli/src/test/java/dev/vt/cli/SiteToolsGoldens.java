package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.SiteGoldens.PRODUCTION;
import static dev.vt.cli.SiteGoldens.job;
import static dev.vt.cli.SiteGoldens.queues;
import static dev.vt.cli.SiteGoldens.shop;

import java.util.function.Consumer;

/** Golden cases for the domains and daily tools of sites. */
final class SiteToolsGoldens extends GoldenCases {
    private static final String DOMAIN = "sdom_01k9ejzeaae4ma4jz41b93y306";
    private static final String SHOP = O + "/site-envs/" + PRODUCTION;
    private static final String ITEM = O + "/site-domains/" + DOMAIN;
    private static final String ADDRESS = ",\"result\":{\"url\":\"http://production.example.com\"}";
    private static final String PENDING = domain("""
            "dns":"wrong","tls":"pending","problem":"shop.example.com has no A or AAAA record\"""");
    private static final String ACTIVE = domain("""
            "dns":"correct","tls":"active","certificate":{"issuer":"CN=R11","expires_at":"2030-04-01T00:00:00Z"}""");

    private static String domain(String status) {
        return """
                {"id":"%s","org_id":"%s",%s,"hostname":"shop.example.com","site_env_id":"%s","primary_requested":false,\
                "status":{%s,"records":[{"type":"A","name":"shop.example.com","value":"192.0.2.10"}]}}""".formatted(DOMAIN, Fixtures.ORG, Fixtures.TIMES, PRODUCTION, status);
    }

    private static StubApi with(StubApi api, String domain) {
        return shop(api).on("GET " + O + "/site-domains", page(domain)).on("GET " + ITEM, domain);
    }

    private static Consumer<StubApi> succeeds(String call, String operation, String type) {
        return api ->
                queues(with(api, PENDING), call, operation, job(type, "queued", ""), job(type, "succeeded", ADDRESS));
    }

    @Override
    void define() {
        domains();
        tools();
        rules();
    }

    private void rules() {
        String env = SiteGoldens.env(PRODUCTION, "production", "active").replace("\"ssh_keys\"", """
                "rules":{"redirects":[{"path":"/old/*","to":"/new/*","status":308}],"denied_paths":["/xmlrpc.php"],\
                "headers":[{"name":"X-Frame-Options","value":"DENY"}],"uncached_cookies":["currency"]},"ssh_keys\"""");
        both("sites-rules-list", "sites rules list shop", api -> api.on("GET " + O + "/site-envs", page(env)));
        text(
                "sites-rules-add",
                "sites rules add shop --redirect /old --to /new --deny /xmlrpc.php --header Link:<https://a.example> --wait",
                succeeds("POST " + SHOP + "/rules", "site_envs.add_rules", "env_configure"));
        text("sites-rules-add-no-target", "sites rules add shop --redirect /old");
        text(
                "sites-rules-remove",
                "sites rules remove shop --header Link --uncached-cookie currency",
                succeeds("POST " + SHOP + "/rules/remove", "site_envs.remove_rules", "env_configure"));
        text("sites-rules-remove-nothing", "sites rules remove shop");
    }

    private void domains() {
        text(
                "sites-domains-add-pending",
                "sites domains add shop shop.example.com --wait",
                api -> queues(
                        with(api, PENDING),
                        "POST " + SHOP + "/domains",
                        "site_domains.create",
                        PENDING,
                        job("domain_add", "succeeded", ADDRESS)));
        both("sites-domains-list", "sites domains list shop", api -> with(api, ACTIVE));
        text("sites-domains-list-pending", "sites domains list shop", api -> with(api, PENDING));
        text(
                "sites-domains-check-wrong",
                "sites domains check shop SHOP.example.com --wait",
                succeeds("POST " + ITEM + "/check", "site_domains.check", "domain_add"));
        text("sites-domains-remove-unknown", "sites domains remove shop blog.example.com", api -> with(api, ACTIVE));
    }

    private void tools() {
        text("sites-login", "sites login shop", api -> shop(api).on("POST " + SHOP + "/login", """
                {"url":"http://production.example.com/vt-login#token","user":"admin","valid_seconds":60}"""));
        text("sites-credentials", "sites credentials shop", api -> shop(api).on("POST " + SHOP + "/credentials", """
                {"ssh_host":"192.0.2.10","ssh_port":22,"ssh_user":"wp_1","web_root":"/srv/vt/senv_1/current","database_name":"wp_1",\
                "database":{"user":"wp_1","password":"abc"}}"""));
        both("sites-logs", "sites logs shop --log access -n 1", api -> shop(api).on("GET " + SHOP + "/logs", """
                {"lines":["GET /\\u001b[31m 404"],"offset":16}"""));
        text(
                "sites-cache-enable",
                "sites cache enable shop --object --wait",
                succeeds("PATCH " + SHOP + "/settings", "site_envs.configure", "env_configure"));
        text("sites-keys-add-missing", "sites keys add shop nosuch.pub");
    }
}
