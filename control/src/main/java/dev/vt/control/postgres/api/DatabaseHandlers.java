package dev.vt.control.postgres.api;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.apps.project.Project;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.DatabaseFindings;
import dev.vt.control.postgres.database.DatabaseKey;
import dev.vt.control.postgres.database.DatabaseSettings;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.ImportSource;
import dev.vt.control.postgres.guest.PostgresManifest;
import dev.vt.control.postgres.lifecycle.Creation;
import dev.vt.control.postgres.lifecycle.Members;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.RegionName;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.Sizes;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The endpoints that create, read, change, fill and delete databases. Thread-safe. */
record DatabaseHandlers(Services services, DatabaseViews views) {
    static final String NAME = "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$";

    private static final long MIN_MEMORY = 256L << 20;
    private static final long MIN_DISK = 1L << 30;
    private static final long MAX_SIZE = 1L << 46;
    private static final long DEFAULT_MEMORY = 1L << 30;
    private static final long DEFAULT_DISK = 10L << 30;

    record Create(
            @Schema.Id("prj") String projectId,
            @Text(pattern = NAME) String name,

            @Doc("The default is postgres.image in the cluster configuration.") @Text(min = 1, max = 512) @Nullable
            String image,

            @Doc("The default is 1 GiB.") @Range(min = MIN_MEMORY, max = MAX_SIZE) @Nullable
            Long memoryBytes,

            @Doc("The default is 10 GiB.") @Range(min = MIN_DISK, max = MAX_SIZE) @Nullable
            Long diskBytes,

            @Doc("Whether to run a synchronous standby on another node.") @OmitEmpty
            boolean standby,

            @Doc("The default is the cluster's default region.")
            @Text(max = 32, pattern = "^" + RegionName.PATTERN + "$")
            @Nullable
            String region,

            @Doc("PostgreSQL parameters, such as work_mem.") @OmitEmpty
            Map<@Text(max = 63) String, @Text(max = DatabaseSettings.MAX_VALUE_LENGTH) String> settings,

            @Doc("Whether apps may create further databases, for example for tests.") @OmitEmpty
            boolean allowCreateDatabase) {}

    record AddStandby(
            @Doc("The default is the region of the primary. In another one, every commit waits for a round trip.")
            @Text(max = 32, pattern = "^" + RegionName.PATTERN + "$")
            @Nullable
            String region) {}

    record Resize(
            @Range(min = MIN_MEMORY, max = MAX_SIZE) @Nullable
            Long memoryBytes,

            @Doc("It can only grow.") @Range(min = MIN_DISK, max = MAX_SIZE) @Nullable
            Long diskBytes) {}

    record Upgrade(
            @Doc("The default is the current reference, whose tag may have moved.") @Text(min = 1, max = 512) @Nullable
            String image,

            @Doc(
                    "For a newer major version or a locale conversion: the new database, which receives the data and the attachments.")
            @Text(pattern = NAME)
            @Nullable
            String name) {}

    @Ref("DatabaseLogin")
    record Login(String user, String password) {
        @Override
        public String toString() {
            return "Login[redacted]";
        }
    }

    Reply list(Call call) {
        return services.databases().page(call).reply(views::json);
    }

    /** Also returns a deleted database, because its backups can still be restored. */
    Reply get(Call call) {
        return Reply.resource(views.json(views.find(call)));
    }

    Reply create(Call call) {
        Create body = RequestReader.read(call.bodyObject(), Create.class);
        String reference = requireNonNullElse(
                body.image(), services.config().get().postgres().image());
        long memory = wholeMebibytes(requireNonNullElse(body.memoryBytes(), DEFAULT_MEMORY));
        long disk = wholeMebibytes(requireNonNullElse(body.diskBytes(), DEFAULT_DISK));
        DatabaseSettings asked = DatabaseSettings.NONE.requested(body.settings(), body.allowCreateDatabase());
        DatabaseSettings settings = asked.hasSameValues(DatabaseSettings.NONE) ? DatabaseSettings.NONE : asked;
        return views.mutate(call, draft -> {
            Project project = new Projects(services.context().state()).require(call.org(), body.projectId());
            String region = body.region() == null ? "" : views.requireRegion(body.region());
            if (body.standby()) {
                requireTwoNodes(region.isEmpty() ? services.volumes().defaultRegion() : region);
            }
            ReleaseImages images = resolve(call, reference, memory, disk);
            DatabaseViews.audit(
                    draft,
                    call,
                    new Creation(project, body.name(), images, memory, disk, null, false, region)
                            .addTo(draft, services, body.standby(), "", settings));
        });
    }

