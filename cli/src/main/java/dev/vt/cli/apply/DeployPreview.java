package dev.vt.cli.apply;

import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.billing.ReservationChange;
import java.util.List;

/** The server's plan of one deploy. */
record DeployPreview(
        String planHash, List<Change> changes, List<String> warnings, ReservationChange reservationChange) {
    List<Change> differences() {
        return changes.stream().filter(change -> !change.op().equals("same")).toList();
    }
}
