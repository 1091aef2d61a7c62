package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.images.RegistryHost;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code vt registries}: manages the org's logins at external registries, and the private addresses that the cluster
 * may pull from.
 */
@SuppressWarnings("NullAway.Init")
final class RegistryCommands {
    private static final Receipt.Next LIST = new Receipt.Next("list", "vt registries list");

    private RegistryCommands() {}

    private static String logins(Session session) {
        return session.target().orgPath() + "/registry-logins";
    }

    /** Accepts the URL forms that {@code docker login} accepts. */
    private static RegistryHost host(String text) {
        try {
            return RegistryHost.parse(text.replaceFirst("^https?://", "").replaceFirst("/(v[12]/?)?$", ""));
        } catch (IllegalArgumentException e) {
            // The text is not repeated: it may be USER:PASSWORD@HOST.
            throw LoginOptions.invalid(
                    "the registry must be HOST or HOST:PORT, without a repository",
                    "vt registries login registry.example.com --username USER");
        }
    }

    @Command(name = "login", description = "Verify a registry login and store it for the org's deploys")
    static final class Login extends VtCommand {
        @Parameters(paramLabel = "HOST", description = "Registry as HOST or HOST:PORT; docker.io for Docker Hub")
        private String registry;

        @Mixin
        private LoginOptions login;

        @Override
        protected int run(Session session) throws IOException {
            RegistryHost host = host(registry);
            if (login.username == null && login.caFile == null) {
                throw usage("specify --username, or only --ca-file for a registry that needs no login");
            }
            Map<String, Object> body = new LinkedHashMap<>(Map.of("host", host.toString()));
            login.caPem(session).ifPresent(pem -> body.put("ca_pem", pem));
            String path = logins(session);
            login.password(session).ifPresent(password -> {
                body.put("username", login.username);
                body.put("password", password);
            });
            // Without an idempotency key, for which the server would store a hash of the body.
            Doc response = session.api().query(path, body, "logging in to " + host);
            String sentence = login.username == null ? "stored the CA of " + host : "logged in to " + host;
            new Receipt(sentence, session.target().label(), response, "", List.of(LIST)).print(session);
            return 0;
        }
    }

    @Command(name = "list", description = "List the org's registry logins; passwords are never shown")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(logins(session), "listing registry logins");
            session.printList("registry_login", items, () -> {
                Table table = new Table("HOST", "USERNAME", "CA", "UPDATED");
                for (Doc item : items) {
                    List<String> cas = texts(item.list("ca_subjects")).toList();
                    table.row(
                            item.str("host"),
                            item.str("username"),
                            cas.isEmpty() ? "system" : String.join("; ", cas),
                            Text.time(item.str("updated_at")));
                }
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "logout", description = "Delete the org's login for a registry; running instances are not affected")
    static final class Logout extends VtCommand {
        @Parameters(paramLabel = "HOST", description = "Registry as HOST or HOST:PORT")
        private String registry;

        @Override
        protected int run(Session session) {
            String host = host(registry).toString();
            Doc login = session.api().list(logins(session), "listing registry logins").stream()
                    .filter(item -> item.str("host").equals(host))
                    .findFirst()
                    .orElseThrow(() -> new CliException(CliError.of(
                            "not_found", 4, "not_found", "the org has no login at " + host, LIST.command())));
            Doc response =
                    session.change("DELETE", logins(session) + "/" + login.str("id"), null, "logging out of " + host);
            new Receipt(
                            "logged out of " + host,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(LIST))
                    .print(session);
            return 0;
        }
    }

    @Command(
            name = "allow",
            description = "Allow pulls from a private address by adding it to registry.private_hosts (operators only)")
    static final class Allow extends VtCommand {
        private static final String CONFIG = "/v1/cluster/config";

        @Parameters(paramLabel = "HOST", description = "HOST, HOST:PORT, or a CIDR range")
        private String entry;

        @Override
        protected int run(Session session) {
            Doc config = session.api().get(CONFIG, "reading the configuration");
            Map<String, Object> section =
                    new LinkedHashMap<>(config.at("document.registry").members());
            section.put(
                    "private_hosts",
                    Stream.concat(texts(config.at("document.registry").list("private_hosts")), Stream.of(entry))
                            .distinct()
                            .toList());
            Map<String, Object> document =
                    new LinkedHashMap<>(config.get("document").members());
            document.put("registry", section);
            Doc response = session.api()
                    .mutateIf(
                            config.number("resource_version"),
                            "PUT",
                            CONFIG,
                            Map.of("document", document),
                            session.idempotencyKey(),
                            "changing registry.private_hosts");
            new Receipt("allowed pulls from " + entry, "", response, session.idempotencyKey(), List.of())
                    .print(session);
            return 0;
        }
    }

    private static Stream<String> texts(List<Doc> values) {
        return values.stream().flatMap(value -> value.text().stream());
    }
}
