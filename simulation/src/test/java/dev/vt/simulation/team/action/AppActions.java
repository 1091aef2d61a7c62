package dev.vt.simulation.team.action;

import static dev.vt.simulation.team.action.Action.Who.ADMIN;
import static dev.vt.simulation.team.action.Action.Who.ANYONE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.simulation.team.api.AppSpec;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Projects, apps and environments, with their secrets, routes and sessions. */
final class AppActions {
    private AppActions() {}

    static List<Action> all() {
        return List.of(
                ADMIN.does(6, "projects.create", AppActions::named).upTo(3, Kind.PROJECT),
                ADMIN.does(6, "projects.update", AppActions::named),
                ADMIN.does(2, "projects.delete"),
                ADMIN.does(2, "projects.delete_cascade").rarely(),
                ADMIN.does(20, "apps.create", turn -> Map.of("project_id", turn.id(Kind.PROJECT), "name", turn.name()))
                        .upTo(2, Kind.APP)
                        .then(AppActions::launch),
                ANYONE.does(12, "apps.update", AppActions::named),
                ANYONE.does(2, "apps.delete"),
                ANYONE.does(2, "apps.delete_cascade").rarely(),
                ANYONE.does(10, "envs.create", turn -> Map.of("name", turn.oneOf("prod", "staging")))
                        .upTo(4, Kind.ENV),
                ANYONE.does(6, "envs.update", turn -> Map.of("name", turn.oneOf("prod", "staging", "test"))),
                ANYONE.does(14, "envs.update", turn -> Map.of("protected", turn.chance(55))),
                ANYONE.does(
                        4,
                        "envs.update",
                        turn -> Map.of("log_days", turn.random.nextInt(1, 30), "log_redaction", turn.chance(70))),
                ANYONE.does(2, "envs.delete"),
                ANYONE.does(2, "envs.delete_cascade").rarely(),
                ANYONE.does(4, "secrets.confirm_none").restarts(Kind.ENV),
                ANYONE.does(6, "secrets.set", turn -> Map.of("set", secret(turn, AppSpec.STORE_SECRET)))
                        .restarts(Kind.ENV),
                ANYONE.does(6, "secrets.set", turn -> Map.of("set", secret(turn, "API_KEY")))
                        .disturbing(AppActions::allButStore),
                ANYONE.does(4, "secrets.rotate", _ -> Map.of("key", "API_KEY", "generate", 16))
                        .disturbing(AppActions::allButStore),
                ANYONE.does(
                                3,
                                "secrets.copy",
                                turn -> Map.of("from_env_id", otherEnv(turn), "keys", List.of("API_KEY")))
                        .disturbing(AppActions::allButStore),
                ANYONE.does(2, "secrets.import", turn -> Map.of("values", secret(turn, AppSpec.STORE_SECRET)))
                        .restarts(Kind.ENV),
                ANYONE.does(3, "secrets.rollback", turn -> Map.of("number", turn.random.nextInt(1, 5)))
                        .restarts(Kind.ENV),
                ADMIN.does(2, "secrets.export"),
                ANYONE.does(12, "routes.create", AppActions::route).upTo(8, Kind.ROUTE),
                ANYONE.does(8, "routes.update", turn -> Map.of("max_connections", turn.random.nextInt(1, 1000))),
                ANYONE.does(8, "routes.delete"),
                ANYONE.does(6, "egress.set", turn -> Map.of("mode", turn.oneOf("internet", "none"))),
                ADMIN.does(3, "ipv4.enable"),
                ADMIN.does(3, "ipv4.disable"),
                ANYONE.does(6, "network_policies.create", turn -> Map.of("from_env_id", otherEnv(turn), "port", 8080)),
                ANYONE.does(6, "network_policies.delete"),
                ADMIN.does(
                        4,
                        "tasks.create",
                        turn -> Map.of("command", List.of("exit", turn.oneOf("0", "1")), "reason", "maintenance")),
                ADMIN.does(2, "tasks.cancel")
                        .after(turn -> turn.create(
                                Kind.TASK,
                                "tasks.create",
                                Map.of("command", List.of("sleep"), "timeout_seconds", 20, "reason", "maintenance"))),
                ADMIN.does(3, "exec_sessions.create", _ -> Map.of("command", List.of("sh"), "reason", "debugging")),
                ADMIN.does(2, "port_forwards.create", _ -> Map.of("ports", List.of(8080), "reason", "debugging")),
                ADMIN.does(2, "exec_sessions.revoke"));
    }

    static Map<String, ?> named(Turn turn) {
        return Map.of("name", turn.name());
    }

    private static void launch(Turn turn, Reply app) {
        turn.pick(Kind.APP, each -> each.id().equals(app.id()));
        turn.create(Kind.ENV, "envs.create", Map.of("name", "prod"));
        turn.send("secrets.set", Map.of("set", secret(turn, AppSpec.STORE_SECRET)));
        turn.send("deploys.create", DeployActions.deploy(turn));
    }

    static void allButStore(Turn turn, Reply reply) {
        turn.disturb(turn.id(Kind.ENV) + "/web");
        turn.disturb(turn.id(Kind.ENV) + "/worker");
    }

    private static Map<String, ?> secret(Turn turn, String key) {
        return Map.of(
                key, Map.of("base64", Base64.getEncoder().encodeToString(("value-of-" + turn.name()).getBytes(UTF_8))));
    }

    private static String otherEnv(Turn turn) {
        return turn.oneOf(turn.all(Kind.ENV)).id();
    }

    private static Map<String, ?> route(Turn turn) {
        Map<String, ?> target = turn.pick(Kind.ENV).is("name", "db")
                ? Map.of("process_type", "postgres", "port", 5432)
                : Map.of("process_type", "web", "port", 8080);
        return turn.chance(30)
                ? Map.of("kind", "tcp_raw", "listen_port", turn.random.nextInt(20000, 20010), "target", target)
                : Map.of(
                        "kind",
                        turn.oneOf("http", "tls_passthrough"),
                        "hostname",
                        turn.name() + ".localhost",
                        "target",
                        target);
    }
}
