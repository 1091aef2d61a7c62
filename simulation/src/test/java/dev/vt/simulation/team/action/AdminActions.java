package dev.vt.simulation.team.action;

import static dev.vt.simulation.team.action.Action.Who.ADMIN;
import static dev.vt.simulation.team.action.Action.Who.OPERATOR;

import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Team;
import java.util.List;
import java.util.Map;

/** The org, access, billing and the cluster. Changes of access concern guests, so that the actors keep their roles. */
final class AdminActions {
    private AdminActions() {}

    static List<Action> all() {
        return List.of(
                OPERATOR.does(4, "orgs.update", AppActions::named),
                OPERATOR.does(2, "orgs.update", turn -> Map.of("developers_may_exec", turn.chance(50))),
                OPERATOR.does(5, "org_policy.set", turn -> Team.policy(turn.chance(70))),
                OPERATOR.does(
                        2,
                        "quotas.set",
                        turn -> Map.of("tier", turn.oneOf("unlimited", "standard"), "note", "new contract")),
                OPERATOR.does(3, "users.create", turn -> Map.of("email", turn.name() + "@guest.example.com"))
                        .upTo(7, Kind.USER),
                onGuest(OPERATOR.does(2, "users.update", turn -> Map.of("email", turn.name() + "@guest.example.com"))),
                onGuest(OPERATOR.does(1, "users.disable")),
                onGuest(OPERATOR.does(2, "users.enable")),
                onGuest(OPERATOR.does(1, "users.invite")),
                onGuest(OPERATOR.does(1, "users.operator", turn -> Map.of("operator", turn.chance(50)))),
                onGuest(ADMIN.does(
                        3,
                        "members.add",
                        turn -> Map.of("email", turn.pick(Kind.USER).text("email"), "role", "developer"))),
                ADMIN.does(2, "members.update", turn -> Map.of("role", turn.oneOf("admin", "readonly")))
                        .on(Kind.MEMBER, AdminActions::isGuest),
                ADMIN.does(2, "members.remove").on(Kind.MEMBER, AdminActions::isGuest),
                onGuest(ADMIN.does(
                        4,
                        "grants.create",
                        turn -> Map.of(
                                "email",
                                turn.pick(Kind.USER).text("email"),
                                "role",
                                turn.chance(50)
                                        ? "developer"
                                        : turn.pick(Kind.ROLE).text("name"),
                                "resource",
                                resource(turn)))),
                ADMIN.does(2, "grants.delete"),
                ADMIN.does(2, "roles.create", turn -> Map.of("name", turn.name(), "scopes", List.of("envs:read"))),
                ADMIN.does(2, "roles.update", turn -> Map.of("scopes", List.of(turn.oneOf("envs:read", "logs:read")))),
                ADMIN.does(2, "roles.delete"),
                ADMIN.does(
                        2,
                        "service_principals.create",
                        turn -> Map.of(
                                "name", turn.name(), "scopes", List.of("envs:read"), "resource", resource(turn))),
                onOtherPrincipal(
                        ADMIN.does(2, "service_principals.update", turn -> Map.of("resource", resource(turn)))),
                onOtherPrincipal(ADMIN.does(2, "service_principals.rotate")),
                onOtherPrincipal(ADMIN.does(1, "service_principals.delete")),
                ADMIN.does(
                        2,
                        "tokens.create",
                        turn -> Map.of(
                                "name", turn.name(), "scopes", List.of("envs:read"), "resource", resource(turn))),
                ADMIN.does(
                        2,
                        "access_reviews.create",
                        turn -> Map.of(
                                "digest",
                                turn.read("access_reviews.report", Map.of()).text("digest"))),
                OPERATOR.does(2, "tokens.revoke"),
                ADMIN.does(
                        2,
                        "trust_rules.create",
                        turn -> Map.of(
                                "principal_id",
                                turn.id(Kind.PRINCIPAL),
                                "match",
                                Map.of(
                                        "provider",
                                        "gitlab",
                                        "issuer",
                                        "https://gitlab.com",
                                        "claims",
                                        Map.of(
                                                "project_id",
                                                "42",
                                                "pipeline_source",
                                                "push",
                                                "ref",
                                                turn.name(),
                                                "ref_protected",
                                                "true")))),
                ADMIN.does(2, "trust_rules.delete"),
                OPERATOR.does(1, "org_policy.preview", _ -> Team.policy(true)),
                OPERATOR.does(
                        2,
                        "prices.set",
                        turn -> Map.of("currency", "EUR", "prices", Map.of("memory", turn.oneOf("4", "5")))),
                OPERATOR.does(2, "budgets.set", turn -> Map.of("amount", turn.oneOf("1", "100"))),
                OPERATOR.does(1, "budgets.unset"),
                OPERATOR.does(2, "project_budgets.set", turn -> Map.of("amount", turn.oneOf("1", "100"))),
                OPERATOR.does(1, "project_budgets.unset"),
                OPERATOR.does(
                        2,
                        "config.set",
                        turn -> turn.team.configWith(Map.of(
                                "retention.history_days",
                                turn.random.nextInt(2, 30),
                                "scheduler.strategy",
                                turn.oneOf("spread", "binpack"),
                                "network.dns_ttl_seconds",
                                turn.random.nextInt(1, 9)))),
                OPERATOR.does(1, "config.rollback", AdminActions::previousConfig),
                OPERATOR.does(3, "nodes.update", turn -> Map.of("labels", Map.of("rack", turn.name()))),
                oneNodeAtATime(OPERATOR.does(3, "nodes.drain").restarts(Kind.NODE)),
                oneNodeAtATime(OPERATOR.does(1, "nodes.disable").restarts(Kind.NODE)),
                OPERATOR.does(10, "nodes.activate").on(Kind.NODE, node -> !node.is("state", "active")));
    }

    private static boolean isGuest(Item user) {
        return user.text("email").contains("@guest.");
    }

    private static Action onGuest(Action action) {
        return action.on(Kind.USER, AdminActions::isGuest);
    }

    private static Action onOtherPrincipal(Action action) {
        return action.on(Kind.PRINCIPAL, principal -> !principal.is("name", "ci"));
    }

    private static Action oneNodeAtATime(Action action) {
        return action.after(
                turn -> turn.skipUnless(turn.all(Kind.NODE).stream().allMatch(node -> node.is("state", "active"))));
    }

    private static String resource(Turn turn) {
        return turn.id(turn.oneOf(List.of(Kind.PROJECT, Kind.APP, Kind.ENV)));
    }

    /** Never returns to the defaults, which lack the settings of the lab. */
    private static Map<String, ?> previousConfig(Turn turn) {
        long previous = turn.read("config.get", Map.of()).number("resource_version") - 1;
        turn.skipUnless(previous > 2);
        return Map.of("to_revision", previous);
    }
}
