package dev.vt.cli;

import static dev.vt.cli.Fixtures.mutation;
import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Golden cases for site hosts, sites and jobs. */
final class SiteGoldens extends GoldenCases {
    static final String HOST = "shost_01k9ejzeaae4ma4jz41b93y301";
    static final String SITE = "site_01k9ejzeaae4ma4jz41b93y302";
    static final String PRODUCTION = "senv_01k9ejzeaae4ma4jz41b93y303";
    static final String STAGING = "senv_01k9ejzeaae4ma4jz41b93y304";
    static final String JOB = "job_01k9ejzeaae4ma4jz41b93y305";

    private static final String COMMON = "\"org_id\":\"" + Fixtures.ORG + "\"," + Fixtures.TIMES;
    private static final String JOB_PATH = O + "/jobs/" + JOB;
    private static final String DISK_FULL = """
            ,"error":{"code":"disk_full","message":"the site host has no free disk space","fix":"enlarge its disk","transient":false}""";
    private static final String LOG = """
            {"cursor":"1.1","complete":true,"entries":[
            {"at":"2030-01-02T03:04:05Z","attempt":1,"kind":"task_started","text":"Install WordPress"},
            {"at":"2030-01-02T03:04:06Z","attempt":1,"kind":"line","text":"downloading \\u001b[31mWordPress"},
            {"at":"2030-01-02T03:04:09Z","attempt":1,"kind":"task_finished","text":"Install WordPress","status":"changed"}]}""";

    static String host(String findings) {
        return """
                {"id":"%s",%s,"name":"web1","address":"192.0.2.10","ssh_port":22,"ssh_user":"root","public_key":"ssh-ed25519 AAAA vt-web1",\
                "status":"new","findings":[%s],"php":{"default_version":"8.2","offered":["8.2","8.4"],"installed":["8.2"]}}""".formatted(HOST, COMMON, findings);
    }

    private static String site(String state) {
        return """
                {"id":"%s",%s,"name":"shop","host_id":"%s","production_env_id":"%s","state":"%s"}""".formatted(SITE, COMMON, HOST, PRODUCTION, state);
    }

    static String env(String id, String name, String state) {
        return """
                {"id":"%s",%s,"name":"%s","kind":"%3$s","state":"%s","site_id":"%s","site_name":"shop","host_id":"%s","url":"http://%3$s.example.com",\
                "settings_pending":false,"settings":{"php_memory_mb":256,"php_upload_mb":64,"php_max_execution_seconds":60,"php_workers":5,\
                "page_cache":false,"object_cache":false,"file_modifications":"open","basic_auth":false,"mail":true,"cron":true,"outbound_http":true,\
                "ssh_keys":[],"health_paths":[]}}""".formatted(id, COMMON, name, state, SITE, HOST);
    }

    /** @param more further members, each preceded by a comma */
    static String job(String type, String status, String more) {
        return """
                {"id":"%s",%s,"type":"%s","status":"%s","target":"shop","host_id":"%s","site_id":"%s","site_env_id":"%s","requested_by":"site-jobs",\
                "attempt":1,"cancel_requested":false,"params":{}%s}""".formatted(JOB, COMMON, type, status, HOST, SITE, PRODUCTION, more);
    }

    /** The site shop with the environments production and staging. */
    static StubApi shop(StubApi api) {
        String production = env(PRODUCTION, "production", "active");
        return api.on("GET " + O + "/site-envs", page(production, env(STAGING, "staging", "active")))
                .on("GET " + O + "/site-envs/" + PRODUCTION, production)
                .on("GET " + O + "/sites/" + SITE, site("active"))
                .on("GET " + O + "/sites", page(site("active")))
                .on("GET " + O + "/site-hosts/" + HOST, host(""))
                .on("GET " + O + "/site-uptime", SiteFleetGoldens.UPTIME)
                .on("GET " + O + "/site-hosts", page(host("")));
    }

    /** A call that queues a job, and that job once it has finished. */
    static StubApi queues(StubApi api, String call, String operation, String resource, String finishedJob) {
        String response = mutation(operation, "applied", resource, NONE, "job=" + JOB)
                .replace("\"wait\":null", "\"wait\":{\"kind\":\"job\",\"id\":\"" + JOB + "\"}");
        return shop(api)
                .on(call, 202, response)
                .on("GET " + JOB_PATH + "/log", LOG)
                .on("GET " + JOB_PATH, finishedJob);
    }

