package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.apps.secret.SecretWriter;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.postgres.archive.Archives;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.control.postgres.guest.PostgresManifest;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What the lifecycle of a database uses from the server. Thread-safe.
 *
 * @param deploy adds the deploy of a release to a draft
 */
public record Services(
        ServerContext context,
        Supplier<ClusterConfig> config,
        Databases databases,
        Archives archives,
        AppsDomain apps,
        SecretWriter secrets,
        DeployFeature deploy,
        Nodes nodes,
        Instances instances,
        GroupStatuses processes,
        InstanceCommands commands,
        Volumes volumes,
        DatabaseReferences references) {
    public DatabaseRegions regions() {
        return new DatabaseRegions(databases, volumes);
    }

    public Release release(Database database) {
        return apps.releases.require(database.org(), database.spec().releaseId());
    }

    /** Adds a new release and the spec that names it to the draft. The leader restarts the members that need it. */
    public Release update(Draft draft, Database database, ReleaseImages images, Database.Spec wanted, int restarts) {
        Release release = apps.releases.create(
                draft,
                apps.apps.require(database.org(), database.appId()).owner(),
                images,
                PostgresManifest.of(wanted.memoryBytes(), wanted.diskBytes(), restarts));
        Databases.edit(draft, database)
                .update(new DatabaseEvent.Updated(new Database.Spec(
                        release.id(),
                        images.app().imageRef(),
                        wanted.memoryBytes(),
                        wanted.diskBytes(),
                        wanted.standby(),
                        wanted.region(),
                        wanted.standbyRegion())));
        return release;
    }

    Instant now() {
        return context.clock().instant();
    }

    /**
     * Commits a change that is built from the current state of a database.
     *
     * @return whether anything was appended
     * @throws ProblemException if the change is refused
     */
    boolean change(String id, BiConsumer<Draft, Database> attempt) {
        return switch (context.system().asSystem("postgres", draft -> attempt.accept(draft, databases.get(id)))) {
            case SystemMutations.Outcome.Applied _ -> true;
            case SystemMutations.Outcome.Unchanged _ -> false;
            case SystemMutations.Outcome.Refused(Problem problem) -> throw new ProblemException(problem);
        };
    }

    /** Appends an event if the database is still in a phase. */
    void append(String id, Database.Phase phase, DatabaseEvent event) {
        change(id, (draft, database) -> {
            if (database.phase() == phase) {
                Databases.edit(draft, database).append(event);
            }
        });
    }

    static boolean isPermanent(Problem problem) {
        return !problem.code().retryable() && problem.code() != ErrorCode.CONCURRENT_UPDATE;
    }

    /** Returns the ready instance of the primary. */
    public Optional<Instance> readyInstance(Database database) {
        return readyInstance(database, database.replication().primary());
    }

    Optional<Instance> readyInstance(Database database, String member) {
        return instances.live(database.envId()).stream()
                .filter(instance -> instance.ready() && instance.processType().equals(member))
                .findFirst();
    }

    public PostgresInstance connect(Database database, BooleanSupplier abandoned) throws IOException {
        return connect(database, database.replication().primary(), abandoned);
    }

    /** @throws IOException with the cause, if no instance is ready */
    PostgresInstance connect(Database database, String member, BooleanSupplier abandoned) throws IOException {
        Optional<Instance> ready = readyInstance(database, member);
        if (ready.isEmpty()) {
            throw new IOException("its instance is not ready"
                    + processes.ofEnv(database.envId()).stream()
                            .filter(process -> process.key().processType().equals(member))
                            .flatMap(process -> process.detail().stream())
                            .findFirst()
                            .map(detail -> ": " + detail)
                            .orElse(""));
        }
        return new PostgresInstance(commands, ready.get(), abandoned);
    }

    /** Returns the text that users see for a failure. */
    static String describe(Exception failure) {
        return failure instanceof ProblemException refused
                ? refused.problem().detail()
                : requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    }
}
