package dev.vt.cli.postgres;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.exec.PortForwardCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.WaitOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives environments and users access to a database. */
final class ClientCommands {
    private static final int PORT = 5432;
    private static final Duration TERMINAL_GRACE = Duration.ofSeconds(60);

    private ClientCommands() {}

    private record Env(String id) {}

    private static String envId(Session session) {
        return session.target().env().as(Env.class).id();
    }

    private static DatabaseWait forRole(String done, String envId) {
        return new DatabaseWait(done, now -> {
            boolean ready =
                    now.attachments().stream().anyMatch(each -> each.envId().equals(envId) && each.ready());
            return new DatabaseWait.Step(
                    ready ? Outcome.SUCCEEDED : now.status().equals("failed") ? Outcome.FAILED : null,
                    now.status(),
                    now.detail());
        });
    }

    private static String instance(Database database) {
        if (database.instanceId().isEmpty() || database.status().equals("creating")) {
            throw new CliException(CliError.usage(
                    "target_missing",
                    "database " + database.name() + " is " + database.status(),
                    "vt postgres describe " + database.name()));
        }
        return database.instanceId();
    }

    @Command(
            name = "attach",
            description = "Give an environment its own role, network access and a secret with the URL")
    @SuppressWarnings("NullAway.Init")
    static final class Attach extends DatabaseCommand {
        @Option(names = "--as", paramLabel = "NAME", description = "Name of the secret (default: DATABASE_URL)")
        private @Nullable String variable;

        @Option(
                names = "--read-as",
                paramLabel = "NAME",
                description = "Also set this secret to a URL that reads from the standby")
        private @Nullable String readVariable;

        @Option(names = "--replace", description = "Overwrite that secret, and detach the database that it names")
        private boolean replace;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = Database.findSource(session, nameOrId);
            String envId = envId(session);
            Map<String, Object> body = new TreeMap<>(Map.of("replace", replace));
            if (variable != null) {
                body.put("variable", variable);
            }
            if (readVariable != null) {
                body.put("read_variable", readVariable);
            }
            Doc response = session.change(
                    "PUT",
                    database.path(session) + "/attachments/" + envId,
                    body,
                    "attaching database " + database.name());
            String attached =
                    "attached database " + database.name() + " as " + requireNonNullElse(variable, "DATABASE_URL");
            return forRole(attached, envId)
                    .finish(session, wait, attached, response, new Receipt.Next("status", "vt status"));
        }
    }

    @Command(name = "rotate", description = "Give an attached environment a new password, without downtime")
    @SuppressWarnings("NullAway.Init")
    static final class Rotate extends DatabaseCommand {
        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = Database.findSource(session, nameOrId);
            String envId = envId(session);
            Doc response = session.change(
                    "POST",
                    database.path(session) + "/attachments/" + envId + "/rotate",
                    null,
                    "rotating a password of database " + database.name());
            String rotated = "rotated the password for database " + database.name();
            return forRole(rotated, envId)
                    .finish(
                            session,
                            wait,
                            rotated,
                            response,
                            new Receipt.Next("status", "vt status"),
                            database.describe());
        }
    }

    @Command(name = "detach", description = "Remove the role, network access and secret of an environment")
    static final class Detach extends DatabaseCommand {
        @Override
        protected int run(Session session) {
            Database database = Database.findSource(session, nameOrId);
            String path = database.path(session) + "/attachments/" + envId(session);
            Confirm.byTyping(
                    session,
                    database.name(),
                    "disconnect " + session.target().label() + " from database " + database.name());
            Doc response = session.change("DELETE", path, null, "detaching database " + database.name());
            new Receipt(
                            "detached database " + database.name(),
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(database.describe()))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "connect", description = "Open psql in a database; it needs no local PostgreSQL client")
    @SuppressWarnings("NullAway.Init")
    static final class Connect extends DatabaseCommand {
        @Parameters(index = "1..*", paramLabel = "-- ARG", description = "Arguments for psql")
        private List<String> arguments = List.of();

        @Option(names = "--superuser", description = "Connect as postgres, for example to create an extension")
        private boolean superuser;

        @Mixin
        private ExecOptions options;

        @Override
        protected int run(Session session) throws Exception {
            List<String> psql = new ArrayList<>(
                    List.of("psql", "-X", "-U", superuser ? "postgres" : "admin", "-d", "app", "-P", "pager=off"));
            psql.addAll(arguments);
            return ExecOptions.withExecExitCodes(() -> {
                String instance = instance(database(session));
                return options.withDefaultReason("vt postgres connect")
                        .run(
                                session,
                                session.target().orgPath() + "/instances/" + instance + "/exec",
                                instance,
                                psql,
                                TERMINAL_GRACE);
            });
        }
    }

    @Command(
            name = "port-forward",
            description = "Forward a local port to a database, and print the URL for local tools")
    static final class Forward extends DatabaseCommand {
        @Option(names = "--port", paramLabel = "PORT", description = "Local port (default: 15432)")
        private int port = 15_432;

        private record Login(String user, String password) {}

        @Override
        protected int run(Session session) throws InterruptedException {
            if (port < 1 || port > 65_535) {
                throw usage("--port must be from 1 to 65535");
            }
            Database database = database(session);
            instance(database);
            Login login = session.api()
                    .query(database.path(session) + "/password", Map.of(), "reading the password of " + database.name())
                    .as(Login.class);
            session.out()
                    .println(Text.safe(
                            "postgresql://" + login.user() + ":" + login.password() + "@127.0.0.1:" + port + "/app"));
            return PortForwardCommand.forward(
                    session,
                    port,
                    PORT,
                    "vt postgres port-forward",
                    () -> instance(Database.find(session, database.id())));
        }
    }
}
