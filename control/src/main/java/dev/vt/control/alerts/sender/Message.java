package dev.vt.control.alerts.sender;

import dev.vt.control.alerts.alert.Alert;
import dev.vt.control.alerts.alert.AlertProblem;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.JsonColumns;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a notification says, in each format. Pure.
 *
 * @param id the same for every attempt, so that a receiver can discard duplicates
 * @param summary the problems that it reports: those of the alert at that time, or those that have ended
 * @param cluster the cluster's name
 * @param org the org's name; null for the operators
 * @param alert null for a test
 */
public record Message(
        String id,
        Kind kind,
        String summary,
        Instant createdAt,
        String cluster,
        @Nullable String org,
        Alert.@Nullable Response alert) {
    public static final String TEST_SUMMARY = "Test of a vt alert channel";

    /** The reason for a message. */
    public enum Kind {
        OPENED,
        /** The alert has a further problem, or is more severe. */
        UPDATED,
        /** Some of its problems have ended, or it is less severe. */
        PARTLY_RESOLVED,
        RESOLVED,
        TEST
    }

    private record Webhook(
            String type,
            Instant timestamp,
            String cluster,
            @Nullable String org,
            String title,
            Alert.@Nullable Response alert) {}

    private record Slack(String text) {}

    String title() {
        String prefix = "[" + cluster + (org == null ? "" : "/" + org) + "] ";
        if (alert == null) {
            return prefix + summary;
        }
        return prefix
                + switch (kind) {
                    case OPENED, TEST -> alert.severity().name();
                    case UPDATED -> alert.severity().name() + ", updated";
                    case PARTLY_RESOLVED -> "PARTLY RESOLVED";
                    case RESOLVED -> "RESOLVED";
                }
                + ": " + summary;
    }

    String text() {
        if (alert == null) {
            return "This channel works. No action is needed.\n";
        }
        StringBuilder text = new StringBuilder(
                switch (kind) {
                    case OPENED, UPDATED, TEST -> "";
                    case PARTLY_RESOLVED -> "These problems remain:\n\n";
                    case RESOLVED -> "These problems have ended:\n\n";
                });
        for (AlertProblem problem : alert.problems()) {
            text.append("- ").append(problem.summary()).append('\n');
            if (kind != Kind.RESOLVED) {
                text.append(problem.detail() == null ? "" : "  Cause: " + problem.detail() + "\n")
                        .append(problem.fix().isEmpty() ? "" : "  Next step: " + problem.fix() + "\n");
            }
        }
        if (alert.omitted() > 0) {
            text.append("- and ").append(alert.omitted()).append(" more\n");
        }
        return text + "\nOpened at " + alert.row().createdAt().truncatedTo(ChronoUnit.SECONDS)
                + ". Details: vt alerts describe " + alert.row().id() + (org == null ? " --cluster" : " --org " + org)
                + "\n";
    }

    String webhookBody() {
        return json(new Webhook("alert." + JsonColumns.text(kind), createdAt, cluster, org, title(), alert));
    }

    String slackBody() {
        // Slack reads <…> as a link or a mention.
        return json(new Slack((title() + "\n" + text())
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")));
    }

    private static String json(Record body) {
        return RecordJson.write(body).toString();
    }
}
