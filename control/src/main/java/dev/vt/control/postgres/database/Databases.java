package dev.vt.control.postgres.database;

import dev.vt.backup.recovery.Catalog;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.network.overlay.ProcessNames;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads databases, and reads and writes their side records. Thread-safe. */
public final class Databases extends ResourceQueries<Database> {
    private static final String OBSERVATION = "database_observation";
    private static final String FINDINGS = "database_findings";
    private static final String RETAINED = "id IN (SELECT key FROM log.side_records WHERE kind = ?)";

    /** SQL that a restored copy runs before clients can connect. It may set passwords, so it is encrypted. */
    private record Scrub(String sql) {}

    private final RecordVault vault;

    public Databases(StateReader state, KeyWrapper keys, SecureRandom random) {
        super(state, Database.TYPE);
        this.vault = new RecordVault("database_secret", "vt-database-secret-v1", state, keys, random);
    }

    public SealedRecords sealedRecords() {
        return vault.records();
    }

    public static Edit<DatabaseEvent> edit(Draft draft, Database database) {
        return Database.TYPE.edit(draft, DatabaseEvent.CODEC, database);
    }

    public static void changeTopology(Draft draft, Database database, Replication next, @Nullable String fault) {
        edit(draft, database)
                .update(new DatabaseEvent.TopologyChanged(database.topology().next(next, fault, draft.now())));
    }

    /** Gives the primary the name that clients use, whichever member it is. Members find each other by the same names. */
    public static Map<String, Function<String, ProcessNames.Published>> processNames(
            Handle handle, List<String> envIds) {
        return handle.createQuery("SELECT * FROM databases WHERE own_env_id = ANY(:envs)")
                .bindArray("envs", String.class, envIds)
                .map((row, _) -> Database.of(row))
                .collectToMap(Database::envId, database -> database.topology()::publish);
    }

    /** Also returns a deleted database. */
    public Database get(String id) {
        return select("id = ?", id).getFirst();
    }

    /** Returns the names of the undeleted databases, by the environment in which each runs. */
    public static Map<String, String> namesByEnv(Handle handle) {
        return handle.createQuery("SELECT * FROM databases WHERE deleted_at IS NULL")
                .map((row, _) -> Database.of(row))
                .collect(Collectors.toMap(Database::envId, Database::name));
    }

    public ListQuery.Rows<Database> page(Call call) {
        return state.read(handle -> ListQuery.of("databases")
                .in(call.org())
                .live(call)
                .filter(call, "name")
                .filter(call, "project_id")
                .rows(call, handle, (row, _) -> Database.of(row), Database::id));
    }

    /** Returns the database that runs as this app or environment. */
    public Optional<Database> runningAs(OrgScope org, String id) {
        return select("org_id = ? AND ? IN (own_app_id, own_env_id) AND deleted_at IS NULL", org.orgId(), id).stream()
                .findFirst();
    }

    public List<Database> live() {
        return select("deleted_at IS NULL");
    }

    /** Returns the roles and passwords with which an environment connects to its databases. */
    public List<String> loginsOf(String envId) {
        return live().stream()
                .flatMap(database -> database.clients().of(envId).stream()
                        .flatMap(each ->
                                Stream.of(each.role(), key(database.id()).password(each.role()))))
                .toList();
    }

    /** Returns the deleted databases whose backups still exist. */
    public List<Database> deletedWithBackups() {
        return select("deleted_at IS NOT NULL AND " + RETAINED, OBSERVATION);
    }

    /** Returns the releases whose images a start or a restore needs, also for deleted databases that still have backups. */
    public static Set<String> releaseIds(Handle handle) {
        return handle.select("SELECT * FROM databases WHERE deleted_at IS NULL OR " + RETAINED, OBSERVATION)
                .map((row, _) -> Database.of(row).spec().releaseId())
                .set();
    }

