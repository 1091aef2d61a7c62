package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Alerts and their channels. */
final class AlertGoldens extends GoldenCases {
    private static final String ALERT_ID = "alrt_" + "1".repeat(26);
    private static final String CHANNEL_ID = "achn_" + "1".repeat(26);
    private static final String CHANNELS = "/v1/cluster/alert-channels";
    private static final String ROW =
            "\"created_at\":\"2030-01-02T03:04:05Z\",\"updated_at\":\"2030-01-02T03:04:05Z\",\"resource_version\":1";
    private static final String ALERT = """
            {"id":"%s",%s,"state":"open","severity":"error","summary":"node n2 is offline (and 1 more)","omitted":0,"problems":[
             {"source":"nodes","severity":"error","code":"doctor_nodes","resource":"node:n2","summary":"node n2 is offline","fix":"vt nodes describe n2"},
             {"source":"VMs","severity":"error","code":"vm_error","resource":"vm:db","summary":"VM db has an error","detail":"its node is offline",
              "fix":"vt vms describe db"}]}""".formatted(ALERT_ID, ROW);
    private static final String REFUSED =
            "{\"at\":\"2030-01-02T03:04:06Z\",\"error\":\"cannot connect to smtp.example.com\"}";
    private static final String MAIL = """
            {"id":"%s",%s,"name":"ops","type":"email","min_severity":"error","host":"smtp.example.com","health":{"last_attempt":%s,"failures":1},
             "email":{"to":["ops@example.com"],"from":"vt@example.com","smtp_host":"smtp.example.com","smtp_port":587,"smtp_security":"starttls",
             "smtp_username":"vt"}}""".formatted(CHANNEL_ID, ROW, REFUSED);
    private static final String WEBHOOK = """
            {"id":"%s",%s,"name":"pager","type":"webhook","min_severity":"warning","host":"pager.example.com"}""".formatted(CHANNEL_ID, ROW);

    private static String notification(String kind, String status, String attempt, String more) {
        return """
                {"id":"antf_%s",%s,"channel_id":"%s","channel_name":"ops","kind":"%s","summary":"node n2 is offline","status":"%s","attempts":[%s]%s}""".formatted("1".repeat(26), ROW, CHANNEL_ID, kind, status, attempt, more);
    }

    @Override
    void define() {
        Consumer<StubApi> pending = api -> api.on(
                "GET /v1/cluster/alert-notifications",
                page(notification("opened", "pending", REFUSED, ",\"retry_at\":\"2030-01-02T03:04:16Z\"")));
        both("alerts-list", "alerts list --cluster", api -> api.on("GET /v1/cluster/alerts", page(ALERT)));
        text("alerts-list-empty", "alerts list --all", api -> api.on("GET " + O + "/alerts", page()));
        both(
                "alerts-describe",
                "alerts describe " + ALERT_ID + " --cluster",
                pending.andThen(api -> api.on("GET /v1/cluster/alerts/" + ALERT_ID, ALERT)));

        Consumer<StubApi> ops = api -> api.on("GET " + CHANNELS, page(MAIL));
        both("alerts-channels-list", "alerts channels list --cluster", ops);
        text("alerts-channels-describe", "alerts channels describe ops --cluster", ops.andThen(pending));
        text(
                "alerts-channels-describe-unknown",
                "alerts channels describe ops",
                api -> api.on("GET " + O + "/alert-channels", page()));
        defineChanges(ops);
    }

    private void defineChanges(Consumer<StubApi> ops) {
        String one = CHANNELS + "/" + CHANNEL_ID;
        String created = Fixtures.mutation("alert_channels.create", "applied", WEBHOOK, NONE);
        both(
                "alerts-channels-create",
                "alerts channels create pager --type webhook --url-stdin",
                api -> api.on(
                        "POST " + O + "/alert-channels",
                        201,
                        "{\"secret\":\"whsec_c2hvd24gb25jZQ==\","
                                + created.strip().substring(1)));
        text("alerts-channels-create-without-url", "alerts channels create pager --type webhook");
        text("alerts-channels-create-wrong-flags", "alerts channels create pager --type slack --to ops@example.com");
        text(
                "alerts-channels-create-email",
                "alerts channels create ops --cluster --type email --to ops@example.com --from vt@example.com --smtp-host smtp.example.com"
                        + " --smtp-username vt --password-stdin",
                api -> changed(api, "POST " + CHANNELS, "cluster_alert_channels.create", MAIL));
        text(
                "alerts-channels-update",
                "alerts channels update ops --cluster --to a@example.com,b@example.com",
                ops.andThen(api -> changed(api, "PATCH " + one, "cluster_alert_channels.update", MAIL)));
        text(
                "alerts-channels-update-needs-password",
                "alerts channels update ops --cluster --smtp-host other.example.com",
                ops);
        String test = "cluster_alert_channels.test";
        text(
                "alerts-channels-test",
                "alerts channels test ops --cluster",
                ops.andThen(api -> changed(
                        api,
                        "POST " + one + "/test",
                        test,
                        notification("test", "delivered", "{\"at\":\"2030-01-02T03:04:06Z\"}", ""))));
        both(
                "alerts-channels-test-failed",
                "alerts channels test ops --cluster",
                ops.andThen(api ->
                        changed(api, "POST " + one + "/test", test, notification("test", "failed", REFUSED, ""))));
        text(
                "alerts-channels-delete",
                "alerts channels delete ops --cluster --yes",
                ops.andThen(api -> changed(api, "DELETE " + one, "cluster_alert_channels.delete", "null")));
    }
}
