package dev.vt.scheduler.deploy;

import java.util.Locale;

/** The status of a deploy. */
public enum DeployStatus {
    QUEUED,
    ROLLING,
    SUCCEEDED,
    FAILED,
    SUPERSEDED;

    public boolean terminal() {
        return switch (this) {
            case QUEUED, ROLLING -> false;
            case SUCCEEDED, FAILED, SUPERSEDED -> true;
        };
    }

    /** Returns the value used in event payloads. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the value is not a status */
    public static DeployStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
