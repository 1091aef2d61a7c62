package dev.vt.control.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Owners;
import dev.vt.control.iam.auth.Reference;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.network.route.RouteDefinition;
import dev.vt.control.network.route.Routes;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.previews.preview.Previews;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Refuses direct changes to the parts of databases and previews, for every role. The gate calls it with each request, and an operation
 * that is not named here is refused. A part is created in the same batch as its owner or later, so the check cannot race. Thread-safe.
 */
final class ManagedResources {
    /** The fields whose resource an operation does not change. */
    private static final Set<String> SOURCES = words("before_deploy_id from_env_id release_id");

    /** These inspect or restart a workload, or undo what a user has added. */
    private static final Set<String> ALWAYS = words("""
            deploy_approvals.reject exec_sessions.create exec_sessions.resume exec_sessions.revoke images.inspect
            instances.restart ipv4.disable plans.create port_forwards.create restarts.create secrets.export secrets.preview
            tasks.cancel tasks.create""");

    /** These copy or move the data, or admit a peer. On a database they need an admin. */
    private static final Set<String> MAINTENANCE = words("""
            backups.create backups.verify moves.cancel network_policies.create restores.create snapshots.create
            snapshots.delete snapshots.download volume_backup_drills.create volume_backup_policies.update volumes.adopt
            volumes.move volumes.undelete""");

    /** A preview can have its own secrets, scale within its manifest and lose a detached volume. It ends with its environment. */
    private static final Set<String> IN_PREVIEWS = words("""
            certificates.manage certificates.renew databases.attach databases.detach envs.delete envs.delete_cascade
            network_policies.delete previews.delete scale.set secrets.confirm_none secrets.copy secrets.import
            secrets.rollback secrets.rotate secrets.set volumes.delete""");

    private final StateReader state;
    private final Owners owners;
    private final Envs envs;
    private final Databases databases;
    private final Previews previews;
    private final NetworkPolicies policies;
    private final Volumes volumes;
    private final Routes routes;

    ManagedResources(ClusterDomain cluster, Volumes volumes, Routes routes) {
        this.state = cluster.context.state();
        this.owners = new Owners(state);
        this.envs = new Envs(state);
        this.databases = new Databases(state, cluster.keys, cluster.context.random());
        this.previews = new Previews(state);
        this.policies = new NetworkPolicies(state);
        this.volumes = volumes;
        this.routes = routes;
    }

    /** @throws ProblemException {@code invalid_state}, with the type of the owner in the detail {@code managed_by} */
    void check(Call call) {
        Endpoint endpoint = call.endpoint();
        if (endpoint.method() == HttpMethod.GET
                || !(endpoint.access() instanceof Access.InOrg)
                || ALWAYS.contains(endpoint.operation())) {
            return;
        }
        for (Reference reference : Reference.allOf(call)) {
            if (!SOURCES.contains(reference.field())) {
                owners.find(reference.id())
                        .filter(owner -> call.org().orgId().equals(owner.orgId()))
                        .ifPresent(owner -> check(call, reference.id(), owner));
            }
        }
    }

    private void check(Call call, String id, Owner owner) {
        if (Ids.isValid(Database.TYPE.idPrefix(), id)) {
            databases.find(call.org(), id).filter(Database::isTemporary).ifPresent(fork -> checkFork(call, fork));
        } else if (owner.appId() instanceof String appId && !removesAddition(call, id)) {
            databases
                    .runningAs(call.org(), Objects.requireNonNullElse(owner.envId(), appId))
                    .ifPresent(database -> checkDatabase(call, id, database));
            if (owner.envId() instanceof String envId) {
                previews.nameOf(appId, envId).ifPresent(name -> checkPreview(call, name, appId, envId));
            }
        }
    }

    /** Whether the call deletes something that the owner's manifest did not create, or that a user has undeleted. */
    private boolean removesAddition(Call call, String id) {
        return switch (call.endpoint().operation()) {
            case "routes.delete" ->
                routes.find(call.org(), id)
                        .filter(route -> route.definition().managedBy().equals(RouteDefinition.API))
                        .isPresent();
            case "attachments.delete" ->
                volumes.attachment(call.org(), id)
                        .filter(attachment -> !attachment.managed())
                        .isPresent();
            case "volumes.delete" ->
                volumes.find(id)
                        .filter(volume -> volume.row().deleted()
                                || volume.definition().manifestName() == null
                                || state.read(handle -> Volumes.isRecovered(handle, id)))
                        .isPresent();
            default -> false;
        };
    }

    private void checkDatabase(Call call, String id, Database database) {
        String operation = call.endpoint().operation();
        if (MAINTENANCE.contains(operation)) {
            Protection.requireAdmin(call, envs.require(call.org(), database.envId()), "maintaining a database");
            return;
        }
        boolean allowed = switch (operation) {
            case "apps.update" -> leaves(call, "name", Database.APP_PREFIX + database.name());
            case "envs.update" -> leaves(call, "name", Database.ENV) && leaves(call, "protected", "true");
            // An import needs to reach its source.
            case "egress.set" -> true;
            // Earlier releases let an admin scale a member to zero.
            case "scale.set" ->
                call.bodyObject()
                        .path("scales")
                        .valueStream()
                        .allMatch(scale -> scale.path("desired").asInt() == 1);
            case "network_policies.delete" ->
                policies.sourceOf(id, Database.PORT)
                        .flatMap(database.clients()::of)
                        .isEmpty();
            default -> false;
        };
        if (!allowed) {
            String verb = switch (operation) {
                case "routes.create", "routes.update", "ipv4.enable" -> "port-forward";
                case "network_policies.delete" -> "detach";
                case "apps.delete", "apps.delete_cascade", "envs.delete", "envs.delete_cascade" -> "delete";
                default -> "describe";
            };
            throw refusal(
                    "database",
                    "this resource belongs to the managed PostgreSQL database " + database.name()
                            + "; change or delete it with vt postgres",
                    "vt postgres " + verb + " " + database.name());
        }
    }

    private void checkPreview(Call call, String name, String appId, String envId) {
        String operation = call.endpoint().operation();
        boolean allowed = operation.equals("envs.update")
                ? leaves(call, "name", name)
                        || leaves(call, "name", envs.require(call.org(), envId).name())
                : MAINTENANCE.contains(operation) || IN_PREVIEWS.contains(operation);
        if (!allowed) {
            throw refusal(
                    "preview",
                    "this resource belongs to the preview " + name
                            + "; change its manifest or the preview policy instead",
                    "vt preview up " + name + " --app " + appId);
        }
    }

    private static void checkFork(Call call, Database fork) {
        if (!call.endpoint().operation().equals("databases.password")) {
            throw refusal(
                    "preview",
                    "database " + fork.name() + " belongs to a preview and is deleted with it",
                    "vt preview list");
        }
    }

    /** Whether a merge patch omits the field or sets it to this value. */
    private static boolean leaves(Call call, String field, String value) {
        JsonNode given = call.bodyObject().get(field);
        return given == null || given.asText().equals(value);
    }

    private static ProblemException refusal(String owner, String detail, String hint) {
        return new ProblemException(Problem.of(ErrorCode.INVALID_STATE, detail)
                .withDetails(Map.of("managed_by", owner))
                .withHint(hint));
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }
}
