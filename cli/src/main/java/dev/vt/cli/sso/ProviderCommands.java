package dev.vt.cli.sso;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Registers and changes identity providers. No idempotency key is sent, because it would store a hash of the secret. */
final class ProviderCommands {
    private record Provider(String id, String name, String redirectUri, Doc settings) {}

    private record Changed(Provider resource) {}

    private ProviderCommands() {}

    /** The flags that {@code create} and {@code update} share. */
    static final class SettingsOptions {
        @Option(names = "--client-id", paramLabel = "ID", description = "ID of vt's client at the provider")
        private @Nullable String clientId;

        @Option(
                names = "--client-secret-file",
                paramLabel = "FILE",
                description = "File with the client secret, or - for standard input")
        private @Nullable String secretFile;

        @Option(
                names = "--console-url",
                paramLabel = "URL",
                description = "URL at which users open the console (default: this server)")
        private @Nullable String consoleUrl;

        @Option(
                names = "--scope",
                split = ",",
                paramLabel = "SCOPE",
                description = "Scopes to request (default: openid,email,profile,offline_access)")
        private @Nullable List<String> scopes;

        @Option(
                names = "--groups-claim",
                paramLabel = "CLAIM",
                description = "Claim with the user's groups (default: groups)")
        private @Nullable String groupsClaim;

        @Option(
                names = "--trust-email",
                negatable = true,
                description = "Accept email addresses without the claim email_verified")
        private @Nullable Boolean trustEmail;

        @Option(
                names = "--trust-second-factor",
                negatable = true,
                description = "Count every sign-in as having a second factor")
        private @Nullable Boolean trustSecondFactor;

        @Option(
                names = "--recheck-seconds",
                paramLabel = "SECONDS",
                converter = Units.Seconds.class,
                description = "How often each user is checked at the provider (default: 300)")
        private @Nullable Integer recheckSeconds;

        @Option(names = "--provider-ca-file", paramLabel = "FILE", description = "Private CA of the provider, as PEM")
        private @Nullable String caFile;

        /** Returns a request body in which the given flags replace the current settings. */
        Map<String, Object> body(Session session, Map<String, Object> current) throws IOException {
            Map<String, @Nullable Object> settings = new TreeMap<>();
            settings.put("client_id", clientId);
            settings.put("console_url", consoleUrl);
            settings.put("scopes", scopes);
            settings.put("groups_claim", groupsClaim);
            settings.put("trust_email", trustEmail);
            settings.put("trust_second_factor", trustSecondFactor);
            settings.put("recheck_seconds", recheckSeconds);
            settings.put("ca_pem", caFile == null ? null : InputFiles.text(session, caFile));
            settings.values().removeIf(Objects::isNull);
            current.forEach(settings::putIfAbsent);
            Map<String, Object> body = new TreeMap<>(Map.of("settings", settings));
            if (secretFile != null) {
                body.put("client_secret", InputFiles.text(session, secretFile).strip());
            }
            return body;
        }
    }

    @Command(name = "create", description = "Register an OpenID Connect provider")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name on the sign-in page")
        private String name;

        @Option(names = "--issuer", required = true, paramLabel = "URL", description = "Issuer URL of the provider")
        private String issuer;

        @Mixin
        private SettingsOptions options;

        @Override
        protected int run(Session session) throws IOException {
            if (options.clientId == null || options.secretFile == null) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "a provider needs --client-id and --client-secret-file",
                        "create a confidential client at the provider, and pass its ID and secret"));
            }
            Map<String, Object> body =
                    options.body(session, Map.of("console_url", session.api().server()));
            body.put("name", name);
            body.put("issuer", issuer);
            Doc response = session.api().raw("POST", SsoCli.PROVIDERS, body, null, "registering provider " + name);
            return done(session, "registered", response);
        }
    }

    @Command(name = "update", description = "Change the settings or the client secret of a provider")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "PROVIDER", description = "Name or ID")
        private String name;

        @Mixin
        private SettingsOptions options;

        @Override
        protected int run(Session session) throws IOException {
            Provider provider =
                    DescribeCommand.find(session, SsoCli.PROVIDER, name).as(Provider.class);
            Map<String, Object> body = options.body(session, provider.settings().members());
            return done(
                    session,
                    "updated",
                    session.api()
                            .raw(
                                    "PATCH",
                                    SsoCli.PROVIDERS + "/" + provider.id(),
                                    body,
                                    null,
                                    "updating provider " + name));
        }
    }

    private static int done(Session session, String verb, Doc response) {
        Provider provider = response.as(Changed.class).resource();
        new Receipt(
                        verb + " provider " + provider.name(),
                        "",
                        response,
                        "",
                        List.of(new Receipt.Next(
                                "map",
                                "vt orgs group-mappings create GROUP --provider " + provider.name()
                                        + " --role developer --on org")))
                .withUrls(List.of(new Receipt.Url(provider.redirectUri(), "the redirect URI to allow at the provider")))
                .print(session);
        return 0;
    }
}
