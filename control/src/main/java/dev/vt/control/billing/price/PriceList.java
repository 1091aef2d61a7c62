package dev.vt.control.billing.price;

import dev.vt.control.billing.metering.Meter;
import dev.vt.control.billing.metering.MonthlyUsage;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.metering.Quantity;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The prices from one month on. */
@Ref("PriceList")
public record PriceList(
        @Doc("The first month, in UTC.") @Text(pattern = Months.PATTERN)
        String from,

        @Doc("An ISO 4217 code.") String currency,
        @Doc("The decimals to which amounts are rounded.") int decimals,

        @Doc("The price of one unit for one month. A meter without a price is free.")
        Map<Meter, @Text(pattern = Money.PATTERN) String> prices) {

    public PriceList {
        prices = Map.copyOf(prices);
    }

    public BigDecimal zero() {
        return BigDecimal.valueOf(0, decimals);
    }

    public BigDecimal price(Meter meter) {
        String price = prices.get(meter);
        return price == null ? zero() : new BigDecimal(price);
    }

    public BigDecimal cost(Meter meter, Quantity quantity) {
        return quantity.times(price(meter), decimals);
    }

    /** Returns the sum of the rounded costs, so that the lines of a statement add up to its total. */
    public BigDecimal total(List<MonthlyUsage.Item> items, Function<MonthlyUsage.Item, Quantity> quantity) {
        return items.stream()
                .map(item -> cost(item.meter(), quantity.apply(item)))
                .reduce(zero(), BigDecimal::add);
    }
}
