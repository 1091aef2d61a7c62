package dev.vt.control.compute.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import dev.vt.scheduler.GroupSpecHash;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Writes the desired state of groups: the rows of {@code env_placement} (one per environment) and {@code groups} (one
 * per process type). Every event of an instance also advances its group's {@code last_event_id}, so that a scheduler
 * pass planned before that event is rejected.
 */
final class GroupRows {
    private static final Set<String> ENV_EVENTS = Set.of(
            "env.created",
            "env.updated",
            "env.deleted",
            "env.desired_release_set",
            "env.scale_set",
            "env.autoscaled",
            "env.restart_requested",
            "env.scheduling_blocked",
            "env.scheduling_unblocked");

    private static final String ATTACHMENT = "attachment.";

    private static final String ENVS = """
            CREATE TABLE env_placement (
              env_id text COLLATE "C" PRIMARY KEY,
              org_id text COLLATE "C" NOT NULL,
              project_id text COLLATE "C",
              app_id text COLLATE "C",
              name text COLLATE "C" NOT NULL,
              priority integer NOT NULL,
              secrets_version_id text COLLATE "C",
              base_secrets_version_id text COLLATE "C",
                secret_changes text COLLATE "C" NOT NULL DEFAULT '{}',
                deleted boolean NOT NULL,
              last_event_id bigint NOT NULL
            )""";

    private static final String GROUPS = """
            CREATE TABLE groups (
              env_id text COLLATE "C" NOT NULL,
              process_type text COLLATE "C" NOT NULL,
              release_id text COLLATE "C",
              deploy_id text COLLATE "C",
              deploy_event_id bigint,
              env_name text COLLATE "C" NOT NULL,
              base_release_id text COLLATE "C",
                base_env_name text COLLATE "C",
                effective_hash text COLLATE "C",
              scale integer,
              restart_id text COLLATE "C",
              secrets_version_id text COLLATE "C",
              spec_hash text COLLATE "C",
              settled_at timestamptz NOT NULL,
              blocked_reason text COLLATE "C",
              blocked_detail text COLLATE "C",
              blocked_wanted integer,
              blocked_placed integer,
              blocked_since timestamptz,
              created_at timestamptz NOT NULL,
              updated_at timestamptz NOT NULL,
              last_event_id bigint NOT NULL,
              PRIMARY KEY (env_id, process_type)
            )""";

    private final VolumeLookup volumes;

    GroupRows(VolumeLookup volumes) {
        this.volumes = volumes;
    }

    static List<String> ddl() {
        return List.of(ENVS, GROUPS);
    }

    static List<Projection.ViewTable> tables() {
        return List.of(
                new Projection.ViewTable("env_placement", List.of("env_id")),
                new Projection.ViewTable("groups", List.of("env_id", "process_type")));
    }

    static boolean handles(String eventType) {
        return ENV_EVENTS.contains(eventType)
                || eventType.equals("secret_bundle.version_set")
                || eventType.startsWith(ATTACHMENT);
    }

    void apply(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        switch (event.type()) {
            case "env.created" -> insertEnv(event, tx);
            case "env.updated" -> updateEnv(event, tx);
            case "env.deleted" -> {
                env(event, tx, "deleted = true").add();
                touchAll(event, tx);
            }
            case "env.desired_release_set" -> setRelease(event, tx);
            case "env.autoscaled" -> setScale(event, tx, payload);
            case "env.scale_set" -> payload.path("scales").forEach(scale -> setScale(event, tx, scale));
            case "env.restart_requested" -> restart(event, tx);
            case "env.scheduling_blocked" -> block(event, tx);
            case "env.scheduling_unblocked" ->
                group(event, tx, payload.path("process_type").asText(), """
                        blocked_reason = NULL, blocked_detail = NULL, blocked_wanted = NULL, blocked_placed = NULL,
                        blocked_since = NULL""").add();
            case "secret_bundle.version_set" -> setSecrets(event, tx);
            case "attachment.created" ->
                rehash(event, tx, payload.path("process_type").asText());
            case "attachment.deleted" ->
                processType(event, tx).ifPresent(processType -> rehash(event, tx, processType));
            case "attachment.held", "attachment.released" ->
                processType(event, tx).ifPresent(processType -> touch(event, tx, processType));
            default -> throw new IllegalArgumentException("not a group event: " + event.type());
        }
    }

