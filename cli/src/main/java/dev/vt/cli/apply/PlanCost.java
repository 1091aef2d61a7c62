package dev.vt.cli.apply;

import dev.vt.cli.billing.MonthlyCost;
import dev.vt.cli.billing.ReservationChange;
import dev.vt.cli.core.Session;
import dev.vt.cli.output.Text;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Collects what the steps of a plan reserve, and reports the monthly difference. */
final class PlanCost {
    private final Set<String> excluded = new LinkedHashSet<>();

    private ReservationChange change = ReservationChange.NONE;
    private Optional<MonthlyCost> estimate = Optional.empty();

    void add(ReservationChange more) {
        change = change.plus(more);
    }

    /** Names a step whose reservations cannot be derived from the project file. */
    void exclude(String step) {
        excluded.add(step);
    }

    /** Fetches the price. Call it after all steps were added. */
    void estimate(Session session) {
        estimate = MonthlyCost.of(session, change);
    }

    Optional<String> line() {
        return estimate.map(cost ->
                cost.line() + (excluded.isEmpty() ? "" : Text.safe(", excluding " + String.join(", ", excluded))));
    }

    Optional<Map<String, Object>> json() {
        return estimate.map(cost -> {
            Map<String, Object> json = new TreeMap<>(cost.json());
            json.put("excluded", List.copyOf(excluded));
            return json;
        });
    }
}
