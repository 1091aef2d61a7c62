package dev.vt.control.billing.price;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.StateReader;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/** Reads the price lists. Thread-safe. */
public final class PriceLists {
    private final StateReader state;

    public PriceLists(StateReader state) {
        this.state = state;
    }

    /** Returns the list that applies to a month. */
    public Optional<PriceList> of(YearMonth month) {
        return all().stream()
                .filter(list -> !YearMonth.parse(list.from()).isAfter(month))
                .findFirst();
    }

    /** Returns all lists, the latest first. */
    List<PriceList> all() {
        return state.read(handle -> handle.select("SELECT list FROM price_lists ORDER BY first_month DESC")
                .map((row, context) -> JsonColumns.read(row, "list", PriceList.class))
                .list());
    }

    int version() {
        return state.read(handle -> handle.select("SELECT coalesce(max(version), 0) FROM price_lists")
                .mapTo(Integer.class)
                .one());
    }
}
