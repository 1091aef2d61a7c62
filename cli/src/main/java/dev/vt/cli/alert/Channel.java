package dev.vt.cli.alert;

import dev.vt.cli.output.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A channel in the API's responses. */
record Channel(
        String id,
        String name,
        String type,
        String minSeverity,
        String host,
        @Nullable Email email,
        @Nullable Health health) {
    record Email(
            List<String> to, String from, String smtpHost, int smtpPort, String smtpSecurity, String smtpUsername) {}

    record Health(Notifications.Attempt lastAttempt) {}

    String destination() {
        return email == null ? host : String.join(",", email.to());
    }

    String lastAttempt() {
        if (health == null) {
            return "none";
        }
        Notifications.Attempt last = health.lastAttempt();
        return Text.time(last.at()) + (last.error().isEmpty() ? " accepted" : " failed: " + last.error());
    }
}
