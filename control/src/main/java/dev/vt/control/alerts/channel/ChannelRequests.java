package dev.vt.control.alerts.channel;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The request bodies of channels. They contain secrets. */
final class ChannelRequests {
    private static final int MAX_URL = 2000;
    private static final int MAX_PASSWORD = 1024;

    private ChannelRequests() {}

    record Create(
            @Name String name,
            ChannelType type,

            @Doc("Less severe alerts are not sent. The default is warning.") @Nullable
            Severity minSeverity,

            @Doc("For every type but email. It is stored encrypted, and never returned.") @Text(max = MAX_URL) @Nullable
            String url,

            @Nullable EmailSettings email,

            @Doc("It is stored encrypted, and never returned.") @Text(min = 1, max = MAX_PASSWORD) @Nullable
            String smtpPassword)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            if (type == null) {
                return;
            }
            boolean mail = type == ChannelType.EMAIL;
            checks.required(mail ? "/email" : "/url", mail ? email : url);
            new Update(minSeverity, url, email, smtpPassword).check(checks, type, null);
        }

        @Override
        public String toString() {
            return "Create[redacted]";
        }
    }

    /** An absent field is unchanged. */
    record Update(
            @Nullable Severity minSeverity,
            @Text(max = MAX_URL) @Nullable String url,

            @Doc("Replaces all e-mail settings. Another server, port or username needs the password again.") @Nullable
            EmailSettings email,

            @Text(min = 1, max = MAX_PASSWORD) @Nullable String smtpPassword) {
        /** @param stored the e-mail settings before the request */
        void check(Checks checks, ChannelType type, @Nullable EmailSettings stored) {
            boolean mail = type == ChannelType.EMAIL;
            checks.that(
                            minSeverity == null || type != ChannelType.HEARTBEAT,
                            "/min_severity",
                            "does not apply to a heartbeat")
                    .that(url == null || !mail, "/url", "does not apply to an e-mail channel")
                    .that(
                            url == null || isUrl(url),
                            "/url",
                            "must be an http:// or https:// URL without a username or password")
                    .that(email == null || mail, "/email", "applies only to an e-mail channel");
            if (email != null) {
                email.check(checks);
                // Otherwise an admin could have the stored password sent to a server of their own.
                checks.that(
                        email.smtpUsername() == null || smtpPassword != null || isSameLogin(email, stored),
                        "/smtp_password",
                        "is required for this SMTP server and username");
            }
            EmailSettings wanted = email == null ? stored : email;
            checks.that(
                    smtpPassword == null || (wanted != null && wanted.smtpUsername() != null),
                    "/smtp_password",
                    "needs an SMTP username");
        }

        @Override
        public String toString() {
            return "Update[redacted]";
        }
    }

    private static boolean isSameLogin(EmailSettings wanted, @Nullable EmailSettings stored) {
        return stored != null
                && stored.smtpHost().equals(wanted.smtpHost())
                && stored.smtpPort() == wanted.smtpPort()
                && Objects.equals(stored.smtpUsername(), wanted.smtpUsername());
    }

    private static boolean isUrl(String text) {
        try {
            URI url = new URI(text);
            return ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                    && url.getHost() != null
                    && url.getRawUserInfo() == null
                    && url.getPort() <= 65_535;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
