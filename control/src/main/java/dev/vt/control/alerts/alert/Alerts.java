package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads alerts, and deletes expired ones. Thread-safe. */
public final class Alerts extends ResourceQueries<Alert> {
    public Alerts(StateReader state) {
        super(state, Alert.TYPE);
    }

    public Optional<Alert> find(String id) {
        return select("id = ?", id).stream().findFirst();
    }

    List<Alert> open() {
        return select("state = 'open'");
    }

    public List<Alert> resolvedBefore(Instant time, int limit) {
        return select("id IN (SELECT id FROM alerts WHERE resolved_at < ? ORDER BY id LIMIT ?)", time, limit);
    }

    public void delete(Draft draft, Alert alert) {
        draft.expect(alert.key(), alert.row().resourceVersion())
                .append(AlertEvent.CODEC.encode(alert.key(), alert.owner(), new AlertEvent.Deleted()));
    }
}
