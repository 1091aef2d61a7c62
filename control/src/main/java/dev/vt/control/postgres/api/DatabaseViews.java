package dev.vt.control.postgres.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.NameHistory;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.lifecycle.Members;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Builds responses, and finds the database of a request. Thread-safe. */
record DatabaseViews(Services services) {
    DatabaseResponse of(Database database) {
        return DatabaseResponse.of(
                database,
                services.databases().observation(database.id()),
                services.databases().findings(database.id()),
                host(database),
                members(database),
                services.readyInstance(database).map(Instance::id).orElse(null),
                services.context().clock().instant());
    }

    private DatabaseResponse.Nodes members(Database database) {
        Members members = new Members(services, database);
        Replication state = database.replication();
        return new DatabaseResponse.Nodes(
                members.node(state.primary()).orElse(null),
                Optional.ofNullable(state.standby()).flatMap(members::node).orElse(null));
    }

    ObjectNode json(Database database) {
        return RecordJson.write(of(database));
    }

    String host(Database database) {
        String orgId = database.org().orgId();
        String org = services.context()
                .state()
                .read(handle -> Orgs.namesById(handle, List.of(orgId)))
                .get(orgId);
        return host(database, String.valueOf(org));
    }

    /** Returns the host under each name that the org has had. */
    List<String> hosts(Database database) {
        return services
                .context()
                .state()
                .read(handle -> NameHistory.names(handle, database.org().orgId()))
                .stream()
                .map(org -> host(database, org))
                .toList();
    }

    private static String host(Database database, String org) {
        return String.join(
                ".", Database.PRIMARY_NAME, Database.ENV, Database.APP_PREFIX + database.name(), org, "vt.internal");
    }

    /** Returns the database in the path, even if it was deleted. */
    Database find(Call call) {
        return services.databases()
                .find(call.org(), call.pathParameter("database_id"))
                .orElseThrow(Refusals::notFound);
    }

    /**
     * Returns the database in the path if the caller may change it and it is not being deleted.
     *
     * @param action completes the message "… needs an admin"
     */
    Database changeable(Call call, String action) {
        Database database = services.databases().require(call.org(), call.pathParameter("database_id"));
        authorize(call, database, action);
        if (database.phase() == Database.Phase.FAILED
                || database.phase() == Database.Phase.DELETING
                || database.isDrill()) {
            String state = database.isDrill()
                    ? "is a restore drill"
                    : database.phase() == Database.Phase.FAILED ? "has failed" : "is being deleted";
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "database " + database.name() + " " + state,
                    "vt postgres describe " + database.name());
        }
        if (database.isUpgrade() && database.phase() == Database.Phase.CREATING) {
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "database " + database.name() + " is still being created",
                    "vt postgres describe " + database.name());
        }
        return database;
    }

    void authorize(Call call, Database database, String action) {
        if (isProtected(database) && !call.caller().administers(Location.of(database.owner()))) {
            throw new ProblemException(Problem.of(
                    ErrorCode.PROTECTED_ENV,
                    "database " + database.name() + " has the data of a protected environment: " + action
                            + " needs an admin of the org"));
        }
    }

    boolean isProtected(Database database) {
        return database.clients().guarded()
                || database.clients().attachments().stream()
                        .anyMatch(each -> services.apps()
                                .envs
                                .find(database.org(), each.envId())
                                .filter(Env::guarded)
                                .isPresent());
    }

    /** Returns the region if it has a node. */
    String requireRegion(String region) {
        Set<String> known = new TreeSet<>();
        services.nodes().all().forEach(node -> known.add(node.region()));
        known.remove("");
        if (!known.contains(region)) {
            throw refusal(
                    ErrorCode.NODE_NOT_ELIGIBLE,
                    "region " + region + " has no node",
                    known.isEmpty()
                            ? "omit the region; the cluster has none"
                            : "choose one of " + String.join(", ", known));
        }
        return region;
    }

    /** Runs a mutation and responds with the draft's database. */
    Reply mutate(Call call, Consumer<Draft> attempt) {
        return services.context()
                .mutations()
                .run(
                        call,
                        attempt,
                        id -> services.databases().find(call.org(), id).map(this::json));
    }

    static void audit(Draft draft, Call call, String databaseId) {
        Audit.allowed(draft, call, call.endpoint().operation(), databaseId);
    }

    static ProblemException refusal(ErrorCode code, String detail, String hint) {
        return new ProblemException(Problem.of(code, detail).withHint(hint));
    }
}
