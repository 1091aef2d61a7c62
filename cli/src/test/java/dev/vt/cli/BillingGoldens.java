package dev.vt.cli;

/** Statements, prices and budgets. */
final class BillingGoldens extends GoldenCases {
    private static final String STATEMENT = """
            {"month":"2030-01","period_start":"2030-01-01T00:00:00Z","period_end":"2030-01-16T12:00:00Z","closed":false,"currency":"EUR",
             "total":"7.00","forecast":"14.00","subtotals":[{%1$s,%2$s,"amount":"2.00"},{%1$s,"amount":"5.00"}],"lines":[
             {%1$s,%2$s,"resource":{"id":"env_1","name":"shop/prod"},"meter":"memory","quantity":"0.500000000","unit":"GiB-months",
              "unit_price":"4.00","amount":"2.00"},
             {%1$s,"resource":{"id":"site_1","name":"blog"},"meter":"site","quantity":"0.500000000","unit":"site-months",
              "unit_price":"10.00","amount":"5.00"}]}""".formatted(
                    "\"org\":{\"id\":\"org_1\",\"name\":\"acme\"}", "\"project\":{\"id\":\"prj_1\",\"name\":\"web\"}");
    private static final String PRICES = """
            {"from":"2030-01","currency":"EUR","decimals":2,"prices":{"memory":"4.00","site":"10.00"}}""";
    private static final String BUDGET = """
            {"org_id":"org_1","name":"acme","amount":"8.00","currency":"EUR","state":"nearly_spent","spent":"7.00","forecast":"14.00"}""";

    @Override
    void define() {
        both("billing-statement", "billing statement", api -> api.on("GET " + O + "/statement", STATEMENT));
        text(
                "billing-statement-cluster",
                "billing statement --cluster --month 2030-01",
                api -> api.on("GET /v1/billing/statement", STATEMENT));
        text("billing-statement-of-app", "billing statement --app shop");
        both(
                "billing-prices-list",
                "billing prices list",
                api -> api.on("GET /v1/billing/prices", "{\"items\":[" + PRICES + "]}"));
        text(
                "billing-prices-set",
                "billing prices set memory=4 site=10 --currency eur",
                api -> changed(api, "POST /v1/billing/prices", "prices.set", PRICES));
        text("billing-prices-set-unknown-meter", "billing prices set ram=4");
        both(
                "billing-budgets-list",
                "billing budgets list",
                api -> api.on("GET " + O + "/budgets", "{\"items\":[" + BUDGET + "]}"));
        text(
                "billing-budgets-set",
                "billing budgets set 8",
                api -> changed(api, "PUT " + O + "/budget", "budgets.set", BUDGET.replaceFirst(",\"state.*", "}")));
        text(
                "billing-budgets-unset",
                "billing budgets unset",
                api -> changed(api, "DELETE " + O + "/budget", "budgets.unset", "null"));
    }
}
