package dev.vt.control.sites.uptime;

/** The result of one check. */
sealed interface Probe {
    record Passed() implements Probe {}

    record Failed(String cause) implements Probe {}

    /** vt's own write pause answered. */
    record Paused() implements Probe {}

    /** The check shows neither that the site works nor that it does not. */
    record Inconclusive(String reason) implements Probe {}
}
