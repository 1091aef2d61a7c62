package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.ConfigRules.Advice;
import dev.vt.control.cluster.config.ConfigSchema.Reading;
import java.util.List;

/** Moves the keys that are not set to this version's defaults. Pure. */
final class ConfigDefaults {
    private ConfigDefaults() {}

    /** Returns the revision with every default that does not conflict with a set key. */
    static ConfigState followed(ConfigState state) {
        List<ConfigKey> outdated = outdated(state);
        ConfigState all = withDefaults(state, outdated);
        if (isValid(all)) {
            return all;
        }
        // Each step leaves one key fewer. A default can make room for another, so the search starts again.
        return outdated.stream()
                .map(key -> withDefaults(state, List.of(key)))
                .filter(ConfigDefaults::isValid)
                .findFirst()
                .map(ConfigDefaults::followed)
                .orElse(state);
    }

    /** Warns of each key that is not set, but still has the default of an earlier release. */
    static List<Advice> pending(ConfigState state) {
        List<ConfigKey> conflicting = outdated(followed(state));
        return outdated(state).stream()
                .map(key -> new Advice(
                        "default_pending",
                        key.path(),
                        "its new default, " + key.defaultValue() + ", "
                                + (conflicting.contains(key)
                                        ? "conflicts with a key that is set; see: vt config show --set"
                                        : "applies once all servers run this version")))
                .toList();
    }

    private static List<ConfigKey> outdated(ConfigState state) {
        ObjectNode complete = ConfigSchema.complete(state.document());
        return ConfigSchema.keys().stream()
                .filter(key -> !state.setKeys().contains(key.path()))
                .filter(key -> !ConfigDiff.same(key.in(complete), key.defaultValue()))
                .toList();
    }

    private static ConfigState withDefaults(ConfigState state, List<ConfigKey> keys) {
        ObjectNode document = state.document().deepCopy();
        keys.forEach(key -> document.withObjectProperty(key.section()).set(key.name(), key.defaultValue()));
        return new ConfigState(state.revision(), document, state.setKeys());
    }

    private static boolean isValid(ConfigState state) {
        return ConfigSchema.read(state.document()) instanceof Reading.Valid;
    }
}
