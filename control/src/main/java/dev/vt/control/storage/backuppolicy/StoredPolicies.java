package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * Stores the policy settings for which a subject has no field of its own. A subject has at most one such record, whose
 * id is derived from the subject's. Thread-safe.
 */
public final class StoredPolicies {
    sealed interface Event {
        EventCodec<Event> CODEC = EventCodec.of(Event.class, "backup_policy");

        @EventType("backup_policy.created")
        record Created(@Text(max = 64) String subjectId, PolicySettings settings) implements Event {}

        @EventType("backup_policy.updated")
        record Updated(PolicySettings settings) implements Event {}
    }

    private static final AggregateTable TABLE = AggregateTable.of(
                    "backup_policies", "subject_id text COLLATE \"C\" NOT NULL", "settings text NOT NULL")
            .indexedBy("subject_id");

    /** Maintains the core view {@code backup_policies}. */
    static final class PolicyProjection extends TableProjection {
        PolicyProjection() {
            super(TABLE, "backup_policy");
        }

        @Override
        public void apply(StoredEvent event, Handle tx) {
            switch (Event.CODEC.parse(event)) {
                case Event.Created(var subjectId, var settings) ->
                    TABLE.insert(tx, event, Map.of("subject_id", subjectId, "settings", json(settings)));
                case Event.Updated(var settings) -> TABLE.update(tx, event, Map.of("settings", json(settings)));
            }
        }

        private static String json(PolicySettings settings) {
            return RecordJson.write(settings).toString();
        }
    }

    private record Row(String subjectId, int version, PolicySettings settings) {}

    private final StateReader state;

    public StoredPolicies(StateReader state) {
        this.state = state;
    }

    public PolicySettings of(String subjectId) {
        return find(subjectId).map(Row::settings).orElse(PolicySettings.NONE);
    }

    /** Reads the settings of all subjects once, and returns a function from a subject's id to its settings. */
    public Function<String, PolicySettings> all() {
        Map<String, PolicySettings> all =
                select("TRUE").stream().collect(Collectors.toMap(Row::subjectId, Row::settings));
        return subjectId -> all.getOrDefault(subjectId, PolicySettings.NONE);
    }

    /** Returns the ids of the subjects for which a count of backups is stored. */
    public Set<String> withKeepLast() {
        return select("TRUE").stream()
                .filter(row -> row.settings().keepLast() != null)
                .map(Row::subjectId)
                .collect(Collectors.toSet());
    }

    /** Adds nothing to the draft if the subject already has these settings. */
    public void set(Draft draft, String subjectId, Owner owner, PolicySettings wanted) {
        Optional<Row> stored = find(subjectId);
        if (stored.map(Row::settings).orElse(PolicySettings.NONE).equals(wanted)) {
            return;
        }
        AggregateKey key = new AggregateKey("backup_policy", "bpol" + subjectId.substring(subjectId.indexOf('_')));
        Event event = stored.isPresent() ? new Event.Updated(wanted) : new Event.Created(subjectId, wanted);
        draft.expect(key, stored.map(Row::version).orElse(0)).append(Event.CODEC.encode(key, owner, event));
    }

    private Optional<Row> find(String subjectId) {
        return select("subject_id = ?", subjectId).stream().findFirst();
    }

    private List<Row> select(String condition, Object... arguments) {
        return state.read(handle -> handle.select("SELECT * FROM backup_policies WHERE " + condition, arguments)
                .map((row, context) -> new Row(
                        row.getString("subject_id"),
                        row.getInt("resource_version"),
                        JsonColumns.read(row, "settings", PolicySettings.class)))
                .list());
    }
}
