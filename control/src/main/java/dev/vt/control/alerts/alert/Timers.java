package dev.vt.control.alerts.alert;

import dev.vt.control.alerts.alert.AlertPlanner.Action;
import dev.vt.control.alerts.alert.AlertPlanner.Timer;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the planner's timers, and stores those that a new leader continues. Runs on the thread of the alert monitor.
 *
 * <p>The timers that end a problem are not stored. A new leader needs their whole delay to learn which problems remain,
 * and would otherwise resolve an alert only to open it again.
 */
final class Timers extends ResourceQueries<StoredTimer> {
    /** The feature level that introduced stored timers. */
    static final int FEATURE_LEVEL = 6;

    /** Keeps the problems that only one scan finds out of the log. */
    private static final Duration STORE_AFTER = Duration.ofSeconds(5);

    private final Map<Timer, Instant> running = new HashMap<>();

    /** The timers of earlier leaders whose problems this one has not found yet. */
    private final Map<Timer, Instant> inherited = new HashMap<>();

    private Instant inheritedUntil = Instant.EPOCH;

    Timers(StateReader state) {
        super(state, StoredTimer.TYPE);
    }

    /** Replaces the timers in memory with the stored ones, at the start of a term. */
    void takeOver(Instant now) {
        running.clear();
        inherited.clear();
        for (StoredTimer stored : select("true")) {
            // The previous leader's clock may have been ahead.
            Instant since = stored.created().since();
            inherited.put(stored.timer(), since.isAfter(now) ? now : since);
        }
        inheritedUntil = now.plus(AlertPlanner.RESOLVE_AFTER);
    }

    Map<Timer, Instant> all() {
        Map<Timer, Instant> all = new HashMap<>(inherited);
        all.putAll(running);
        return all;
    }

    void update(Map<Timer, Instant> planned, Instant now) {
        running.clear();
        running.putAll(planned);
        inherited.keySet().removeIf(timer -> planned.containsKey(timer) || !now.isBefore(inheritedUntil));
    }

    void finish(Action action) {
        running.remove(Timer.of(action));
    }

    /** Appends the differences between memory and the view, as far as they fit into a batch. */
    void store(Draft draft, Instant now) {
        Map<Timer, Instant> missing = all();
        List<NewEvent> events = new ArrayList<>();
        for (StoredTimer stored : select("true")) {
            if (!missing.remove(stored.timer(), stored.created().since())) {
                events.add(TimerEvent.CODEC.encode(stored.key(), Owner.NONE, new TimerEvent.Deleted()));
            }
        }
        missing.forEach((timer, since) -> {
            boolean worsens = timer.action() == Action.Worsen.class;
            if ((worsens || timer.action() == Action.Open.class) && !now.isBefore(since.plus(STORE_AFTER))) {
                events.add(TimerEvent.CODEC.encode(
                        StoredTimer.TYPE.key(draft.newId(StoredTimer.TYPE.idPrefix())),
                        Owner.NONE,
                        new TimerEvent.Created(
                                timer.group().audience().orgId(), timer.group().cause(), worsens, since)));
            }
        });
        events.stream().limit(Batch.MAX_EVENTS).forEach(draft::append);
    }
}
