package dev.vt.cli.output;

import java.util.List;
import java.util.Locale;

/** The result of waiting for an operation. */
public enum Outcome {
    SUCCEEDED("OK", 0),
    FAILED("FAILED", 9),
    /** Failed, and the automatic rollback succeeded. */
    ROLLED_BACK("ROLLED BACK", 9),
    SUPERSEDED("SUPERSEDED", 9),
    TIMEOUT("TIMEOUT", 8),
    INTERRUPTED("INTERRUPTED", 130);

    private final String headline;
    private final int exitCode;

    Outcome(String headline, int exitCode) {
        this.headline = headline;
        this.exitCode = exitCode;
    }

    /** The first word of a receipt. */
    String headline() {
        return headline;
    }

    public int exitCode() {
        return exitCode;
    }

    /** The JSON field {@code result}. */
    public String result() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The JSON field {@code outcome}. It has one value per exit code, because scripts test it for {@code failed}. */
    public String category() {
        return exitCode == FAILED.exitCode ? FAILED.result() : result();
    }

    /** For text: {@code failed: first reason; second reason}. */
    public String describe(List<String> reasons) {
        String words = result().replace('_', ' ');
        String why = String.join("; ", reasons);
        if (why.isEmpty()) {
            return words;
        }
        return why.startsWith(words + " ") ? why : words + ": " + why;
    }
}
