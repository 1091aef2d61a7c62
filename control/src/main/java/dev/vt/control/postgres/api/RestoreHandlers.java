package dev.vt.control.postgres.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.project.Project;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.lifecycle.Creation;
import dev.vt.control.postgres.lifecycle.Drills;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.RegionName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoints that take backups, and restore them to a new database. Thread-safe. */
record RestoreHandlers(Services services, DatabaseViews views, Deploys deploys) {
    private static final int MAX_SCRUB_BYTES = 64 << 10;
    private static final int BACKUP_REQUEST_LEVEL = 6;

    /** Without a time, a deploy or {@code current}, it restores the end of the restore window. */
    record Restore(
            @Doc("The name of the new database.") @Text(pattern = DatabaseHandlers.NAME)
            String name,

            @Nullable Instant time,

            @Doc("Restores the time at which this deploy was created, before its release command.")
            @Schema.Id("dep")
            @Nullable
            String beforeDeployId,

            @Doc("Restores the present, which needs a running source.") @OmitEmpty
            boolean current,

            @Doc("SQL that runs as one transaction before any client can connect; at most 64 KiB.") @Nullable
            String scrubSql,

            @Doc("The default is the region of the source.")
            @Text(max = 32, pattern = "^" + RegionName.PATTERN + "$")
            @Nullable
            String region,

            @Doc("The default is the project of the source. Required if that was deleted.") @Schema.Id("prj") @Nullable
            String projectId)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(
                    Stream.of(time != null, beforeDeployId != null, current)
                                    .filter(given -> given)
                                    .count()
                            <= 1,
                    "/time",
                    "give at most one of time, before_deploy_id and current");
            checkScrub(checks, scrubSql);
        }
    }

    static void checkScrub(Checks checks, @Nullable String scrubSql) {
        checks.that(
                scrubSql == null
                        || (!scrubSql.isBlank()
                                && scrubSql.indexOf(0) < 0
                                && scrubSql.getBytes(UTF_8).length <= MAX_SCRUB_BYTES),
                "/scrub_sql",
                "must be SQL text of at most 64 KiB");
    }

    Reply restore(Call call) {
        Restore body = RequestReader.read(call.bodyObject(), Restore.class);
        return views.mutate(call, draft -> {
            Database source = views.find(call);
            views.authorize(call, source, "restoring");
            RestoreWindow window = window(source);
            Instant time = time(call, body, draft.now()).orElse(window.until());
            // A running source stores the missing WAL within seconds.
            Observation seen = services.databases().observation(source.id());
            boolean catchesUp = views.of(source).version() != null
                    && seen.backupError() == null
                    && window.spans()
                            .getLast()
                            .archived()
                            .timeline()
                            .equals(seen.timelines().getLast().timeline());
            if (time.isAfter(window.until())
                    ? !catchesUp || time.isAfter(draft.now())
                    : window.spanAt(time).isEmpty()) {
                throw DatabaseViews.refusal(
                        ErrorCode.BACKUP_NOT_USABLE,
                        "database " + source.name() + " can be restored " + window.describe(time) + ", but not to "
                                + time.truncatedTo(ChronoUnit.SECONDS),
                        "vt postgres restore " + source.id() + " --as " + body.name());
            }
            boolean guarded = views.isProtected(source) && body.scrubSql() == null;
            Creation copy = Creation.copyOf(
                    services,
                    source,
                    project(call, body, source),
                    body.name(),
                    new Database.Origin(source.id(), time, false, false, false),
                    guarded);
            String id =
                    (body.region() == null ? copy : copy.in(views.requireRegion(body.region()))).addTo(draft, services);
            if (body.scrubSql() != null) {
                services.databases().putScrub(draft, id, body.scrubSql());
            }
            DatabaseViews.audit(draft, call, source.id());
        });
    }

    private Project project(Call call, Restore body, Database source) {
        Projects projects = new Projects(services.context().state());
        if (body.projectId() != null) {
            TokenBinding binding = call.caller().binding();
            return projects.find(call.org(), body.projectId())
                    .filter(found -> binding == null || binding.place(found.owner()) == TokenBinding.Place.INSIDE)
                    .map(found -> projects.require(call.org(), found.id()))
                    .orElseThrow(Refusals::notFound);
        }
        Project own = projects.find(call.org(), requireNonNull(source.row().projectId()))
                .orElseThrow();
        if (own.row().deleted()) {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "project " + own.name() + " was deleted, so the restored database needs another project",
                    "vt postgres restore " + source.id() + " --as " + body.name() + " --project PROJECT");
        }
        return own;
    }

    private Optional<Instant> time(Call call, Restore body, Instant now) {
        if (body.beforeDeployId() != null) {
            return Optional.of(
                    deploys.require(call.org(), body.beforeDeployId()).row().createdAt());
        }
        return body.current() ? Optional.of(now) : Optional.ofNullable(body.time());
    }

    Reply drill(Call call) {
        return views.mutate(call, draft -> {
            Database source = views.changeable(call, "a drill");
            draft.resource(source.id());
            if (!Database.Run.isRunning(source.lastDrill())) {
                new Drills(services).start(draft, source, window(source));
            }
        });
    }

    Reply backUp(Call call) {
        return views.mutate(call, draft -> {
            Database database = views.changeable(call, "a backup");
            refuseTemporary(database);
            String store = services.archives()
                    .storeFor(database)
                    .orElseThrow(() -> DatabaseViews.refusal(
                            ErrorCode.INVALID_STATE, "the cluster has no backup store", DatabaseOverview.ADD_STORE));
            if (new Clusters(services.context().state()).require().featureLevel() < BACKUP_REQUEST_LEVEL) {
                throw DatabaseViews.refusal(
                        ErrorCode.NOT_SUPPORTED,
                        "not all servers support base backups on request yet",
                        "run the same version on every server: vt cluster servers");
            }
            draft.resource(database.id());
            Databases.edit(draft, database)
                    .update(new DatabaseEvent.BackupsChanged(new Database.Backups(
                            database.backups() == null
                                    ? store
                                    : database.backups().store(),
                            database.baseBackups(),
                            draft.now())));
        });
    }

    private static void refuseTemporary(Database source) {
        if (source.isTemporary()) {
            throw DatabaseViews.refusal(
                    ErrorCode.BACKUP_NOT_USABLE,
                    "database " + source.name() + " belongs to a preview and has no backups",
                    "vt postgres port-forward " + source.name());
        }
    }

    RestoreWindow window(Database source) {
        refuseTemporary(source);
        return services.databases()
                .window(source)
                .orElseThrow(() -> services.archives().storeFor(source).isEmpty()
                        ? DatabaseViews.refusal(
                                ErrorCode.BACKUP_NOT_USABLE,
                                "database " + source.name() + " has no backup, because the cluster has no backup store",
                                DatabaseOverview.ADD_STORE)
                        : DatabaseViews.refusal(
                                ErrorCode.BACKUP_NOT_USABLE,
                                "database " + source.name()
                                        + (source.row().deleted()
                                                ? " has no backup left"
                                                : " has no complete backup yet"),
                                "vt postgres describe " + source.id()));
    }
}
