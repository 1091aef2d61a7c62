package dev.vt.control.alerts.channel;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.images.RegistryHost;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recipients of an e-mail channel, and the SMTP server that it submits to. */
@Ref("AlertEmailSettings")
public record EmailSettings(
        @Size(min = 1, max = 20) List<@Text(max = 254) String> to,
        @Text(max = 254) String from,
        @Text(min = 1, max = 253) String smtpHost,
        @Range(min = 1, max = 65_535) int smtpPort,
        Security smtpSecurity,
        @Text(min = 1, max = 256) @Nullable String smtpUsername) {
    /** The encryption of the connection. */
    public enum Security {
        /** STARTTLS is required. */
        STARTTLS,
        TLS,
        NONE
    }

    /** Runs on an unvalidated request, in which any component may be null. */
    void check(Checks checks) {
        checks.that(
                        to == null || to.stream().allMatch(EmailSettings::isAddress),
                        "/email/to",
                        "must be addresses such as ops@example.com")
                .that(from == null || isAddress(from), "/email/from", "must be an address such as vt@example.com")
                .that(
                        smtpHost == null || isHost(smtpHost),
                        "/email/smtp_host",
                        "must be a hostname or an IP address, without a port")
                .that(
                        smtpUsername == null || smtpSecurity != Security.NONE,
                        "/email/smtp_security",
                        "must be starttls or tls, so that the password is encrypted");
    }

    private static boolean isHost(String text) {
        return RegistryHost.isValid((text.contains(":") ? "[" + text + "]" : text) + ":25");
    }

    private static boolean isAddress(@Nullable String text) {
        try {
            return text != null
                    && text.matches("[!-~]+@[!-~]+")
                    && new InternetAddress(text, true).getAddress().equals(text);
        } catch (AddressException e) {
            return false;
        }
    }
}
