package dev.vt.control.alerts.alert;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import org.jspecify.annotations.Nullable;

/** A problem as it was when its alert last changed. */
@Ref("AlertProblem")
public record AlertProblem(
        @Doc("What was checked, such as volume backups.") String source,
        Severity severity,
        @Doc("Stable, such as volume_backup_failed.") String code,

        @Doc("Identifies the affected resource, as KIND:ID or KIND:NAME.")
        String resource,

        String summary,

        @Doc("The cause, if the summary does not contain it.") @Nullable
        String detail,

        @Doc("A command to run or a change to make.") String fix) {
    private static final int MAX_SUMMARY = 250;
    private static final int MAX_DETAIL = 400;
    private static final int MAX_FIX = 500;

    /** Agents and site hosts supply some of the text, so it is reduced to one bounded line. */
    public AlertProblem {
        summary = oneLine(summary, MAX_SUMMARY);
        detail = detail == null ? null : oneLine(detail, MAX_DETAIL);
        fix = oneLine(fix, MAX_FIX);
    }

    /** Replaces control characters, and cuts the text to a number of characters. */
    public static String oneLine(String text, int max) {
        String line = text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= max
                ? line
                : line.substring(0, line.offsetByCodePoints(0, max - 1)) + "…";
    }

    /** Returns what stays the same while the text changes, for example with the number of ready instances. */
    String identity() {
        return resource + " " + code;
    }
}
