package dev.vt.control.framework.resource;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Projects the events of one resource type into its view. A subclass maps each event to columns. */
public abstract class ResourceProjection<E> implements Projection {
    private final AggregateTable table;
    private final String eventPrefix;
    private final EventCodec<E> codec;
    private final int codeVersion;

    /** @param codeVersion increase it whenever the table or the mapping changes, so that servers rebuild the view */
    protected ResourceProjection(ResourceType<?> type, EventCodec<E> codec, int codeVersion) {
        this.table = type.table();
        this.eventPrefix = type.name() + ".";
        this.codec = codec;
        this.codeVersion = codeVersion;
    }

    /** Writes an event to its row. Must be deterministic: no clock, no random numbers, and no reads outside the transaction. */
    protected abstract void project(E event, Row row);

    @Override
    public final String name() {
        return table.name();
    }

    @Override
    public final int codeVersion() {
        return codeVersion;
    }

    @Override
    public List<String> ddl() {
        return table.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(table.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith(eventPrefix);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        Row row = new Row(table, event, tx);
        if (codec.knows(event.type())) {
            project(codec.parse(event), row);
        } else {
            // Another package appended this event to the aggregate. Only the version advances.
            row.update();
        }
    }

    /** The row of the event's aggregate. Set columns, then insert or update; the common columns are maintained automatically. */
    public static final class Row {
        private final AggregateTable table;
        private final StoredEvent event;
        private final Handle tx;
        private final Map<String, @Nullable Object> columns = new TreeMap<>();

        private Row(AggregateTable table, StoredEvent event, Handle tx) {
            this.table = table;
            this.event = event;
            this.tx = tx;
        }

        public Row set(String column, @Nullable Object value) {
            columns.put(column, value);
            return this;
        }

        /** Leaves the column unchanged if the value is null. */
        public Row setIfPresent(String column, @Nullable Object value) {
            return value == null ? this : set(column, value);
        }

        public void insert() {
            table.insert(tx, event, columns);
        }

        public void update() {
            table.update(tx, event, columns);
        }

        public void delete() {
            table.delete(tx, event);
        }

        public StoredEvent event() {
            return event;
        }

        public Handle tx() {
            return tx;
        }
    }
}
