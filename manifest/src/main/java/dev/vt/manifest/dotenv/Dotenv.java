package dev.vt.manifest.dotenv;

import java.util.Collections;
import java.util.List;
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
        return new DotenvParser(DotenvText.decode(file)).parse();
    }

    @Override
    public String toString() {
        return "Dotenv" + values.keySet();
    }
}
