package dev.vt.cli.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.site.job.JobWait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The subcommands of {@code vt sites settings}. */
final class SettingsCommands {
    private static final String SCHEMA = "vt.site_settings/v1";

    private SettingsCommands() {}

    private static String path(Session session) {
        return session.target().orgPath() + "/site-settings";
    }

    @Command(name = "show", description = "Show the settings that are set; credentials are never shown")
    static final class Show extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc settings = session.api().get(path(session), "reading the site settings");
            if (session.globals().isJson()) {
                session.print(SCHEMA, "item", settings);
                return 0;
            }
            Table table = new Table("SETTING", "VALUE");
            new TreeSet<>(settings.members().keySet())
                    .forEach(name -> table.row(name, name.endsWith("_pem") ? "(set)" : text(settings.get(name))));
            table.print(session.out(), session.width());
            return 0;
        }

        private static String text(Doc value) {
            return value.text()
                    .orElseGet(() -> value.items().stream()
                            .flatMap(item -> item.text().stream())
                            .collect(Collectors.joining(",")));
        }
    }

    @Command(name = "set", description = "Change settings; credentials are read from files, never from arguments")
    static final class Change extends VtCommand {
        private static final int MAX_FILE_BYTES = 64 * 1024;

        @Option(
                names = "--preview-domain",
                paramLabel = "DOMAIN",
                description = "New environments get the hostname ID.DOMAIN")
        private @Nullable String previewDomain;

        @Option(names = "--acme-email", paramLabel = "ADDRESS", description = "Contact address for certificates")
        private @Nullable String acmeEmail;

        @Option(
                names = "--acme-directory",
                paramLabel = "URL",
                description = "ACME directory to use instead of Let's Encrypt")
        private @Nullable String acmeDirectory;

        @Option(
                names = "--acme-ca-file",
                paramLabel = "FILE",
                description = "CA certificates of a private ACME directory")
        private @Nullable String acmeCaFile;

        @Option(
                names = "--dns01-provider",
                paramLabel = "NAME",
                description = "certbot DNS plugin for the preview certificate, such as cloudflare")
        private @Nullable String dns01Provider;

        @Option(
                names = "--dns01-credentials-file",
                paramLabel = "FILE",
                description = "The plugin's credentials as 'name = value' lines, or - for stdin")
        private @Nullable String dns01File;

        @Option(
                names = "--backup-retention-days",
                converter = Units.Days.class,
                paramLabel = "DAYS",
                description = "How long backups are retained")
        private @Nullable Integer retentionDays;

        @Option(names = "--smtp-host", paramLabel = "HOST", description = "SMTP relay; a job applies it to each host")
        private @Nullable String smtpHost;

        @Option(names = "--smtp-port", paramLabel = "PORT", description = "Port of the relay, if not 587")
        private @Nullable Integer smtpPort;

        @Option(names = "--smtp-username", paramLabel = "NAME", description = "User name at the relay")
        private @Nullable String smtpUsername;

        @Option(
                names = "--smtp-password-file",
                paramLabel = "FILE",
                description = "Password at the relay, or - for stdin")
        private @Nullable String smtpPasswordFile;

        @Option(
                names = "--wordpress-downloads-url",
                paramLabel = "URL",
                description = "Mirror of downloads.wordpress.org")
        private @Nullable String downloadsUrl;

        @Option(names = "--wordpress-api-url", paramLabel = "URL", description = "Mirror of api.wordpress.org")
        private @Nullable String apiUrl;

        @Option(names = "--wp-cli-url", paramLabel = "URL", description = "Where hosts download WP-CLI")
        private @Nullable String wpCliUrl;

        @Option(
                names = "--wp-cli-sha256",
                paramLabel = "HEX",
                description = "Checksum of that download, if it is not the pinned version")
        private @Nullable String wpCliSha256;

        @Option(
                names = "--trusted-proxy",
                paramLabel = "NETWORK",
                split = ",",
                description = "Address or network of a CDN or load balancer; repeatable; replaces the list")
        private @Nullable List<String> trustedProxies;

        @Option(
                names = "--unset",
                paramLabel = "SETTING",
                description = "Restore the default of a setting, such as smtp_password; repeatable")
        private List<String> unset = List.of();

        @Override
        protected int run(Session session) {
            Map<String, @Nullable Object> body = new Body()
                    .put("preview_domain", previewDomain)
                    .put("acme_email", acmeEmail)
                    .put("acme_directory", acmeDirectory)
                    .put("acme_ca_pem", acmeCaFile == null ? null : read(session, acmeCaFile))
                    .put("dns01_provider", dns01Provider)
                    .put("dns01_credentials", dns01File == null ? null : entries(read(session, dns01File)))
                    .put("backup_retention_days", retentionDays)
                    .put("smtp_host", smtpHost)
                    .put("smtp_port", smtpPort)
                    .put("smtp_username", smtpUsername)
                    .put(
                            "smtp_password",
                            smtpPasswordFile == null
                                    ? null
                                    : read(session, smtpPasswordFile).replaceFirst("[\r\n]+\\z", ""))
                    .put("wordpress_downloads_url", downloadsUrl)
                    .put("wordpress_api_url", apiUrl)
                    .put("wp_cli_url", wpCliUrl)
                    .put("wp_cli_sha256", wpCliSha256)
                    .put("trusted_proxies", trustedProxies)
                    .fields();
            unset.forEach(name -> body.put(name.replace('-', '_'), null));
            if (body.isEmpty()) {
                throw usage("pass at least one setting");
            }
            Doc response = session.change("PATCH", path(session), body, "changing the site settings");
            JobWait.receipt(
                            session,
                            response,
                            "changed " + String.join(", ", body.keySet()),
                            new Receipt.Next("show", "vt sites settings show"))
                    .print(session);
            return 0;
        }

        /** Reads UTF-8 text without its byte order mark. */
        private String read(Session session, String file) {
            try (InputStream in = file.equals("-")
                    ? session.shell().in()
                    : Files.newInputStream(session.shell().workingDirectory().resolve(file))) {
                byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
                if (bytes.length > MAX_FILE_BYTES) {
                    throw usage(file + " is larger than 64 KiB");
                }
                return UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString()
                        .replaceFirst("^\\uFEFF", "");
            } catch (CharacterCodingException e) {
                throw usage(file + " is not UTF-8 text; save it as UTF-8");
            } catch (IOException e) {
                throw usage("cannot read " + file + "; check that it exists and is readable");
            }
        }

        private Map<String, String> entries(String text) {
            Map<String, String> entries = new LinkedHashMap<>();
            for (String line : text.lines()
                    .map(String::strip)
                    .filter(each -> !each.isEmpty() && !each.startsWith("#"))
                    .toList()) {
                String[] pair = line.split("\\s*=\\s*", 2);
                if (pair.length != 2) {
                    throw usage("every line of the DNS-01 credentials must have the form 'name = value'");
                }
                entries.put(pair[0], pair[1]);
            }
            return entries;
        }
    }
}
