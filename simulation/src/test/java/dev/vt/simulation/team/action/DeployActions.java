package dev.vt.simulation.team.action;

import static dev.vt.simulation.team.action.Action.Who.ADMIN;
import static dev.vt.simulation.team.action.Action.Who.ANYONE;
import static dev.vt.simulation.team.action.Action.Who.DEPLOYER;
import static dev.vt.simulation.team.action.Action.Who.OPERATOR;

import dev.vt.simulation.team.api.AppSpec;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Releases, deploys, approvals, scaling and previews. The rule about restarts works out what a deploy may replace. */
final class DeployActions {
    private DeployActions() {}

    static List<Action> all() {
        return List.of(
                new Action("releases.create", 4, DEPLOYER, true, DeployActions::release),
                DEPLOYER.does(18, "deploys.create", DeployActions::deploy),
                DEPLOYER.does(5, "rollbacks.create", _ -> Map.of("allow_destructive", true))
                        .after(DeployActions::pickLastDeploy),
                DEPLOYER.does(
                                5,
                                "rollbacks.create",
                                turn -> Map.of(
                                        "release_id",
                                        turn.oneOf(turn.all(Kind.DEPLOY)).text("release_id"),
                                        "allow_destructive",
                                        true))
                        .after(DeployActions::pickLastDeploy),
                inProtectedEnv(DEPLOYER.does(16, "deploy_approvals.create", DeployActions::request)),
                inProtectedEnv(ADMIN.does(14, "deploy_approvals.approve")),
                inProtectedEnv(ADMIN.does(3, "deploy_approvals.reject", _ -> Map.of("reason", "not today"))),
                inProtectedEnv(
                        OPERATOR.does(3, "deploy_approvals.override", _ -> Map.of("reason", "checkout is down"))),
                scale(8, "web"),
                scale(4, "worker"),
                scale(2, "store"),
                ANYONE.does(2, "restarts.create").restarts(Kind.ENV),
                ANYONE.does(2, "restarts.create", _ -> Map.of("process_types", List.of("web")))
                        .disturbing((turn, _) -> turn.disturb(turn.id(Kind.ENV) + "/web")),
                ANYONE.does(3, "instances.restart").restarts(Kind.INSTANCE),
                ADMIN.does(
                        5,
                        "preview_policies.set",
                        turn -> Map.of("max_previews", 2, "sleep_after_seconds", turn.chance(50) ? 0 : 60)),
                ADMIN.does(
                        2,
                        "preview_policies.set",
                        turn -> Map.of(
                                "max_previews",
                                1,
                                "database_id",
                                turn.id(Kind.DATABASE),
                                "scrub_sql",
                                "TRUNCATE users")),
                ADMIN.does(2, "preview_policies.delete"),
                DEPLOYER.does(6, "previews.up", DeployActions::preview)
                        .disturbing((turn, reply) -> turn.disturb(reply.body().text("resource/env_id"))),
                DEPLOYER.does(4, "previews.delete").restarts(Kind.PREVIEW, "env_id"));
    }

    private static Action inProtectedEnv(Action action) {
        return action.on(Kind.ENV, env -> env.flag("protected") && !env.is("name", "db", "preview"));
    }

    private static Action scale(int weight, String process) {
        return ANYONE.does(
                        weight,
                        "scale.set",
                        turn -> Map.of(
                                "scales", List.of(Map.of("process_type", process, "desired", turn.random.nextInt(3)))))
                .disturbing((turn, _) -> turn.disturb(turn.id(Kind.ENV) + "/" + process));
    }

    private static void pickLastDeploy(Turn turn) {
        List<Item> deploys = turn.all(Kind.DEPLOY);
        turn.skipUnless(!deploys.isEmpty());
        turn.use(Kind.DEPLOY, deploys.getLast());
    }

    private static Reply release(Turn turn) {
        AppSpec spec =
                turn.team.sources.getOrDefault(turn.id(Kind.APP), AppSpec.FIRST).edited(turn.random);
        Reply reply = turn.send(
                "releases.create",
                Map.of(
                        "image_ref",
                        turn.team.images.push("shop", spec.image()),
                        "manifest",
                        spec.manifest(turn.id(Kind.APP).replace('_', '-'))));
        if (reply.accepted()) {
            turn.team.releases.put(reply.id(), spec);
            turn.team.sources.put(turn.id(Kind.APP), spec);
        }
        return reply;
    }

    static Map<String, Object> deploy(Turn turn) {
        Map<String, Object> body = selection(turn);
        body.put("allow_destructive", turn.chance(90));
        return body;
    }

    private static Map<String, Object> request(Turn turn) {
        Map<String, Object> body = selection(turn);
        body.put("plan_hash", turn.read("plans.create", body).text("plan_hash"));
        body.put("allow_destructive", true);
        return body;
    }

    /** Usually a new release for all processes. */
    private static Map<String, Object> selection(Turn turn) {
        turn.pick(Kind.ENV);
        String created = turn.chance(85) ? release(turn).body().text("resource/id") : "";
        Map<String, Object> body =
                new TreeMap<>(Map.of("release_id", created.isEmpty() ? turn.id(Kind.RELEASE) : created));
        if (turn.chance(15)) {
            body.put("process_types", List.of(turn.process()));
        }
        return body;
    }

    private static Map<String, ?> preview(Turn turn) {
        AppSpec spec = new AppSpec(
                turn.random.nextInt(1, 3), turn.chance(30) ? Set.of(AppSpec.Option.RELEASE_COMMAND) : Set.of());
        return Map.of(
                "name",
                turn.oneOf("pr-1", "pr-2"),
                "image_ref",
                turn.team.images.push("shop", spec.image()),
                "manifest",
                spec.manifest("unused"));
    }
}
