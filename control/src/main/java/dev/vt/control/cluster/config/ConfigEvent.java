package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of the configuration. Each contains the complete document, whose schema is hand-written. */
sealed interface ConfigEvent {
    EventCodec<ConfigEvent> CODEC = EventCodec.of(ConfigEvent.class, "config");

    /** The common prefix of the event types. */
    String PREFIX = "config.";

    /** The feature level from which revisions store their set keys. */
    int SET_KEYS_LEVEL = 5;

    /** Version 1 lacks only the set keys, which an upcast cannot know. */
    static EventSchemas.Builder registered(EventSchemas.Builder schemas) {
        CODEC.register(schemas);
        return schemas.upcast("config.set", 1, payload -> payload).upcast("config.rolled_back", 1, payload -> payload);
    }

    long revision();

    ObjectNode document();

    List<String> changedKeys();

    /** Returns the keys that an operator set; null in version 1 of an event, which does not store them. */
    @Nullable
    List<String> setKeys();

    @Nullable
    String comment();

    /** Without set keys, the event is written as version 1, which servers of earlier releases can read. */
    default NewEvent encode(AggregateKey key) {
        return setKeys() == null
                ? new NewEvent(key, CODEC.type(this), 1, Owner.NONE, CODEC.payload(this), null, null)
                : CODEC.encode(key, Owner.NONE, this);
    }

    @EventType(value = "config.set", version = 2, handWrittenSchema = true)
    record Set(
            long revision,
            ObjectNode document,
            List<String> changedKeys,
            @Nullable List<String> setKeys,
            @Nullable String comment)
            implements ConfigEvent {
        public Set {
            setKeys = setKeys == null ? null : List.copyOf(setKeys);
            changedKeys = List.copyOf(changedKeys);
        }
    }

    /** @param toRevision the revision whose content was restored */
    @EventType(value = "config.rolled_back", version = 2, handWrittenSchema = true)
    record RolledBack(
            long revision,
            ObjectNode document,
            List<String> changedKeys,
            @Nullable List<String> setKeys,
            @Nullable String comment,
            long toRevision)
            implements ConfigEvent {
        public RolledBack {
            setKeys = setKeys == null ? null : List.copyOf(setKeys);
            changedKeys = List.copyOf(changedKeys);
        }
    }

    /** A rollback to revision 0, the defaults, which the schema of {@link RolledBack} does not allow. */
    @EventType(value = "config.reset", handWrittenSchema = true)
    record Reset(
            long revision,
            ObjectNode document,
            List<String> changedKeys,
            @Nullable String comment) implements ConfigEvent {
        public Reset {
            changedKeys = List.copyOf(changedKeys);
        }

        @Override
        public List<String> setKeys() {
            return List.of();
        }
    }
}
