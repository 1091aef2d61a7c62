package dev.vt.control.billing.statement;

import dev.vt.control.billing.metering.Meter;
import dev.vt.control.billing.metering.MonthlyUsage;
import dev.vt.control.billing.metering.MonthlyUsage.Item;
import dev.vt.control.billing.metering.MonthlyUsage.Named;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.PriceList;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The response of the statement endpoints. */
@Doc(
        "Quantities and amounts are decimal strings. The currency, prices and amounts are absent if the month has no prices.")
record Statement(
        String month,
        Instant periodStart,

        @Doc("The end of the month, or the present if that is earlier.")
        Instant periodEnd,

        @Doc("A closed statement never changes.") boolean closed,
        @Nullable String currency,
        @Nullable String total,

        @Doc("The total at the end of the month if nothing changes.") @Nullable
        String forecast,

        @Doc("One for each project, and one for each org's resources outside projects.")
        List<Subtotal> subtotals,

        List<Line> lines) {

    private static final int QUANTITY_DECIMALS = 9;

    @Ref("StatementSubtotal")
    record Subtotal(Named org, @Nullable Named project, String amount) {}

    @Ref("StatementLine")
    record Line(
            Named org,
            @Nullable Named project,

            @Doc("An environment, a site, or a volume outside environments.")
            Named resource,

            Meter meter,
            String quantity,
            @Doc("Such as GiB-months.") String unit,
            @Nullable String unitPrice,
            @Nullable String amount) {

        static Line of(Item item, @Nullable PriceList prices) {
            return new Line(
                    item.org(),
                    item.project(),
                    item.resource(),
                    item.meter(),
                    item.quantity().times(BigDecimal.ONE, QUANTITY_DECIMALS).toPlainString(),
                    item.meter().unit + "-months",
                    prices == null ? null : prices.price(item.meter()).toPlainString(),
                    prices == null
                            ? null
                            : prices.cost(item.meter(), item.quantity()).toPlainString());
        }
    }

    static Statement of(MonthlyUsage usage, @Nullable PriceList prices) {
        List<Item> items = usage.items();
        return new Statement(
                usage.month().toString(),
                Months.start(usage.month()),
                usage.until(),
                usage.closed(),
                prices == null ? null : prices.currency(),
                prices == null ? null : prices.total(items, Item::quantity).toPlainString(),
                prices == null ? null : prices.total(items, Item::forecast).toPlainString(),
                prices == null ? List.of() : subtotals(items, prices),
                items.stream().map(item -> Line.of(item, prices)).toList());
    }

    private static List<Subtotal> subtotals(List<Item> items, PriceList prices) {
        Map<Named, List<Item>> groups = items.stream()
                .collect(Collectors.groupingBy(
                        item -> Objects.requireNonNullElse(item.project(), item.org()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream()
                .map(group -> new Subtotal(
                        group.getFirst().org(),
                        group.getFirst().project(),
                        prices.total(group, Item::quantity).toPlainString()))
                .toList();
    }
}
