package dev.vt.cli;

import static dev.vt.cli.Fixtures.APP;
import static dev.vt.cli.Fixtures.ENV;
import static dev.vt.cli.Fixtures.ORG;
import static dev.vt.cli.Fixtures.PROJECT;
import static dev.vt.cli.Fixtures.page;

import java.util.function.Consumer;

/** Golden cases for certificates, and for launching an app at an https URL. */
final class HttpsGoldens extends GoldenCases {
    private static final String ITEM = E + "/certificates/shop.example.com";

    private static final String VALID = certificate("shop.example.com", """
            "state":"valid","source":"acme","issuer":"CN=E7, O=Example CA","serial":"1f","fingerprint":"ab12",
            "not_before":"2026-01-01T00:00:00Z","not_after":"2026-04-01T00:00:00Z","next_attempt_at":"2026-03-02T00:00:00Z",
            "edges_current":2,"dns":{"status":"ok","records":[{"type":"A","name":"shop.example.com","value":"192.0.2.1","status":"ok"}]}""");

    private static final String FAILED = """
            "state":"failed","source":"acme","reason_code":"validation_failed","detail":"the CA could not validate the name: NXDOMAIN",
            "next_attempt_at":"2026-01-01T00:01:00Z","edges_current":0,
            "dns":{"status":"missing","detail":"the name has no DNS record","records":[]}""";

    private static String certificate(String hostname, String fields) {
        return """
                {"id":"cert_01k9ejze95es8r65rzyjka7941","org_id":"%s","project_id":"%s","app_id":"%s","env_id":"%s","hostname":"%s","managed":true,
                "edges":2,"created_at":"2026-01-01T00:00:00Z","updated_at":"2026-01-01T00:00:00Z","resource_version":2,%s}""".formatted(ORG, PROJECT, APP, ENV, hostname, fields);
    }

    private static final String WILDCARD = "/v1/wildcard-certificate";

    private static String wildcard(String fields, String dnsStatus) {
        return """
                {"id":"cert_01k9ejze95es8r65rzyjka7942","hostname":"*.apps.example.com","managed":true,"source":"acme","edges":2,
                "created_at":"2026-01-01T00:00:00Z","updated_at":"2026-01-01T00:00:00Z","resource_version":2,%s,"dns":{"status":"%s",
                "records":[{"type":"NS","name":"_acme-challenge.apps.example.com","value":"ns.apps.example.com","status":"%s"}]}}""".formatted(fields, dnsStatus, dnsStatus);
    }

    private static Consumer<StubApi> withWildcard(String certificate) {
        return api ->
                api.on("GET " + WILDCARD, "{\"app_domain\":\"apps.example.com\",\"certificate\":" + certificate + "}");
    }

    private void defineWildcard() {
        String pending = wildcard("\"state\":\"pending\",\"edges_current\":0", "unchecked");
        String valid = wildcard("\"state\":\"valid\",\"edges_current\":2,\"not_after\":\"2026-04-01T00:00:00Z\"", "ok");
        Consumer<StubApi> ordering =
                api -> changed(api, "POST " + WILDCARD + "/manage", "wildcard_certificate.manage", pending);
        both("certs-wildcard-show", "certs wildcard show", withWildcard(valid));
        text(
                "certs-wildcard-none",
                "certs wildcard",
                api -> api.on("GET " + WILDCARD, "{\"app_domain\":\"apps.example.com\"}"));
        text("certs-wildcard-manage", "certs wildcard manage", ordering);
        text("certs-wildcard-manage-wait", "certs wildcard manage --wait", ordering.andThen(withWildcard(valid)));
        text(
                "certs-wildcard-renew",
                "certs wildcard renew",
                api -> changed(
                        api,
                        "POST " + WILDCARD + "/renew",
                        "wildcard_certificate.renew",
                        valid.replace("\"valid\"", "\"renewing\"")));
        text("certs-wildcard-upload-no-file", "certs wildcard upload --cert nosuch.pem");
        text("certs-wildcard-delete-unconfirmed", "certs wildcard delete", withWildcard(valid));
    }

    private static Consumer<StubApi> renewing(String result) {
        return api -> changed(
                api.on("GET " + ITEM, result),
                "POST " + ITEM + "/renew",
                "certificates.renew",
                VALID.replace("\"valid\"", "\"renewing\""));
    }

    @Override
    void define() {
        defineWildcard();
        both(
                "certs",
                "certs",
                api -> api.on("GET " + E + "/certificates", page(VALID, certificate("blog.example.com", FAILED))));
        text("certs-list-empty", "certs list", api -> api.on("GET " + E + "/certificates", page()));
        text("certs-describe", "certs describe https://Shop.example.com/api", api -> api.on("GET " + ITEM, VALID));
        text("certs-renew", "certs renew shop.example.com", renewing(VALID));
        text("certs-renew-wait", "certs renew shop.example.com --wait", renewing(VALID));
        text(
                "certs-renew-failed",
                "certs renew shop.example.com --wait",
                renewing(certificate("shop.example.com", FAILED)));
        text("certs-upload-no-file", "certs upload shop.example.com --cert nosuch.pem");
        text(
                "launch-https",
                "launch --image registry.example.com/shop:1 --name shop --project web --dir new",
                api -> api.on("GET " + E + "/secrets", Fixtures.secrets(1))
                        .on(
                                "GET " + E + "/default-hostname",
                                "{\"app_domain\":\"apps.example.com\",\"hostname\":\"shop-prod-1a2b3c4d.apps.example.com\"}")
                        .on(
                                "POST " + O + "/apps/" + APP + "/inspect-image",
                                "{\"image_digest\":\"sha256:ab\",\"exposed_ports\":[\"80/tcp\"]}"));
        text(
                "launch-bad-hostname",
                "launch --image shop:1 --name shop --project web --dir new --hostname https://shop.example.com");
    }
}
