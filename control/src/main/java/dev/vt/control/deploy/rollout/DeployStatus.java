package dev.vt.control.deploy.rollout;

import java.util.Locale;

/** The status of a deploy. The lower-case names are part of the API. */
public enum DeployStatus {
    QUEUED,
    ROLLING,
    SUCCEEDED,
    FAILED,
    SUPERSEDED;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the text is not a status */
    public static DeployStatus of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Whether the status is terminal. */
    public boolean isFinal() {
        return this == SUCCEEDED || this == FAILED || this == SUPERSEDED;
    }

    public boolean mayBecome(DeployStatus next) {
        return !isFinal() && next != QUEUED && next != this;
    }
}
