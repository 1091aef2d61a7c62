package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells which keys an operator set. Revisions below feature level 5 do not store that, so it follows from their history. Pure. */
final class SetKeys {
    /** The keys that feature level 4 added, with the defaults of that release. */
    static final Map<String, JsonNode> ADDED_AT_LEVEL_4 = Map.copyOf(ConfigSchema.flat(load("level-4-defaults.json")));

    private SetKeys() {}

    /** Returns the keys that are set in {@code to} but not in {@code from}. */
    static List<String> added(ConfigState from, ConfigState to) {
        return to.setKeys().stream()
                .filter(path -> !from.setKeys().contains(path))
                .toList();
    }

    /**
     * Returns the last revision with its set keys: those that any revision changed, except for what a rollback undid.
     *
     * @param history consecutive revisions, from the first
     */
    static ConfigState inferred(List<ConfigRevision> history) {
        ConfigState state = ConfigState.initial();
        Map<Long, List<String>> byRevision = new HashMap<>();
        for (ConfigRevision revision : history) {
            List<String> keys = revision.setKeys();
            if (keys == null) {
                keys = revision.toRevision() == null
                        ? afterEdit(state, revision)
                        : byRevision.getOrDefault(revision.toRevision(), List.of());
            }
            state = new ConfigState(revision.revision(), revision.document(), keys);
            byRevision.put(state.revision(), state.setKeys());
        }
        return state;
    }

    /** The first revision after an upgrade also lists the release's new keys as changed, even with their defaults. */
    private static List<String> afterEdit(ConfigState before, ConfigRevision revision) {
        Map<String, JsonNode> previous = ConfigSchema.flat(before.document());
        Map<String, JsonNode> values = ConfigSchema.flat(revision.document());
        Map<String, JsonNode> defaults = ConfigSchema.flat(ConfigState.initial().document());
        defaults.putAll(ADDED_AT_LEVEL_4);
        List<String> keys = new ArrayList<>(before.setKeys());
        revision.changedKeys().stream()
                .filter(path -> previous.containsKey(path) || !ConfigDiff.same(values.get(path), defaults.get(path)))
                .forEach(keys::add);
        keys.retainAll(values.keySet());
        return keys;
    }

    private static JsonNode load(String name) {
        try (InputStream in = Objects.requireNonNull(SetKeys.class.getResourceAsStream(name), name)) {
            return Json.parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
