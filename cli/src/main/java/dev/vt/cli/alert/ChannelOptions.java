package dev.vt.cli.alert;

import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings of a channel, for creating and updating it. No flag takes the URL or the password, because both are secret. */
final class ChannelOptions {
    private static final int MAX_SECRET_BYTES = 8192;

    @Option(
            names = "--min-severity",
            paramLabel = "SEVERITY",
            description = "Least severe alert to send: warning or error (default: warning)")
    private @Nullable String minSeverity;

    @Option(names = "--url-stdin", description = "Read the URL from stdin")
    private boolean urlStdin;

    @Option(names = "--to", paramLabel = "ADDRESS", split = ",", description = "E-mail recipient; repeatable")
    private List<String> to = List.of();

    @Option(names = "--from", paramLabel = "ADDRESS", description = "E-mail sender")
    private @Nullable String from;

    @Option(names = "--smtp-host", paramLabel = "HOST", description = "SMTP server")
    private @Nullable String smtpHost;

    @Option(
            names = "--smtp-port",
            paramLabel = "PORT",
            description = "SMTP port (default: 587 for starttls, 465 for tls, 25 for none)")
    private @Nullable Integer smtpPort;

    @Option(
            names = "--smtp-security",
            paramLabel = "MODE",
            description = "SMTP encryption: starttls, tls or none (default: starttls)")
    private @Nullable String smtpSecurity;

    @Option(names = "--smtp-username", paramLabel = "USER", description = "SMTP username; empty for none")
    private @Nullable String smtpUsername;

    @Option(names = "--password-stdin", description = "Read the SMTP password from stdin")
    private boolean passwordStdin;

    /**
     * Returns the members of a request, and asks for the secrets that it needs.
     *
     * @param stored null for a new channel
     */
    Map<String, Object> body(Session session, String type, @Nullable Channel stored) throws IOException {
        boolean mail = type.equals("email");
        if (mail && urlStdin) {
            throw invalid("an e-mail channel has no URL", "remove --url-stdin");
        }
        if (!mail && (hasEmailFlags() || passwordStdin)) {
            throw invalid(
                    "a " + type + " channel has no e-mail settings",
                    "remove --to, --from, --password-stdin and the --smtp flags");
        }
        Map<String, Object> body = new LinkedHashMap<>();
        if (minSeverity != null) {
            body.put("min_severity", minSeverity);
        }
        if (urlStdin || (!mail && stored == null)) {
            body.put("url", secret(session, "URL", urlStdin, "--url-stdin").strip());
        }
        if (mail) {
            addEmail(session, body, stored == null ? null : stored.email());
        }
        return body;
    }

    private boolean hasEmailFlags() {
        return !to.isEmpty()
                || Stream.of(from, smtpHost, smtpPort, smtpSecurity, smtpUsername)
                        .anyMatch(Objects::nonNull);
    }

    private void addEmail(Session session, Map<String, Object> body, Channel.@Nullable Email stored)
            throws IOException {
        Channel.Email email = merged(stored == null ? new Channel.Email(List.of(), "", "", 0, "starttls", "") : stored);
        if (email.to().isEmpty() || email.from().isEmpty() || email.smtpHost().isEmpty()) {
            throw invalid(
                    "an e-mail channel needs recipients, a sender and an SMTP server",
                    "add --to ADDRESS --from ADDRESS --smtp-host HOST");
        }
        boolean login = !email.smtpUsername().isEmpty();
        if (passwordStdin && !login) {
            throw invalid("--password-stdin needs a username", "add --smtp-username USER");
        }
        if (hasEmailFlags()) {
            Map<String, Object> settings = new LinkedHashMap<>();
            settings.put("to", email.to());
            settings.put("from", email.from());
            settings.put("smtp_host", email.smtpHost());
            settings.put("smtp_port", email.smtpPort());
            settings.put("smtp_security", email.smtpSecurity());
            if (login) {
                settings.put("smtp_username", email.smtpUsername());
            }
            body.put("email", settings);
        }
        boolean sameLogin = stored != null
                && stored.smtpHost().equals(email.smtpHost())
                && stored.smtpPort() == email.smtpPort()
                && stored.smtpUsername().equals(email.smtpUsername());
        if (passwordStdin || (login && !sameLogin)) {
            body.put("smtp_password", secret(session, "SMTP password", passwordStdin, "--password-stdin"));
        }
    }

    private Channel.Email merged(Channel.Email before) {
        String security = Objects.requireNonNullElse(smtpSecurity, before.smtpSecurity());
        int port = before.smtpPort() != 0 && security.equals(before.smtpSecurity())
                ? before.smtpPort()
                : defaultPort(security);
        return new Channel.Email(
                to.isEmpty() ? before.to() : to,
                Objects.requireNonNullElse(from, before.from()),
                Objects.requireNonNullElse(smtpHost, before.smtpHost()),
                Objects.requireNonNullElse(smtpPort, port),
                security,
                Objects.requireNonNullElse(smtpUsername, before.smtpUsername()));
    }

    private static int defaultPort(String security) {
        return switch (security) {
            case "starttls" -> 587;
            case "tls" -> 465;
            case "none" -> 25;
            default ->
                throw invalid(
                        "unknown SMTP encryption '" + security + "'", "use --smtp-security starttls, tls or none");
        };
    }

    private static String secret(Session session, String what, boolean fromStdin, String flag) throws IOException {
        String value = SecretPrompt.read(session, what + ": ").orElse(null);
        if (value == null && !fromStdin) {
            throw invalid("there is no terminal to prompt for the " + what, "pipe it in and add " + flag);
        }
        if (value == null) {
            value = new String(session.shell().in().readNBytes(MAX_SECRET_BYTES), StandardCharsets.UTF_8)
                    .replaceFirst("\r?\n\\z", "");
        }
        if (value.isEmpty()) {
            throw invalid("the " + what + " is empty", "pipe it in and add " + flag);
        }
        return value;
    }

    static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