    private static Consumer<StubApi> succeeds(String call, String operation, String type) {
        return api -> queues(api, call, operation, job(type, "queued", ""), job(type, "succeeded", ""));
    }

    @Override
    void define() {
        hosts();
        sites();
        jobs();
    }

    private void hosts() {
        String item = O + "/site-hosts/" + HOST;
        text(
                "site-hosts-add",
                "sites hosts add web1 --address 192.0.2.10",
                api -> changed(api, "POST " + O + "/site-hosts", "site_hosts.create", host("")));
        text("site-hosts-add-no-address", "sites hosts add web1");
        text(
                "site-hosts-check",
                "sites hosts check web1",
                api -> changed(shop(api), "POST " + item + "/check", "site_hosts.check", host("""
                {"code":"not_provisioned","message":"the host is not provisioned","fix":"vt sites hosts provision web1 --wait"}""")));
        text(
                "site-hosts-provision",
                "sites hosts provision web1 --wait",
                api -> queues(
                        api,
                        "POST " + item + "/provision",
                        "site_hosts.provision",
                        job("host_provision", "queued", ""),
                        job("host_provision", "succeeded", ",\"result\":{\"changed\":0}")));
    }

    private void sites() {
        String create = "POST " + O + "/sites";
        Consumer<StubApi> created =
                api -> queues(api, create, "sites.create", site("creating"), job("site_create", "succeeded", ""));
        text("sites-create", "sites create shop --host web1", created);
        both("sites-create-wait", "sites create shop --domain shop.example.com --wait", created);
        both(
                "sites-create-failed",
                "sites create shop --wait",
                api -> queues(api, create, "sites.create", site("creating"), job("site_create", "failed", DISK_FULL)));
        text("sites-list", "sites list", SiteGoldens::shop);
        text("sites-get", "sites describe shop", SiteGoldens::shop);
        text("sites-get-unknown-env", "sites describe shop/test", SiteGoldens::shop);
        text(
                "sites-configure",
                "sites configure shop/staging --php-memory 512 --mail on --health-path /cart/ --wait",
                succeeds("PATCH " + O + "/site-envs/" + STAGING + "/settings", "site_envs.configure", "env_configure"));
        text(
                "sites-configure-default-php",
                "sites configure shop --php-version default",
                succeeds(
                        "PATCH " + O + "/site-envs/" + PRODUCTION + "/settings",
                        "site_envs.configure",
                        "env_configure"));
        text("sites-configure-bad-php", "sites configure shop --php-version 8.4.1");
        text("sites-delete-unconfirmed", "sites delete shop", SiteGoldens::shop);
        text("sites-delete-env", "sites delete shop/staging --yes");
        text(
                "sites-envs-create",
                "sites envs create shop/try --expires 2d --from staging",
                api -> queues(
                        api,
                        "POST " + O + "/sites/" + SITE + "/envs",
                        "site_envs.create",
                        env(STAGING, "clone", "cloning"),
                        job("env_create", "succeeded", "")));
        text("sites-envs-refresh-production", "sites envs refresh shop --yes", SiteGoldens::shop);
        text(
                "sites-settings-set",
                "sites settings set --preview-domain preview.example.com --unset smtp_host",
                api -> changed(
                        api,
                        "PATCH " + O + "/site-settings",
                        "site_settings.update",
                        "{\"smtp_password_set\":false,\"dns01_credentials_set\":false}"));
    }

    private void jobs() {
        String failed = job("site_create", "failed", DISK_FULL);
        text(
                "jobs-list",
                "sites jobs list --site shop --status failed",
                api -> shop(api).on("GET " + O + "/jobs", page(failed)));
        text(
                "jobs-get",
                "sites jobs describe " + JOB,
                api -> api.on("GET " + JOB_PATH, failed).on("GET " + JOB_PATH + "/timeline", """
                {"tasks":[{"attempt":1,"name":"Install WordPress","status":"failed","started_at":"2030-01-02T03:04:05Z","finished_at":"2030-01-02T03:04:09.5Z"}]}"""));
        text(
                "jobs-cancel",
                "sites jobs cancel " + JOB + " --wait",
                api -> queues(
                                api,
                                "POST " + JOB_PATH + "/cancel",
                                "jobs.cancel",
                                job("env_deploy", "running", ""),
                                job("env_deploy", "cancelled", ""))
                        .on("GET " + O + "/site-envs/" + PRODUCTION, env(PRODUCTION, "production", "failed")));
    }
}
