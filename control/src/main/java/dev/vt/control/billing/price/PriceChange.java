package dev.vt.control.billing.price;

import dev.vt.control.billing.metering.Meter;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.JsonColumns;
import java.time.YearMonth;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request to change prices. */
record PriceChange(
        @Doc("The first month, as YYYY-MM. Defaults to the current one, which is then repriced from its start.")
        @Nullable
        String from,

        @Doc("An ISO 4217 code. Required for the first list.") @Nullable
        String currency,

        @Doc("Decimal strings. Other meters keep the price that they have in that month.")
        Map<Meter, String> prices)
        implements RequestReader.Rules {

    @Override
    public void check(Checks checks) {
        Months.check(checks, "/from", from);
        checks.that(
                currency == null || Money.decimals(currency).isPresent(),
                "/currency",
                "must be an ISO 4217 code, such as EUR or USD");
        if (prices != null) {
            for (Meter meter : Meter.values()) {
                Money.checkAmount(checks, "/prices/" + JsonColumns.text(meter), prices.get(meter));
            }
        }
    }

    YearMonth firstMonth(YearMonth current) {
        YearMonth month = from == null ? current : YearMonth.parse(from);
        new Checks()
                .that(
                        !month.isBefore(current),
                        "/from",
                        "must be " + current + " or later, because past statements are final")
                .done();
        return month;
    }

    /** @param base the list that applies to the month so far */
    PriceList applyTo(@Nullable PriceList base, YearMonth month) {
        Map<Meter, String> merged = new EnumMap<>(Meter.class);
        String code = currency;
        Checks checks = new Checks();
        if (base != null) {
            merged.putAll(base.prices());
            code = Objects.requireNonNullElse(currency, base.currency());
            for (Meter meter : merged.keySet()) {
                checks.that(
                        code.equals(base.currency()) || prices.containsKey(meter),
                        "/prices/" + JsonColumns.text(meter),
                        "is required, because the currency changes");
            }
        }
        checks.that(code != null, "/currency", "is required for the first price list, for example --currency EUR")
                .done();
        int decimals = Money.decimals(Objects.requireNonNull(code)).orElseThrow();
        prices.forEach((meter, price) -> merged.put(meter, Money.normalize(price, decimals)));
        return new PriceList(month.toString(), code, decimals, merged);
    }
}