    /** Returns the process type of the attachment that the event belongs to. */
    private Optional<String> processType(StoredEvent event, Handle tx) {
        return volumes.processType(tx, event.aggregate().id());
    }

    private static OffsetDateTime at(StoredEvent event) {
        return event.occurredAt().atOffset(ZoneOffset.UTC);
    }

    private static @Nullable String envId(StoredEvent event) {
        return event.aggregate().type().equals("env")
                ? event.aggregate().id()
                : event.owner().envId();
    }

    private static void insertEnv(StoredEvent event, Handle tx) {
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO env_placement (env_id, org_id, project_id, app_id, name, priority, deleted, last_event_id)
                        VALUES (:env, :org, :project, :app, :name, 500, false, :event)""")
                .bind("env", event.aggregate().id())
                .bind("org", event.owner().orgId())
                .bind("project", event.owner().projectId())
                .bind("app", event.owner().appId())
                .bind("name", event.payload().path("name").asText())
                .bind("event", event.eventId())
                .add();
    }

    private static void updateEnv(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        env(event, tx, "name = coalesce(:name, name), priority = coalesce(:priority, priority)")
                .bind("name", payload.has("name") ? payload.get("name").asText() : null)
                .bind(
                        "priority",
                        payload.has("priority") ? payload.get("priority").asInt() : null)
                .add();
        touchAll(event, tx);
    }

    private static ViewWrites.Named env(StoredEvent event, Handle tx, String sets) {
        return ViewWrites.of(tx)
                .update("UPDATE env_placement SET " + sets + ", last_event_id = :event WHERE env_id = :env")
                .bind("env", envId(event))
                .bind("event", event.eventId());
    }

    private static ViewWrites.Named group(StoredEvent event, Handle tx, String processType, String sets) {
        return ViewWrites.of(tx)
                .update("UPDATE groups SET " + sets
                        + ", updated_at = :at, last_event_id = :event WHERE env_id = :env AND process_type = :process")
                .bind("env", envId(event))
                .bind("process", processType)
                .bind("at", at(event))
                .bind("event", event.eventId());
    }

    private static void touchAll(StoredEvent event, Handle tx) {
        ViewWrites.of(tx)
                .update("UPDATE groups SET last_event_id = :event WHERE env_id = :env")
                .bind("env", envId(event))
                .bind("event", event.eventId())
                .add();
    }

    /** Records that an instance or attachment of the group changed. */
    static void touch(StoredEvent event, Handle tx, String processType) {
        ViewWrites.of(tx)
                .update("UPDATE groups SET last_event_id = :event WHERE env_id = :env AND process_type = :process")
                .bind("env", envId(event))
                .bind("process", processType)
                .bind("event", event.eventId())
                .add();
    }

    /** Inserts the group's row unless it exists. */
    private static void ensure(StoredEvent event, Handle tx, String processType) {
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO groups (env_id, process_type, env_name, settled_at, created_at, updated_at, last_event_id)
                        SELECT env_id, :process, name, :at, :at, :at, :event FROM env_placement WHERE env_id = :env
                        ON CONFLICT (env_id, process_type) DO NOTHING""")
                .bind("env", envId(event))
                .bind("process", processType)
                .bind("at", at(event))
                .bind("event", event.eventId())
                .add();
    }

    private void setRelease(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        String processType = payload.path("process_type").asText();
        ensure(event, tx, processType);
        // The environment's name at deploy time selects the overrides, so a later rename restarts nothing.
        // A rollback can return to those of a former name.
        Optional<String> overrides = DesiredReleases.overridesName(
                tx,
                event.aggregate().id(),
                payload.path("release_id").asText(""),
                payload.path("effective_hash").asText());
        group(event, tx, processType, """
                        release_id = :release, deploy_id = :deploy, deploy_event_id = :event, effective_hash = :hash,
                        env_name = coalesce(:overrides, (SELECT name FROM env_placement WHERE env_id = :env))""")
                .bind("overrides", overrides.orElse(null))
                .bind("release", text(payload, "release_id"))
                .bind("deploy", text(payload, "deploy_id"))
                .bind("hash", text(payload, "effective_hash"))
                .add();
        if (!payload.path("selective").asBoolean()) {
            group(event, tx, processType, "base_release_id = release_id, base_env_name = env_name")
                    .add();
        }
        rehash(event, tx, processType);
    }

    private static void setScale(StoredEvent event, Handle tx, JsonNode scale) {
        String processType = scale.path("process_type").asText();
        ensure(event, tx, processType);
        group(event, tx, processType, """
                        scale = :scale,
                        settled_at = CASE WHEN scale IS DISTINCT FROM :scale THEN :at ELSE settled_at END""")
                .bind("scale", scale.path("desired").asInt())
                .add();
    }

    private void restart(StoredEvent event, Handle tx) {
        String restartId = event.payload().path("restart_id").asText();
        for (JsonNode processType : event.payload().path("process_types")) {
            ensure(event, tx, processType.asText());
            group(event, tx, processType.asText(), "restart_id = :restart")
                    .bind("restart", restartId)
                    .add();
            rehash(event, tx, processType.asText());
        }
    }

    private static void block(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        group(event, tx, payload.path("process_type").asText(), """
                        blocked_since = CASE WHEN blocked_reason = :reason THEN blocked_since ELSE :at END,
                        blocked_reason = :reason, blocked_detail = :detail, blocked_wanted = :wanted,
                        blocked_placed = :placed""")
                .bind("reason", payload.path("reason_code").asText())
                .bind("detail", payload.path("detail").asText())
                .bind("wanted", payload.path("wanted").asInt())
                .bind("placed", payload.path("placed").asInt())
                .add();
    }

    private void setSecrets(StoredEvent event, Handle tx) {
        String version = event.payload().path("version_id").asText();
        if (event.payload().has("changed_keys")) {
            ObjectNode changes = tx.createQuery("SELECT secret_changes FROM env_placement WHERE env_id = :env")
                    .bind("env", envId(event))
                    .mapTo(String.class)
                    .findOne()
                    .map(text -> (ObjectNode) Json.parse(text))
                    .orElseGet(Json::object);
            event.payload().path("changed_keys").forEach(key -> changes.put(key.asText(), version));
            env(event, tx, "secrets_version_id = :version, secret_changes = :changes")
                    .bind("version", version)
                    .bind("changes", CanonicalJson.text(changes))
                    .add();
        } else {
            env(event, tx, "secrets_version_id = :version, base_secrets_version_id = :version, secret_changes = '{}'")
                    .bind("version", version)
                    .add();
        }
        List<String> processTypes = tx.createQuery(
                        "SELECT process_type FROM groups WHERE env_id = :env ORDER BY process_type")
                .bind("env", envId(event))
                .mapTo(String.class)
                .list();
        processTypes.forEach(processType -> rehash(event, tx, processType));
    }

    /** Recomputes the group's spec hash. Instances with a different hash are replaced. */
    private void rehash(StoredEvent event, Handle tx, String processType) {
        Optional<GroupInputs> inputs = GroupInputs.read(tx, String.valueOf(envId(event)), processType);
        if (inputs.isEmpty()) {
            return;
        }
        String hash = inputs.get().hash(tx, attachments(event, tx, processType)).orElse(null);
        group(event, tx, processType, """
                        secrets_version_id = :secrets, spec_hash = :hash,
                        settled_at = CASE WHEN spec_hash IS DISTINCT FROM :hash THEN :at ELSE settled_at END""")
                .bind("secrets", inputs.get().secretsVersionId())
                .bind("hash", hash)
                .add();
    }

    private List<GroupSpecHash.Attachment> attachments(StoredEvent event, Handle tx, String processType) {
        String envId = String.valueOf(envId(event));
        return volumes
                .mounts(tx, EnvSelection.of(Set.of(envId)))
                .getOrDefault(envId + "/" + processType, List.of())
                .stream()
                .map(mount -> new GroupSpecHash.Attachment(mount.volumeId(), mount.path(), mount.readOnly()))
                .toList();
    }

    private static @Nullable String text(JsonNode payload, String name) {
        return payload.hasNonNull(name) ? payload.get(name).asText() : null;
    }
}
