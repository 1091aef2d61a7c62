package dev.vt.cli.launch.convert;

import dev.vt.manifest.secrets.SecretBundle;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The secrets of the new environment. Its processes share one set, so a name with two values gets the second process as a prefix. */
final class SecretPool {
    /** Empty for a value that the user must set. */
    private final Map<String, Optional<byte[]>> values = new LinkedHashMap<>();

    private final Set<String> reserved = new HashSet<>();
    private final Set<String> derived = new HashSet<>();

    /** Records a value that is built from a credential, and each word into which a command may split it. */
    void markDerived(String value) {
        derived.addAll(List.of(value.split("[\\s'\"]+", -1)));
        derived.remove("");
    }

    /** A short value occurs in other text by chance, so it counts only as a whole word. */
    boolean hasDerived(String text) {
        List<String> words = List.of(text.split("[\\s'\"=]+", -1));
        return derived.stream().anyMatch(value -> value.length() < 4 ? words.contains(value) : text.contains(value));
    }

    /** Reserves the key of a secret that the server sets. */
    void reserve(String key) {
        reserved.add(key);
    }

    /**
     * Delivers a secret to a process under a name, and returns its key in the environment. Empty if the name is not valid.
     *
     * @param value null if it is not known
     */
    Optional<String> deliver(ProcessDraft process, String name, byte @Nullable [] value) {
        String key = name;
        while (reserved.contains(key)
                || (values.containsKey(key) && !Arrays.equals(values.get(key).orElse(null), value))) {
            key = process.name.toUpperCase(Locale.ROOT).replace('-', '_') + "_" + key;
        }
        if (!SecretBundle.KEY.matcher(name).matches()
                || !SecretBundle.KEY.matcher(key).matches()) {
            return Optional.empty();
        }
        values.put(key, Optional.ofNullable(value));
        if (process.secrets != null) {
            process.secrets.put(name, key);
        }
        return Optional.of(key);
    }

    /** Whether the process already has a variable of this name, or a secret with another value. */
    boolean conflicts(ProcessDraft process, String name, byte @Nullable [] value) {
        String key = process.secrets == null ? name : process.secrets.get(name);
        if (key == null) {
            return process.vars.get(name) != null;
        }
        return reserved.contains(key)
                || (values.containsKey(key) && !Arrays.equals(values.get(key).orElse(null), value));
    }

    /** Records a secret that the user must set, for all processes. */
    void require(String name) {
        if (SecretBundle.KEY.matcher(name).matches()) {
            values.putIfAbsent(name, Optional.empty());
        }
    }

    Map<String, byte[]> known() {
        Map<String, byte[]> known = new LinkedHashMap<>();
        values.forEach((key, value) -> value.ifPresent(bytes -> known.put(key, bytes)));
        return known;
    }

    List<String> unknown() {
        return values.entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the value of {@code secrets.only}; empty if the process receives all secrets under their own names. */
    Optional<List<String>> selection(ProcessDraft process) {
        if (process.secrets == null
                || (reserved.isEmpty()
                        && process.secrets.keySet().equals(values.keySet())
                        && process.secrets.entrySet().stream()
                                .allMatch(entry -> entry.getKey().equals(entry.getValue())))) {
            return Optional.empty();
        }
        return Optional.of(process.secrets.entrySet().stream()
                .map(entry -> entry.getKey().equals(entry.getValue())
                        ? entry.getKey()
                        : entry.getKey() + "=" + entry.getValue())
                .toList());
    }
}
