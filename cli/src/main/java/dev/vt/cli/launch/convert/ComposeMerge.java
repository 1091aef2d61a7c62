package dev.vt.cli.launch.convert;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges two Compose documents or services, as Compose does for an override file and for {@code extends}. Pure. */
final class ComposeMerge {
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "test");

    private static final Set<String> MAPPINGS = Set.of("environment", "depends_on", "networks");

    private ComposeMerge() {}

    static Map<String, @Nullable Object> merge(Map<?, ?> base, Map<?, ?> override) {
        Map<String, @Nullable Object> merged = new LinkedHashMap<>();
        base.forEach((key, value) -> merged.put(String.valueOf(key), value));
        override.forEach((name, value) -> {
            String key = String.valueOf(name);
            if (!(value instanceof ComposeYaml.Replacement replacement)) {
                merged.put(key, merge(key, merged.get(key), value));
            } else if (replacement.value() == null) {
                merged.remove(key);
            } else {
                merged.put(key, merge(key, null, replacement.value()));
            }
        });
        return merged;
    }

    private static @Nullable Object merge(String key, @Nullable Object base, @Nullable Object override) {
        Object value = longForm(key, override);
        if (value instanceof Map<?, ?> map) {
            return merge(base instanceof Map<?, ?> earlier ? earlier : Map.of(), map);
        }
        if (value instanceof List<?> list && base instanceof List<?> earlier && !REPLACED.contains(key)) {
            Map<String, Object> items = new LinkedHashMap<>();
            Stream.concat(earlier.stream(), list.stream())
                    .forEach(item -> items.put(key.equals("volumes") ? target(item) : String.valueOf(item), item));
            return new ArrayList<>(items.values());
        }
        return value == null && base instanceof Map<?, ?> ? base : value;
    }

    /** Converts the keys that have a short and a long form, so that files with different forms can be merged. */
    private static @Nullable Object longForm(String key, @Nullable Object value) {
        if (key.equals("build") && value instanceof String context) {
            return Map.of("context", context);
        }
        if (key.equals("env_file") && value instanceof String file) {
            return List.of(file);
        }
        if (!(value instanceof List<?> list) || !MAPPINGS.contains(key)) {
            return value;
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (Object entry : list) {
            String[] parts = String.valueOf(entry).split("=", 2);
            map.put(parts[0], parts.length == 2 ? parts[1] : null);
        }
        return map;
    }

    private static String target(@Nullable Object volume) {
        return volume instanceof Map<?, ?> map
                ? String.valueOf(map.get("target"))
                : String.valueOf(volume).replaceAll("\\$\\{[^}]*}", "").replaceFirst("^[^:]*:([^:]*).*", "$1");
    }
}