    public List<Database> in(String projectId) {
        return select("project_id = ? AND deleted_at IS NULL", projectId);
    }

    /** Returns the copies that are being restored from a database. */
    public List<Database> restoringFrom(String id) {
        return select("deleted_at IS NULL AND phase = 'creating'").stream()
                .filter(copy ->
                        copy.origin() != null && copy.origin().databaseId().equals(id))
                .toList();
    }

    /** Returns the database that is being created to replace this one. */
    public Optional<Database> upgradeOf(String id) {
        return restoringFrom(id).stream().filter(Database::isUpgrade).findFirst();
    }

    public Observation observation(String id) {
        return state.side(OBSERVATION, id)
                .map(record -> RecordJson.read(Json.parse(record.content()), Observation.class))
                .orElse(Observation.NONE);
    }

    public void observe(Draft draft, String id, Observation observation) {
        draft.side(new SideOperation.Put(OBSERVATION, id, Json.bytes(RecordJson.write(observation)), null));
    }

    public DatabaseFindings findings(String id) {
        return state.side(FINDINGS, id)
                .map(record -> RecordJson.read(Json.parse(record.content()), DatabaseFindings.class))
                .orElse(DatabaseFindings.NONE);
    }

    public void putFindings(Draft draft, String id, DatabaseFindings findings) {
        if (!findings.equals(findings(id))) {
            draft.side(new SideOperation.Put(FINDINGS, id, Json.bytes(RecordJson.write(findings)), null));
        }
    }

    public Optional<RestoreWindow> window(Database database) {
        return RestoreWindow.of(
                database.baseBackups(), observation(database.id()).timelines());
    }

    public void putKey(Draft draft, String id, DatabaseKey key) {
        vault.put(draft, id + "/key", key);
    }

    public DatabaseKey key(String id) {
        return vault.open(id + "/key", DatabaseKey.class).orElseThrow(Refusals::deleted);
    }

    public void putScrub(Draft draft, String id, String sql) {
        vault.put(draft, id + "/scrub", new Scrub(sql));
    }

    public String scrub(String id) {
        return vault.open(id + "/scrub", Scrub.class).map(Scrub::sql).orElse("");
    }

    /** @param source null to delete it */
    public void setImportSource(Draft draft, String id, @Nullable ImportSource source) {
        if (source == null) {
            vault.delete(draft, id + "/import");
        } else {
            vault.put(draft, id + "/import", source);
        }
    }

    public ImportSource importSource(String id) {
        return vault.open(id + "/import", ImportSource.class).orElseThrow(Refusals::deleted);
    }

    /** Deletes all side records of a database. Its backups are then unreadable. */
    public void forget(Draft draft, String id) {
        List.of("/key", "/scrub", "/import").forEach(suffix -> vault.delete(draft, id + suffix));
        draft.side(new SideOperation.Delete(OBSERVATION, id));
        draft.side(new SideOperation.Delete(FINDINGS, id));
    }

    /** Returns the databases that have a base backup. */
    public List<Catalog.Subject> catalog() {
        return Stream.concat(live().stream(), deletedWithBackups().stream())
                .filter(database -> !database.baseBackups().isEmpty())
                .flatMap(database -> catalogEntry(database).stream())
                .toList();
    }

    private Optional<Catalog.Subject> catalogEntry(Database database) {
        String store = Objects.requireNonNull(database.backups()).store();
        List<Catalog.Backup> listed = database.baseBackups().stream()
                .map(base -> Catalog.Backup.of(
                        base.id(), base.consistentAt(), store, new Catalog.Base(base.parts(), base.firstSegment())))
                .toList();
        return vault.open(database.id() + "/key", DatabaseKey.class)
                .map(key -> new Catalog.Subject(
                        Catalog.Kind.DATABASE,
                        database.id(),
                        database.row().orgId(),
                        database.name(),
                        HexFormat.of().formatHex(key.secret()),
                        null,
                        listed));
    }
}
