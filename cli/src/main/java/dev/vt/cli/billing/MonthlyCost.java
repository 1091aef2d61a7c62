package dev.vt.cli.billing;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.util.Map;
import java.util.Optional;

/** The difference that a plan makes to the charges of a whole month. */
public record MonthlyCost(String amount, String currency) {
    private record Plan(ReservationChange reservationChange) {}

    /** Prices the server's plan of a deploy. */
    public static Optional<MonthlyCost> of(Session session, Doc plan) {
        return of(session, plan.as(Plan.class).reservationChange());
    }

    /** Returns empty if no reservation changes, the cluster has no prices, or the server is too old to have any. */
    public static Optional<MonthlyCost> of(Session session, ReservationChange change) {
        if (change.equals(ReservationChange.NONE)) {
            return Optional.empty();
        }
        String path = "/v1/billing/estimate?cpu_millis=%s&memory_bytes=%s&volume_bytes=%s&ipv4_addresses=%s"
                .formatted(change.cpuMillis(), change.memoryBytes(), change.volumeBytes(), change.ipv4Addresses());
        try {
            MonthlyCost cost =
                    session.api().get(path, "estimating the monthly cost").as(MonthlyCost.class);
            return cost.currency.isEmpty() ? Optional.empty() : Optional.of(cost);
        } catch (CliException e) {
            if (e.error().category().equals("not_found")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public String line() {
        return Text.safe("Monthly cost: " + (amount.startsWith("-") ? "" : "+") + amount + " " + currency);
    }

    public Map<String, Object> json() {
        return Map.of("amount", amount, "currency", currency);
    }
}
