package dev.vt.control.postgres.lifecycle;

import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.DatabaseFindings;
import dev.vt.control.postgres.database.DatabaseSettings;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.guest.Administration;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.deploy.StartFailure;
import dev.vt.scheduler.view.InstanceStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the settings and privileges of one running database, and ends its rotations and unusable upgrades. Used by one thread at a time. */
final class Upkeep {
    private static final Logger log = LoggerFactory.getLogger(Upkeep.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

    /** An instance that does not receive the secret is not replaced, so the wait needs a limit. */
    private static final Duration MAX_ROTATION = Duration.ofHours(1);

    /** A start of an instance, and the revision of the settings. */
    private record Configured(String instanceId, String bootId, int restartCount, int revision) {}

    private final Services services;
    private @Nullable Configured configured;
    private @Nullable String lastFailure;
    private Instant nextCheck = Instant.MIN;

    Upkeep(Services services) {
        this.services = services;
    }

    /** Returns whether the next pass should follow soon. A failure is left to that pass, because it must not stop the backup. */
    boolean run(Database database, PostgresInstance primary) {
        try {
            endRotations(database);

            configure(database, primary);
            lastFailure = null;
            return database.settings().pending();
        } catch (IOException | ProblemException e) {
            boolean first = lastFailure == null;
            if (!Services.describe(e).equals(lastFailure)) {
                log.warn("cannot configure a database yet database={} cause={}", database.id(), Services.describe(e));
            }
            lastFailure = Services.describe(e);
            return first;
        }
    }

    private void configure(Database database, PostgresInstance primary) throws IOException {
        DatabaseSettings settings = database.settings();
        Instance instance = primary.instance();
        Configured wanted =
                new Configured(instance.id(), instance.bootId(), instance.restartCount(), settings.revision());
        boolean changed = !wanted.equals(configured);
        if (!changed && !settings.pending() && services.now().isBefore(nextCheck)) {
            return;
        }
        Administration administration = new Administration(primary);
        Administration.Configuration found = administration.configure(settings);
        if (changed) {
            administration.grantPrivileges(settings);
        }
        configured = wanted;
        nextCheck = services.now().plus(CHECK_EVERY);
        boolean restart = settings.pending() && !found.pendingRestart().isEmpty();
        if (restart && changed) {
            // The standby restarts first, and receives the file from the primary before the next pass.
            return;
        }
        change(database, draft -> {
            services.databases().putFindings(draft, database.id(), findings(database, found, restart));
            DatabaseSettings applied = settings.applied(found.parameters(), found.allowCreateDatabase(), restart);
            if (restart) {
                services.update(
                        draft, database, services.release(database).images(), database.spec(), applied.restarts());
            }
            if (settings.pending() || !applied.hasSameValues(settings)) {
                Databases.edit(draft, database).append(new DatabaseEvent.SettingsChanged(applied));
            }
        });
    }

    private DatabaseFindings findings(Database database, Administration.Configuration found, boolean restarting) {
        DatabaseFindings old = services.databases().findings(database.id());
        DatabaseFindings.Rejection rejection = old.rejectedSetting();
        if (found.rejected() == null) {
            rejection = null;
        } else if (rejection == null || !rejection.detail().equals(found.rejected())) {
            rejection = new DatabaseFindings.Rejection(found.rejected(), services.now());
        }
        return new DatabaseFindings(
                restarting ? List.of() : found.pendingRestart(),
                found.staleCollations(),
                rejection,
                old.rejectedImage());
    }

    /** Needs no running primary. A standby receives the image first, so its primary is not interrupted. */
    void revertUnusableImage(Database database, BooleanSupplier abandoned) {
        String working = services.databases().observation(database.id()).releaseId();
        if (working == null || working.equals(database.spec().releaseId())) {
            return;
        }
        ReleaseImages previous = images(database, working);
        ReleaseImages wanted = services.release(database).images();
        if (previous.equals(wanted)) {
            return;
        }
        try {
            for (Instance instance : services.instances().live(database.envId())) {
                Optional<String> cause = images(database, instance.releaseId()).equals(wanted)
                        ? whyUnusable(database, instance, abandoned)
                        : Optional.empty();
                if (cause.isPresent()) {
                    revert(
                            database,
                            previous,
                            "the upgrade to " + database.spec().image() + " was reverted: " + cause.get());
                    return;
                }
            }
        } catch (IOException | ProblemException e) {
            log.debug(
                    "cannot check the image of a database yet database={} cause={}",
                    database.id(),
                    Services.describe(e));
        }
    }

    private Optional<String> whyUnusable(Database database, Instance instance, BooleanSupplier abandoned)
            throws IOException {
        if (instance.ready()) {
            return new Administration(services.connect(database, instance.processType(), abandoned)).whyUnusable();
        }
        if (instance.status() == InstanceStatus.FAILED
                && instance.releaseId().equals(database.spec().releaseId())) {
            return Optional.of("its instance failed with " + instance.statusReason()
                    + (instance.detail() == null ? "" : ": " + instance.detail()));
        }
        return services.processes().ofEnv(database.envId()).stream()
                .flatMap(process -> process.failure().stream())
                .filter(failure -> failure.instanceId().equals(instance.id()))
                .map(StartFailure::detail)
                .findFirst();
    }

    private ReleaseImages images(Database database, String releaseId) {
        return services.apps().releases.require(database.org(), releaseId).images();
    }

    private void revert(Database database, ReleaseImages previous, String detail) {
        change(database, draft -> {
            services.update(
                    draft,
                    database,
                    previous,
                    database.spec(),
                    database.settings().restarts());
            DatabaseFindings findings = services.databases()
                    .findings(database.id())
                    .withRejectedImage(new DatabaseFindings.Rejection(detail, draft.now()));
            services.databases().putFindings(draft, database.id(), findings);
        });
    }

    private void endRotations(Database database) {
        List<Database.Rotation> needed = database.rotations().running().stream()
                .filter(rotation -> database.clients().of(rotation.envId()).isPresent()
                        && services.now().isBefore(rotation.startedAt().plus(MAX_ROTATION))
                        && services.instances().live(rotation.envId()).stream()
                                .anyMatch(
                                        instance -> !instance.row().createdAt().isAfter(rotation.startedAt())))
                .toList();
        if (!needed.equals(database.rotations().running())) {
            change(
                    database,
                    draft -> Databases.edit(draft, database)
                            .append(new DatabaseEvent.RotationsChanged(new Database.Rotations(needed))));
        }
    }

    /** Skips the change if the snapshot is out of date. The next pass repeats it. */
    private void change(Database database, Consumer<Draft> attempt) {
        services.change(database.id(), (draft, current) -> {
            if (current.row().resourceVersion() == database.row().resourceVersion()) {
                draft.expect(current.key(), current.row().resourceVersion());
                attempt.accept(draft);
            } else {
                nextCheck = Instant.MIN;
            }
        });
    }
}
