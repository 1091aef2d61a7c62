package dev.vt.manifest.dotenv;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The variables of a {@code .env} file.
 *
 * @param warnings lines that other dotenv readers would read differently
 */
public record Dotenv(SortedMap<String, String> values, List<Warning> warnings) {
    public Dotenv {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        warnings = List.copyOf(warnings);
    }

    /** A warning about one line, numbered from 1. */
    public record Warning(int line, String message) {}

    /** @throws DotenvException at the first line that is invalid or ambiguous */
    public static Dotenv parse(byte[] file) {
        return new DotenvParser(DotenvText.decode(file), Map.of(), null).parse();
    }

    /** Replaces the variables in a value. */
    @FunctionalInterface
    public interface Expansion {
        String apply(String value, Map<String, String> variables, Runnable onUnset);
    }

    /**
     * Reads a file that is known to be for Docker Compose, so that nothing is ambiguous and the last of two assignments applies.
     *
     * @param outer the variables that a reference finds before those of earlier lines
     */
    public static Dotenv parseAsCompose(byte[] file, Map<String, String> outer, Expansion expansion) {
        return new DotenvParser(DotenvText.decode(file), outer, expansion).parse();
    }

    @Override
    public String toString() {
        return "Dotenv" + values.keySet();
    }
}
