package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of the configuration. Each contains the complete document. */
sealed interface ConfigEvent {
    long revision();

    ObjectNode document();

    List<String> changedKeys();

    @Nullable
    String comment();

    /** Returns the revision that a rollback restored, or null. */
    default @Nullable Long toRevision() {
        return null;
    }

    record Set(
            long revision,
            ObjectNode document,
            List<String> changedKeys,
            @Nullable String comment) implements ConfigEvent {
        public Set {
            changedKeys = List.copyOf(changedKeys);
        }
    }

    record RolledBack(
            long revision,
            ObjectNode document,
            List<String> changedKeys,
            @Nullable String comment,
            @Nullable Long toRevision)
            implements ConfigEvent {
        public RolledBack {
            changedKeys = List.copyOf(changedKeys);
        }
    }
}
