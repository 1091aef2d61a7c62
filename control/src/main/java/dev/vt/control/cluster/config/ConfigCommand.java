package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands on the configuration. */
sealed interface ConfigCommand {
    /**
     * Replaces the document. Clients send back the whole document that they read, so a key becomes set only if its
     * value changes or {@code setKeys} names it.
     *
     * @param document omitted keys return to their default
     */
    record Set(
            ObjectNode document,
            List<String> setKeys,
            @Nullable String comment) implements ConfigCommand {
        public Set {
            setKeys = List.copyOf(setKeys);
        }
    }

    /**
     * Restores the keys that were set in an earlier revision.
     *
     * @param target the earlier revision; 0 is the defaults
     */
    record RollBack(ConfigState target, @Nullable String comment) implements ConfigCommand {}

    /** Gives the keys that are not set this version's defaults. */
    record FollowDefaults() implements ConfigCommand {}
}
