package dev.vt.control.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests prices, statements, budgets and estimates through the API. */
class BillingTest {
    private static final String PRICES = "/v1/billing/prices";

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private YearMonth month;

    @BeforeEach
    void startAMonth() {
        month = Months.of(server.now()).plusMonths(1);
        shop = Shop.on(server);
        advanceToPercent(0);
    }

    private void advanceToPercent(int percent) {
        Duration part =
                Duration.ofDays(month.lengthOfMonth()).multipliedBy(percent).dividedBy(100);
        server.advance(Duration.between(server.now(), Months.start(month).plus(part)));
    }

    private TestReply setPrices(String json) {
        return server.operator().post(PRICES, Json.parse(json.replace('\'', '"')));
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private TestReply setBudget(String holder, String amount) {
        return server.operator().put(holder + "/budget", Json.object().put("amount", amount));
    }

    private String project(Shop of) {
        return of.org() + "/projects/" + get(of.env()).path("project_id").asText();
    }

    private void reserveAddresses(Shop... shops) {
        server.operator()
                .ifMatch(0)
                .put(
                        "/v1/cluster/config",
                        Json.parse("{\"document\":{\"network\":{\"ipv4_pool\":[\"192.0.2.0/28\"]}}}"));
        for (Shop each : shops) {
            TestReply reply = server.operator().send("PUT", each.env() + "/ipv4", null);
            assertThat(reply.receiptStatus()).as(reply.toString()).isEqualTo("applied");
        }
    }

    private List<String> budgetProblems() {
        return get("/v1/problems").findValuesAsText("code").stream()
                .filter(code -> code.startsWith("budget_"))
                .toList();
    }

    @Test
    void pricesAreValidatedAndMerged() {
        assertThat(setPrices("{'prices':{'cpu':'1'}}").toString()).contains("required for the first price list");
        setPrices("{'currency':'EUR','prices':{'cpu':'8','volume':'0.0450'}}");

        assertThat(List.of(
                        "{}",
                        "{'prices':{'cpu':'-1'}}",
                        "{'prices':{'cpu':'1,5'}}",
                        "{'prices':{'cpu':'1e9'}}",
                        "{'prices':{'cpu':null}}",
                        "{'prices':{'gpu':'1'}}",
                        "{'currency':'XXX','prices':{}}",
                        "{'currency':'USD','prices':{'cpu':'1'}}",
                        "{'from':'2020-01','prices':{}}",
                        "{'from':'2099-13','prices':{}}"))
                .allSatisfy(body -> assertThat(setPrices(body).code()).isEqualTo("invalid_argument"));
        assertThat(setPrices("{'prices':{'cpu':'8.0'}}").receiptStatus()).isEqualTo("unchanged");
        assertThat(setPrices("{'from':'2099-01','prices':{'cpu':'9'}}")
                        .resource()
                        .path("prices"))
                .isEqualTo(Json.object().put("cpu", "9.00").put("volume", "0.045"));
        assertThat(get("/v1/billing/estimate?cpu_millis=-500").path("amount").asText())
                .isEqualTo("-4.00");
        assertThat(get(PRICES).findValuesAsText("from")).containsExactly("2099-01", month.toString());
        assertThat(get("/v1/cluster/events?type=price_list.").toString()).contains("price_list.set");
    }

    @Test
    void aStatementCoversOnlyItsOrgOrProject() {
        reserveAddresses(shop, shop.another("blog"), shop.inAnotherOrg("other"));
        advanceToPercent(50);
        JsonNode unpriced = get(shop.org() + "/statement");
        assertThat(unpriced.findValues("quantity")).hasSize(2);
        assertThat(unpriced.findValues("amount")).isEmpty();

        setPrices("{'currency':'JPY','prices':{'ipv4':'300'}}");

        assertThat(List.of(project(shop), shop.org(), "/v1/billing"))
                .map(base -> get(base + "/statement").path("total").asText())
                .containsExactly("150", "300", "450");
        assertThat(get(shop.org() + "/statement").path("forecast").asText()).isEqualTo("600");
        assertThat(new String(
                        server.operator().get(project(shop) + "/statement/csv").body(), StandardCharsets.UTF_8))
                .hasLineCount(2)
                .contains(",shop/prod,ipv4,0.49")
                .endsWith(",address-months,300,150,JPY\r\n");
        assertThat(List.of("2099-01", "june"))
                .allSatisfy(bad -> assertThat(get(shop.org() + "/statement?month=" + bad)
                                .path("code")
                                .asText())
                        .isEqualTo("invalid_argument"));
    }

    @Test
    void aBudgetIsAProblemFromEightyPercentUntilTheNextMonth() {
        assertThat(setBudget(shop.org(), "5").code()).isEqualTo("invalid_state");
        reserveAddresses(shop, shop.another("blog"));
        setPrices("{'currency':'EUR','prices':{'ipv4':'10'}}");
        assertThat(setBudget(shop.org(), "0.00").code()).isEqualTo("invalid_argument");
        setBudget(project(shop), "5");
        assertThat(setBudget(project(shop), "5.0").receiptStatus()).isEqualTo("unchanged");

        advanceToPercent(39);
        assertThat(budgetProblems()).isEmpty();
        advanceToPercent(41);
        assertThat(budgetProblems()).containsExactly("budget_nearly_spent");
        advanceToPercent(51);
        assertThat(budgetProblems()).containsExactly("budget_spent");
        assertThat(get(shop.org() + "/budgets").findValuesAsText("spent")).containsExactly("5.10");
        advanceToPercent(101);
        assertThat(budgetProblems()).isEmpty();

        setPrices("{'currency':'USD','prices':{'ipv4':'10'}}");
        assertThat(budgetProblems()).containsExactly("budget_currency_changed");
        server.operator().delete(project(shop) + "/budget");
        assertThat(budgetProblems()).isEmpty();
    }

    @Test
    void aBudgetEndsWithItsProject() {
        setPrices("{'currency':'EUR','prices':{}}");
        String project = shop.org() + "/projects/"
                + server.operator()
                        .post(shop.org() + "/projects", Json.object().put("name", "empty"))
                        .id();
        setBudget(project, "5");
        setBudget(shop.org(), "7");

        server.operator().delete(project);

        assertThat(get(shop.org() + "/budgets").findValuesAsText("amount")).containsExactly("7.00");
    }

    @Test
    void aPlanReportsTheChangeOfReservations() {
        shop.deployed("one", Shop.MANIFEST + "[processes.web.scaling]\nmin = 3\nmax = 3\n");
        String smaller = shop.released(
                "two", Shop.MANIFEST.replace("256Mi", "512Mi") + "[processes.web.scaling]\nmin = 1\nmax = 1\n");

        JsonNode plan = server.operator()
                .post(shop.env() + "/plan", Json.object().put("release_id", smaller))
                .json();

        assertThat(plan.at("/reservation_change/memory_bytes").asLong()).isEqualTo(-256L << 20);
    }
}
