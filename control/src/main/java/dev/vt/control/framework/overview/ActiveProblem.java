package dev.vt.control.framework.overview;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Something that needs attention now. It disappears when its cause does.
 *
 * @param code stable, in snake case
 * @param summary what is wrong; it names the subject, unless that is an environment
 * @param detail the cause; null if the summary says all that is known
 * @param fix a {@code vt} command without target flags, or a change to make
 * @param causedBy another resource whose failure explains it; problems with the same one share an alert
 */
public record ActiveProblem(
        Severity severity,
        String code,
        Subject subject,
        String summary,
        @Nullable String detail,
        String fix,
        @Nullable Subject causedBy) {
    /** How long a failed one-off operation counts as a problem, because nothing obliges a user to repeat it. */
    public static final Duration FAILURE_SHOWN_FOR = Duration.ofDays(1);

    /** The most severe comes first. */
    public enum Severity {
        /** Something is broken. */
        ERROR,
        /** Something is degraded, or will break. */
        WARNING
    }

    public ActiveProblem(
            Severity severity, String code, Subject subject, String summary, @Nullable String detail, String fix) {
        this(severity, code, subject, summary, detail, fix, null);
    }

    public ActiveProblem causedByNode(String nodeName) {
        return new ActiveProblem(
                severity, code, subject, summary, detail, fix, Subject.inCluster(Subject.Kind.NODE, null, nodeName));
    }

    public static ActiveProblem error(
            String code, Subject subject, String summary, @Nullable String detail, String fix) {
        return new ActiveProblem(Severity.ERROR, code, subject, summary, detail, fix);
    }

    public static ActiveProblem warning(
            String code, Subject subject, String summary, @Nullable String detail, String fix) {
        return new ActiveProblem(Severity.WARNING, code, subject, summary, detail, fix);
    }

    /** Returns the explanation of a status, or else its reason code. */
    public static @Nullable String cause(@Nullable String detail, @Nullable String reasonCode) {
        return detail == null || detail.isEmpty() ? reasonCode : detail;
    }
}
