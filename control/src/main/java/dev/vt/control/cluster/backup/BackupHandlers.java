package dev.vt.control.cluster.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of control plane backups. */
final class BackupHandlers {
    /** The request body that creates a backup. */
    record Create(@Nullable String note) {}

    private static final String PATH = "/v1/cluster/backups";
    private static final String ITEM = PATH + "/{backup_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final ClusterBackups backups;
    private final BackupDirectory files;
    private final ReadAudits reads;
    private final String self;
    /** Allows one verification at a time, because each starts its own database. */
    private final Semaphore verifying = new Semaphore(1);

    BackupHandlers(
            Mutations mutations,
            StateReader state,
            ClusterBackups backups,
            BackupDirectory files,
            ReadAudits reads,
            String self) {
        this.mutations = mutations;
        this.state = state;
        this.backups = backups;
        this.files = files;
        this.reads = reads;
        this.self = self;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access admin = Access.operator("cluster:admin");
        return List.of(
                Endpoint.list("cluster.backups.list", PATH, read, Set.of("status"), this::list),
                Endpoint.post("cluster.backups.create", PATH, admin, this::create)
                        .auditedAs("cluster_backup.create"),
                Endpoint.get(
                        "cluster.backups.get",
                        ITEM,
                        read,
                        call -> Reply.resource(find(call).json())),
                Endpoint.post("cluster.backups.verify", ITEM + "/verify", admin, this::verify)
                        .auditedAs("cluster_backup.verify")
                        .withoutKey()
                        .onThisServer());
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("cluster_backups")
                .filter(call, "status")
                .page(call, handle, (row, context) -> ClusterBackup.of(row).json()));
    }

    /** Requests a backup, which the leader then creates. Only one can be in progress. */
    private Reply create(Call call) {
        String note = Objects.requireNonNullElse(call.body(Create.class).note(), "");
        new Checks().text("/note", note, 200).done();
        return mutations.run(
                call,
                draft -> {
                    List<ClusterBackup> inProgress = backups.in(ClusterBackup.Status.REQUESTED);
                    if (!inProgress.isEmpty()) {
                        draft.refuse(Problem.of(ErrorCode.SNAPSHOT_IN_PROGRESS, "a backup is already in progress")
                                .withDetails(Map.of(
                                        "backup_id", inProgress.getFirst().id())));
                        return;
                    }
                    String id = draft.newId("cbak");
                    draft.target(ClusterBackup.key(id), 0)
                            .id("cluster_backup", id)
                            .resource(id)
                            .append(ClusterBackupEvents.created(id, note))
                            .change(Change.create("cluster_backup", id, ""))
                            .started("cluster_backup", id);
                    Audit.allowed(draft, call, "cluster_backup.create", id);
                },
                backups::json);
    }

    /** Verifies a backup. This works only on the server that created it, which has the only copy of the file. */
    private Reply verify(Call call) {
        ClusterBackup backup = find(call);
        ClusterBackup.Summary summary = backup.summary();
        if (summary == null || backup.status() != ClusterBackup.Status.SUCCEEDED) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE, "the backup is " + backup.status().wire()));
        }
        if (!self.equals(backup.serverId())) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, "the backup file is on another server")
                    .withDetails(Map.of("server_id", String.valueOf(backup.serverId())))
                    .withHint("send the request to that server with --server"));
        }
        if (!verifying.tryAcquire()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.SNAPSHOT_IN_PROGRESS, "this server is already verifying another backup"));
        }
        try {
            reads.record(call, "cluster_backup.verify", backup.id());
            List<String> differences =
                    files.has(backup.id()) ? files.verify(backup.id(), summary) : List.of("the backup file is missing");
            ObjectNode out = Json.object()
                    .put("server_id", self)
                    .put("backup_id", backup.id())
                    .put("clean", differences.isEmpty())
                    .put("last_event_id", summary.lastEventId())
                    .put("chain_hash", summary.chainHash());
            ArrayNode list = out.putArray("differences");
            differences.forEach(list::add);
            return Reply.ok(out);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot verify backup " + backup.id(), e);
        } finally {
            verifying.release();
        }
    }

    private ClusterBackup find(Call call) {
        return backups.find(call.pathParameter("backup_id")).orElseThrow(Refusals::notFound);
    }
}