    private static long wholeMebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20) << 20;
    }

    Reply resize(Call call) {
        Resize body = RequestReader.read(call.bodyObject(), Resize.class);
        return views.mutate(call, draft -> {
            Database database = running(views.changeable(call, "resizing"));
            Database.Spec old = database.spec();
            long memory = wholeMebibytes(requireNonNullElse(body.memoryBytes(), old.memoryBytes()));
            long disk = wholeMebibytes(requireNonNullElse(body.diskBytes(), old.diskBytes()));
            if (disk < old.diskBytes()) {
                throw new ProblemException(Problem.of(
                        ErrorCode.INVALID_ARGUMENT,
                        "the disk has " + Sizes.text(old.diskBytes()) + " and cannot shrink"));
            }
            if (memory == old.memoryBytes() && disk == old.diskBytes()) {
                draft.resource(database.id());
                return;
            }
            new Members(services, database).grow(draft, disk);
            update(
                    call,
                    draft,
                    database,
                    images(database),
                    new Database.Spec(
                            old.releaseId(),
                            old.image(),
                            memory,
                            disk,
                            old.standby(),
                            old.region(),
                            old.standbyRegion()));
        });
    }

    Reply upgrade(Call call) {
        Upgrade body = RequestReader.read(call.bodyObject(), Upgrade.class);
        return views.mutate(call, draft -> {
            Database database = running(views.changeable(call, "upgrading"));
            Database.Spec old = database.spec();
            ReleaseImages current = images(database);
            ReleaseImages wanted =
                    resolve(call, requireNonNullElse(body.image(), old.image()), old.memoryBytes(), old.diskBytes());
            if (body.name() != null) {
                upgradeAs(call, draft, database, wanted, body.name());
                return;
            }
            DatabaseFindings findings = services.databases().findings(database.id());
            services.databases().putFindings(draft, database.id(), findings.withRejectedImage(null));
            if (wanted.app().imageDigest().equals(current.app().imageDigest())) {
                draft.resource(database.id());
                if (findings.rejectedImage() != null || hasOlderScripts(database)) {
                    update(call, draft, database, current, old);
                }
                return;
            }
            Optional<String> from = majorVersion(current);
            Optional<String> to = majorVersion(wanted);
            if (from.isEmpty() || !from.equals(to)) {
                throw DatabaseViews.refusal(
                        ErrorCode.IMAGE_UNSUPPORTED,
                        "both images must declare the same PG_MAJOR; the current one has " + from.orElse("none")
                                + " and the new one " + to.orElse("none"),
                        "vt postgres upgrade " + database.name() + " --image "
                                + wanted.app().imageRef() + " --as " + database.name() + "-" + to.orElse("new"));
            }
            update(call, draft, database, wanted, old);
        });
    }

    /** Whether another version of vt created its release. */
    private boolean hasOlderScripts(Database database) {
        Database.Spec spec = database.spec();
        Manifest current = PostgresManifest.of(
                spec.memoryBytes(), spec.diskBytes(), database.settings().restarts());
        return !firstMember(current)
                .files()
                .equals(firstMember(services.release(database).manifest()).files());
    }

    private static ProcessSpec firstMember(Manifest manifest) {
        return manifest.effective(Database.ENV)
                .process(Replication.MEMBERS.getFirst())
                .orElseThrow();
    }

    private void upgradeAs(Call call, Draft draft, Database source, ReleaseImages images, String name) {
        Permissions.requireScope(call, "secrets:write");
        int from = majorVersion(images(source)).map(Integer::valueOf).orElse(0);
        if (majorVersion(images).filter(to -> Integer.parseInt(to) < from).isPresent()) {
            throw new ProblemException(Problem.of(
                    ErrorCode.IMAGE_UNSUPPORTED, "the new image must have PostgreSQL " + from + " or newer"));
        }
        services.databases().upgradeOf(source.id()).ifPresent(other -> {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    source.name() + " is already being upgraded",
                    "vt postgres describe " + other.name());
        });
        Database.Origin origin = new Database.Origin(source.id(), draft.now(), true, false, false);
        Creation.copyOf(services, source, name, origin, views.isProtected(source))
                .with(images)
                .addTo(
                        draft,
                        services,
                        source.spec().standby(),
                        source.spec().standby()
                                        && !source.spec().standbyRegion().isEmpty()
                                ? services.regions().forStandby(source)
                                : "");
        DatabaseViews.audit(draft, call, source.id());
    }

    Reply setStandby(Call call, boolean wanted) {
        String asked = wanted && call.bodyBytes().length > 0
                ? RequestReader.read(call.bodyObject(), AddStandby.class).region()
                : null;
        return views.mutate(call, draft -> {
            Database database = running(views.changeable(call, "changing the standby"));
            Database.Spec old = database.spec();
            draft.resource(database.id());
            if (wanted == old.standby()) {
                if (asked != null && !asked.equals(services.regions().forStandby(database))) {
                    throw DatabaseViews.refusal(
                            ErrorCode.INVALID_STATE,
                            "database " + database.name() + " already has a standby, in another region",
                            "vt postgres standby remove " + database.name());
                }
                return;
            }
            String region = services.regions().ofPrimary(database);
            String apart = asked == null || asked.equals(region) ? "" : views.requireRegion(asked);
            if (wanted && apart.isEmpty()) {
                requireTwoNodes(region);
            }
            update(
                    call,
                    draft,
                    database,
                    images(database),
                    new Database.Spec(
                            old.releaseId(), old.image(), old.memoryBytes(), old.diskBytes(), wanted, region, apart));
        });
    }

    private void requireTwoNodes(String region) {
        if (services.nodes().all().stream()
                        .filter(node -> node.region().equals(region))
                        .count()
                < 2) {
            throw DatabaseViews.refusal(
                    ErrorCode.NODE_NOT_ELIGIBLE,
                    "a standby needs a second node" + (region.isEmpty() ? "" : " in region " + region),
                    "vt nodes list");
        }
    }

    /** A server cannot start on the data directory of another major version. */
    private static Optional<String> majorVersion(ReleaseImages images) {
        return images.app()
                .imageConfig()
                .path("env")
                .valueStream()
                .map(JsonNode::asText)
                .filter(variable -> variable.matches("PG_MAJOR=\\d{1,3}"))
                .map(variable -> variable.substring("PG_MAJOR=".length()))
                .findFirst();
    }

    private ReleaseImages resolve(Call call, String reference, long memory, long disk) {
        ReleaseImages images = ReleaseImages.resolve(
                reference,
                PostgresManifest.of(memory, disk, 0),
                each -> services.apps().images.resolve(call.org(), each));
        if (!reference.equals(services.config().get().postgres().image())) {
            services.deploy().requireAllowed(call.org().orgId(), images);
        }
        return images;
    }

    private ReleaseImages images(Database database) {
        return services.release(database).images();
    }

    private void update(Call call, Draft draft, Database database, ReleaseImages images, Database.Spec wanted) {
        Release release = services.update(
                draft, database, images, wanted, database.settings().restarts());
        draft.rehearse(trial -> services.deploy()
                .startProcess(
                        trial,
                        services.apps().envs.require(call.org(), database.envId()),
                        release,
                        database.replication().primary()));
        DatabaseViews.audit(draft, call, database.id());
    }

    private static Database running(Database database) {
        if (database.phase() != Database.Phase.RUNNING) {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    "database " + database.name() + " is still being created",
                    "vt postgres describe " + database.name());
        }
        return database;
    }

    Reply startImport(Call call) {
        ImportSource source =
                RequestReader.read(call.bodyObject(), ImportRequest.class).source();
        return views.mutate(call, draft -> {
            Database database = running(views.changeable(call, "importing"));
            if (Database.Run.isRunning(database.lastImport())) {
                throw DatabaseViews.refusal(
                        ErrorCode.INVALID_STATE,
                        "an import into " + database.name() + " is running",
                        "vt postgres describe " + database.name());
            }
            services.databases().setImportSource(draft, database.id(), source);
            Databases.edit(draft, database)
                    .update(new DatabaseEvent.ImportChanged(Database.Run.started(draft.newId("import"), draft.now())));
            DatabaseViews.audit(draft, call, database.id());
        });
    }

    /** The password works only through a port forward, which needs the same permissions. */
    Reply password(Call call) {
        Database database = running(views.changeable(call, "reading the password"));
        Protection.requireAdmin(
                call, services.apps().envs.require(call.org(), database.envId()), "connecting to a database");
        if (services.context()
                        .system()
                        .run(call.caller().actor(), draft -> DatabaseViews.audit(draft, call, database.id()))
                instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        return Reply.ok(RecordJson.write(new Login(
                DatabaseKey.ADMIN, services.databases().key(database.id()).password(DatabaseKey.ADMIN))));
    }

    Reply delete(Call call) {
        return views.mutate(call, draft -> {
            Database database = views.find(call);
            views.authorize(call, database, "deleting");
            draft.resource(database.id());
            if (database.phase() == Database.Phase.DELETING) {
                return;
            }
            for (Database.Attachment attachment : database.clients().attachments()) {
                Env env = services.apps()
                        .envs
                        .find(call.org(), attachment.envId())
                        .orElseThrow();
                if (!env.row().deleted()) {
                    String app = services.apps()
                            .apps
                            .require(call.org(), requireNonNull(env.row().appId()))
                            .name();
                    throw DatabaseViews.refusal(
                            ErrorCode.IN_USE,
                            "database " + database.name() + " is attached to " + app + "/" + env.name(),
                            "vt postgres detach " + database.name() + " --app " + app + " --env " + env.name());
                }
            }
            Databases.edit(draft, database).append(new DatabaseEvent.DeletionRequested());
            draft.change(Change.delete("database", database.id(), database.name()));
            DatabaseViews.audit(draft, call, database.id());
        });
    }
}
