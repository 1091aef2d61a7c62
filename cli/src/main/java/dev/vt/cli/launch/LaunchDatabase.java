package dev.vt.cli.launch;

import dev.vt.cli.core.Hints;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.launch.convert.PostgresService;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The managed database that {@code vt launch} creates in place of a Compose service. Every step can be repeated. */
final class LaunchDatabase {
    private static final int MAX_NAME = 40;

    private final Session session;
    private final String envId;
    private final Database database;

    private record Database(
            String id,
            String name,
            String projectId,
            String host,
            String status,
            String detail,
            List<Attachment> attachments) {}

    private record Attachment(String envId, boolean ready) {}

    private record Named(String id, String name) {}

    private LaunchDatabase(Session session, String envId, Database database) {
        this.session = session;
        this.envId = envId;
        this.database = database;
    }

    /** Creates the database {@code APP-ENV}, or continues with the one that an interrupted launch has left. */
    static LaunchDatabase create(LaunchTarget target, PostgresService service) {
        if (target.mayBeDeployed()) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "invalid_state",
                    "the app has releases, and a new database would replace the one that it uses",
                    "add --name or --env with a new name, or use --postgres process"));
        }
        Session session = target.session();
        Named env = target.env().as(Named.class);
        String projectId = target.project().as(Named.class).id();
        String full = target.app().as(Named.class).name() + "-" + env.name();
        String name = full.substring(0, Math.min(full.length(), MAX_NAME)).replaceFirst("-+$", "");
        Database database = session.api().list(collection(session), "listing databases").stream()
                .map(item -> item.as(Database.class))
                .filter(item -> item.name().equals(name))
                .findFirst()
                .orElseGet(() -> post(session, name, projectId, service));
        if (!database.projectId().equals(projectId)
                || database.attachments().stream()
                        .anyMatch(each -> !each.envId().equals(env.id()))) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "name_taken",
                    "the database " + name + " belongs to another project or environment",
                    "add --name with another name for the app"));
        }
        return new LaunchDatabase(session, env.id(), database);
    }

    private static Database post(Session session, String name, String projectId, PostgresService service) {
        Map<String, Object> body = new TreeMap<>(Map.of("name", name, "project_id", projectId));
        Optional.ofNullable(service.image()).ifPresent(image -> body.put("image", image));
        Optional.ofNullable(service.memoryBytes()).ifPresent(bytes -> body.put("memory_bytes", bytes));
        return session.api()
                .mutate(
                        "POST",
                        collection(session),
                        body,
                        session.idempotencyKey("database"),
                        "creating database " + name)
                .at("resource")
                .as(Database.class);
    }

    private static String collection(Session session) {
        return session.target().orgPath() + "/databases";
    }

    String name() {
        return database.name();
    }

    String host() {
        return database.host();
    }

    /** Attaches the environment, and waits until it can connect, because a migration in the first deploy would otherwise fail. */
    void attach() {
        String path = collection(session) + "/" + database.id();
        Doc _ = session.api()
                .mutate(
                        "PUT",
                        path + "/attachments/" + envId,
                        Map.of("variable", PostgresService.URL_SECRET, "replace", true),
                        session.idempotencyKey("attachment"),
                        "attaching database " + name());
        Waiter.Result result = Waiter.poll(
                session,
                new FollowOptions(),
                () -> observe(
                        session.api().get(path, "reading database " + name()).as(Database.class)));
        if (result.outcome() != Outcome.SUCCEEDED) {
            throw new CliException(CliError.of(
                    "conflict",
                    result.outcome().exitCode(),
                    "invalid_state",
                    "vt.toml was not written, because database " + name() + " is not ready ("
                            + String.join("; ", result.reasons()) + "); launch again once it is ready or deleted",
                    "vt postgres describe " + name()));
        }
    }

    private Waiter.Observation observe(Database now) {
        boolean failed = now.status().equals("failed") || now.status().equals("deleted");
        String state = now.status() + (now.detail().isEmpty() ? "" : ": " + now.detail());
        return new Waiter.Observation(
                now.attachments().contains(new Attachment(envId, true))
                        ? Outcome.SUCCEEDED
                        : failed ? Outcome.FAILED : null,
                List.of(state),
                Map.of(now.id(), "database " + name() + " " + state),
                Map.of("id", now.id(), "status", now.status()));
    }

    /** Returns the command that creates {@link PostgresService#ROLE}. It prompts for the password. */
    Receipt.Next createRole() {
        String role = PostgresService.ROLE;
        String sql = "CREATE ROLE " + role + " LOGIN IN ROLE app; ALTER ROLE " + role + " SET ROLE app";
        return new Receipt.Next(
                "role",
                "vt postgres connect " + name() + " --superuser -- -c " + Hints.quote(sql) + " -c "
                        + Hints.quote("\\password " + role));
    }
}
