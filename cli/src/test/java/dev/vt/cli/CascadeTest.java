package dev.vt.cli;

import static dev.vt.cli.GoldenCases.O;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CascadeTest {
    private static final String APP = O + "/apps/" + Fixtures.APP;

    @TempDir
    Path home;

    private StubApi api;

    @BeforeEach
    void start() throws IOException {
        api = new StubApi().on("GET " + APP + "/deletion", plan(false));
        GoldenCases.changed(api, "POST " + APP + "/deletion", "apps.delete_cascade", "null");
    }

    private static String plan(boolean isProtected) {
        return """
                {"steps": [
                  {"kind": "route", "id": "%s", "name": "shop.example.com:443", "note": "", "is_protected": false},
                  {"kind": "volume", "id": "%s", "name": "shop-prod-data", "note": "20Gi, with its data", "is_protected": false},
                  {"kind": "env", "id": "%s", "name": "shop@prod", "note": "", "is_protected": %s},
                  {"kind": "app", "id": "%s", "name": "shop", "note": "", "is_protected": false}]}""".formatted(Fixtures.ROUTE, Fixtures.VOLUME, Fixtures.ENV, isProtected, Fixtures.APP);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private Invocation vt(String command) {
        return Invocation.run(api.url(), home, "", List.of(command.split(" ")));
    }

    private List<String> deleted() {
        return api.calls().stream().filter(call -> !call.startsWith("GET ")).toList();
    }

    @Test
    void aCascadeIsOneRequest() {
        assertThat(vt("apps delete shop --cascade --yes").exit()).isZero();
        assertThat(deleted())
                .singleElement()
                .asString()
                .startsWith("POST " + APP + "/deletion")
                .contains("confirmed_ids", Fixtures.VOLUME);
    }

    @Test
    void withoutConfirmationOnlyThePlanIsShown() {
        Invocation done = vt("apps delete shop --cascade");

        assertThat(done.err()).contains("- volume shop-prod-data (20Gi", "confirmation_required");
        assertThat(vt("apps delete shop --cascade --dry-run --yes").out()).contains("- route shop.example.com:443");
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aProtectedEnvironmentStopsTheCascadeBeforeItStarts() {
        api.on("GET " + APP + "/deletion", plan(true));

        assertThat(vt("apps delete shop --cascade --yes").err()).contains("vt envs unprotect " + Fixtures.ENV);
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aRefusalNamesTheBlockers() {
        api.on("DELETE " + APP, 409, Fixtures.problem(409, "has_children", "the app still has environments", ""));

        assertThat(vt("apps delete shop --yes").err())
                .contains("it contains env shop@prod, volume shop-prod-data", "vt apps delete shop --cascade");
    }
}
