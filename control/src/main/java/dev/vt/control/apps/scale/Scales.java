package dev.vt.control.apps.scale;

import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.NewEvent;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The facade for scales. Thread-safe. */
public final class Scales {
    private final StateReader state;

    public Scales(StateReader state) {
        this.state = state;
    }

    /** The stored scales of an environment by process type; a process type without one has {@code scaling.min}. */
    public SortedMap<String, Integer> of(String envId) {
        SortedMap<String, Integer> out = new TreeMap<>();
        state.read(handle -> {
            handle.createQuery("SELECT process_type, desired FROM env_scale WHERE env_id = :env")
                    .bind("env", envId)
                    .map((row, context) -> out.put(row.getString("process_type"), row.getInt("desired")))
                    .list();
            return out;
        });
        return out;
    }

    /** Returns the latest automatic changes of a process, newest first. */
    List<AutoscaleStatus.Change> changes(String envId, String processType) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM autoscale_changes WHERE env_id = :env AND process_type = :process ORDER BY last_event_id DESC")
                .bind("env", envId)
                .bind("process", processType)
                .map((row, context) -> new AutoscaleStatus.Change(
                        AggregateRow.instant(row, "changed_at"),
                        row.getInt("previous"),
                        row.getInt("desired"),
                        row.getString("reason")))
                .list());
    }

    /** Returns the event that replaces the instances of these process types. */
    public NewEvent restarted(Env env, List<String> processTypes, String restartId) {
        return ScaleEvent.CODEC.encode(
                env.key(), env.owner(), new ScaleEvent.RestartRequested(processTypes, restartId));
    }

    /** Returns the event that a deploy appends when its manifest no longer allows some stored scales. */
    public NewEvent clamped(Env env, SortedMap<String, Integer> allowed) {
        ScaleEvent event = ScaleEvent.ScaleSet.of(allowed, "manifest");
        return ScaleEvent.CODEC.encode(env.key(), env.owner(), event);
    }
}
