package dev.vt.control.storage.volumebackup;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.JobCredentialsRequest;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.testing.LogCapture;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots, backups and restores over HTTP and the link of a node; the test plays the node's part of each job. */
class VolumeJobHandlersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final long GIB = 1L << 30;
    private static final String SHA = "9c1e6f4d0b7a2c58e3f1d6b9a4870c25f3e8d1b6a7c09542e6f81b3d7a5c0e94";

    private Shop shop;
    private TestNode node;
    private String volume;
    private int audits;

    @BeforeEach
    void make() {
        shop = Shop.on(server);
        node = TestNode.on(server, "worker-" + NAMES.incrementAndGet());
        await(
                "active",
                () -> server.operator()
                        .get("/v1/nodes/" + node.id())
                        .json()
                        .path("state")
                        .asText()
                        .equals("active"));
        volume = shop.client()
                .post(
                        shop.org() + "/volumes",
                        Json.object()
                                .put("name", "data")
                                .put("size_bytes", 2 * GIB)
                                .put("backup_enabled", false))
                .id();
        await("made", () -> get("/volumes/" + volume).path("status").asText().equals("available"));
    }

    @AfterEach
    void leave() {
        node.close();
    }

    private JsonNode get(String path) {
        return shop.client().get(shop.org() + path).json();
    }

    private void store() {
        ObjectNode document = Json.object();
        document.putObject("document").putObject("backup").putArray("stores").add("main=dir:/srv/vt-backups");
        TestReply set = server.operator().ifMatch(0).put("/v1/cluster/config", document);
        assertThat(set.status()).as(set.toString()).isEqualTo(200);
    }

    private TestReply snapshot() {
        return shop.client().post(shop.org() + "/volumes/" + volume + "/snapshots", Json.object());
    }

    private TestReply backup() {
        return shop.client().post(shop.org() + "/volumes/" + volume + "/backups", Json.object());
    }

    private Optional<VolumeJob> job(String id) {
        return Objects.requireNonNull(node.plan()).jobs().stream()
                .filter(job -> job.jobId().equals(id))
                .findFirst();
    }

    private Optional<VolumeJob> job(VolumeJob.Kind kind) {
        return Objects.requireNonNull(node.plan()).jobs().stream()
                .filter(job -> job.kind() == kind)
                .findFirst();
    }

    private VolumeJob planned(String id) {
        await("job " + id, () -> job(id).isPresent());
        return job(id).orElseThrow();
    }

    private void finish(String id, String status, String reason) {
        node.reportJob(JobStatus.newBuilder()
                .setJobId(id)
                .setStatus(status)
                .setReasonCode(reason)
                .setConsistency(id.startsWith("snap_") ? "crash" : "")
                .setSizeBytes(2 * GIB)
                .setPlaintextSha256(id.startsWith("snap_") ? "" : SHA));
        await("job " + id + " ended", () -> job(id).isEmpty());
    }

    @Test
    void aDownloadNeedsACompleteSnapshotAndFollowsTheRulesOfExec() {
        String id = snapshot().id();
        String download = shop.org() + "/snapshots/" + id + "/download";
        assertThat(shop.client().post(download, Json.object()).code()).isEqualTo("invalid_state");
        planned(id);
        finish(id, "succeeded", "");

        TestReply granted = shop.client().post(download, Json.object());
        assertThat(granted.json().at("/resource/instance_id").asText()).isEqualTo(id);
        await("audited", () -> get("/audit").findValuesAsText("action").contains("snapshot.download"));
        Shop stranger = shop.inAnotherOrg("stranger");
        assertThat(stranger.client()
                        .post(stranger.org() + "/snapshots/" + id + "/download", Json.object())
                        .code())
                .isEqualTo("not_found");

        shop.confirmNone();
        shop.deployed("web", Shop.MANIFEST);
        TestReply attached = shop.client()
                .post(
                        shop.env() + "/attachments",
                        Json.object()
                                .put("volume_id", volume)
                                .put("process_type", "web")
                                .put("mount_path", "/data"));
        assertThat(attached.status()).as(attached.toString()).isEqualTo(201);
        shop.client().patch(shop.env(), Json.object().put("protected", true));
        assertThat(shop.client().post(download, Json.object()).code()).isEqualTo("protected_env");
        assertThat(shop.client()
                        .post(download, Json.object().put("reason", "leaving"))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void aSnapshotIsAJobOfTheHomeNodeAndStays() {
        TestReply started = snapshot();
        assertThat(started.status()).as(started.toString()).isEqualTo(202);
        VolumeJob job = planned(started.id());
        assertThat(job.kind()).isEqualTo(VolumeJob.Kind.SNAPSHOT);
        assertThat(snapshot().code()).isEqualTo("snapshot_in_progress");
        finish(started.id(), "succeeded", "");
        assertThat(get("/snapshots/" + started.id()).path("consistency").asText())
                .isEqualTo("crash");
        await(
                "kept on the node",
                () -> Objects.requireNonNull(node.plan())
                        .volumes()
                        .getFirst()
                        .snapshots()
                        .equals(List.of(started.id())));

        for (int i = 0; i < 2; i++) {
            String more = snapshot().id();
            planned(more);
            finish(more, "succeeded", "");
        }
        assertThat(snapshot().code()).isEqualTo("quota_exceeded");
        assertThat(shop.client()
                        .delete(shop.org() + "/snapshots/" + started.id())
                        .status())
                .isEqualTo(200);
        await(
                "freed",
                () -> !Objects.requireNonNull(node.plan())
                        .volumes()
                        .getFirst()
                        .snapshots()
                        .contains(started.id()));
    }

    @Test
    void aFailedSnapshotDoesNotBlockTheNext() {
        String first = snapshot().id();
        planned(first);
        finish(first, "failed", "driver_error");
        assertThat(get("/snapshots/" + first).path("reason_code").asText()).isEqualTo("driver_error");
        assertThat(snapshot().status()).isEqualTo(202);
    }

    @Test
    void withoutAStoreThereIsNoBackup() {
        assertThat(backup().code()).isEqualTo("not_supported");
    }

    /** Snapshot, transfer, and restore to a new volume that cannot be used until it is verified. */
    @Test
    void aKeyThatIsCreatedAfterARestoreGetsARepositoryOfItsOwn() {
        server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> draft.side(
                                new SideOperation.Put("recovery", "epoch", Json.bytes(Json.object()), null)));
        store();
        TestReply started = backup();
        String snapshotId = started.json().at("/resource/snapshot_id").asText();
        planned(snapshotId);
        finish(snapshotId, "succeeded", "");
        assertThat(planned(started.id()).repository()).matches(".*/" + volume + "-[0-9a-f]{12}");
        assertThat(credentials(node, started.id()).getRepositoryPassword().size())
                .isEqualTo(64);
    }

    @Test
    void aBackupIsRestoredToANewVolume() {
        store();
        TestReply started = backup();
        assertThat(started.status()).as(started.toString()).isEqualTo(202);
        String snapshotId = started.json().at("/resource/snapshot_id").asText();
        planned(snapshotId);
        assertThat(job(started.id())).as("nothing to read yet").isEmpty();
        assertThatThrownBy(() -> credentials(node, started.id())).isInstanceOf(StatusRuntimeException.class);
        finish(snapshotId, "succeeded", "");

        VolumeJob transfer = planned(started.id());
        assertThat(transfer.snapshotId()).isEqualTo(snapshotId);
        assertThat(transfer.repository()).endsWith("/" + volume);
        JobCredentialsResponse key = credentials(node, started.id());
        assertThat(key.getRepositoryPassword().size()).isEqualTo(64);
        BackupStore store = Json.read(key.getStoreJson().toByteArray(), BackupStore.class);
        assertThat(store.path()).isEqualTo("/srv/vt-backups");
        assertThat(restore(started.id()).code()).isEqualTo("backup_not_usable");
        finish(started.id(), "succeeded", "");
        assertThat(get("/backups/" + started.id()).path("status").asText()).isEqualTo("succeeded");
        assertThat(shop.client().get(shop.org() + "/snapshots/" + snapshotId).code())
                .as("the backup's snapshot goes with it")
                .isEqualTo("resource_deleted");

        TestReply restoring = restore(started.id());
        assertThat(restoring.status()).as(restoring.toString()).isEqualTo(202);
        String made = restoring.json().at("/resource/new_volume_id").asText();
        VolumeJob fill = planned(restoring.id());
        assertThat(fill.plaintextSha256()).isEqualTo(SHA);
        assertThat(fill.volumeId()).isEqualTo(made);
        assertThat(plannedVolume(made).desired()).isEqualTo(PlannedVolume.Desired.RESTORE);
        assertThat(plannedVolume(made).fsUuid())
                .as("the file system is the origin's")
                .isEqualTo(get("/volumes/" + volume).path("fs_uuid").asText());
        assertThat(credentials(node, restoring.id()).getRepositoryPassword()).isEqualTo(key.getRepositoryPassword());
        finish(restoring.id(), "succeeded", "");
        await("usable", () -> get("/volumes/" + made).path("status").asText().equals("available"));
        assertThatThrownBy(() -> credentials(node, restoring.id())).isInstanceOf(StatusRuntimeException.class);

        for (String line : List.of(
                "vt_snapshot_seconds_count{result=\"succeeded\"} 1",
                "vt_backup_seconds_count{result=\"succeeded\"} 1",
                "vt_restore_seconds_count{result=\"succeeded\"} 1",
                "vt_backups{reason=\"\",result=\"succeeded\"} 1",
                "vt_restores{reason=\"\",result=\"succeeded\"} 1",
                "vt_backup_stale_volumes 0",
                "vt_backup_age_max_seconds ",
                "vt_backup_bytes_total{what=\"read\"} 2.147483648E9")) {
            await(line, () -> server.operator().get("/metrics").toString().contains(line));
        }
    }

    private PlannedVolume plannedVolume(String id) {
        return Objects.requireNonNull(node.plan()).volumes().stream()
                .filter(each -> each.volumeId().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private TestReply restore(String backupId) {
        return shop.client().post(shop.org() + "/restores", Json.object().put("backup_id", backupId));
    }

    private static JobCredentialsResponse credentials(TestNode of, String jobId) {
        return of.member()
                .node()
                .jobCredentials(
                        JobCredentialsRequest.newBuilder().setJobId(jobId).build());
    }

    private String backedUp() {
        TestReply started = backup();
        String snapshotId = started.json().at("/resource/snapshot_id").asText();
        planned(snapshotId);
        finish(snapshotId, "succeeded", "");
        planned(started.id());
        finish(started.id(), "succeeded", "");
        return started.id();
    }

    private void audit(Path store) {
        ObjectNode body = Json.object();
        body.putObject("document")
                .putObject("backup")
                .put("volume_keep_last", 20 + audits)
                .putArray("stores")
                .add("main=dir:" + store);
        // Each change of the configuration starts a check.
        assertThat(server.operator()
                        .ifMatch(audits++)
                        .put("/v1/cluster/config", body)
                        .code())
                .isEmpty();
    }

    private JsonNode status() {
        return shop.client().get("/v1/backup-status").json().at("/items/0");
    }

    @Test
    void aBackupThatItsStoreHasLostIsReportedAndReplacedOnce() throws IOException {
        Path store = Files.createDirectory(server.dataDir().resolve("store"));
        MissingBackups findings = new MissingBackups(server.control().store());
        audit(store);
        TestReply first = backup();
        Path snapshots = Files.createDirectories(store.resolve(complete(first.id()), "snapshots"));
        Files.createFile(snapshots.resolve("1"));
        shop.client().patch(shop.org() + "/volumes/" + volume, Json.object().put("backup_enabled", true));
        audit(store);
        await("seen", () -> !findings.of(volume).seen().isEmpty());
        assertThat(status().at("/last_backup/id").asText()).isEqualTo(first.id());
        assertThat(findings.lastLoss()).isEmpty();

        Files.delete(snapshots.resolve("1"));
        audit(store);
        await("reported", () -> status().at("/problem/message").asText().contains("missing from the store"));
        assertThat(status().has("last_backup")).isFalse();
        assertThat(server.operator().get("/v1/problems").toString()).contains("backup_store_lost_content");
        audit(store);
        await("started", () -> job(VolumeJob.Kind.SNAPSHOT).isPresent());
        String second = get("/volumes/" + volume + "/backups")
                .path("items")
                .valueStream()
                .map(item -> item.path("id").asText())
                .filter(id -> !id.equals(first.id()))
                .findFirst()
                .orElseThrow();
        complete(second);
        audit(store);
        await("also missing", () -> findings.of(volume).missing().size() == 2);
        assertThat(Instant.parse(status().path("next_backup_at").asText())).isAfter(server.now());

        Files.createFile(snapshots.resolve("2"));
        audit(store);
        await("replaced", () -> status().at("/last_backup/id").asText().equals(second));
        assertThat(status().has("problem")).isFalse();
        assertThat(findings.of(volume).missing()).containsExactly(first.id());
        Files.createFile(snapshots.resolve("1"));
        audit(store);
        await("returned", () -> findings.of(volume).missing().isEmpty());
    }

    /** Returns the backup's repository. */
    private String complete(String backupId) {
        String snapshotId = get("/backups/" + backupId).path("snapshot_id").asText();
        planned(snapshotId);
        finish(snapshotId, "succeeded", "");
        String repository = Objects.requireNonNull(planned(backupId).repository());
        finish(backupId, "succeeded", "");
        return repository;
    }

    @Test
    void theFirstDeployUsesThePreparedVolumeAndEndsUploads() {
        String manifest = """
                schema_version = "v1"
                volumes = [{ name = "files", size = "1Gi" }]
                processes.web = { resources.memory = "128Mi", mounts = [{ volume = "files", path = "/files" }] }
                """;
        ObjectNode release = Json.object().put("release_id", shop.released("web", manifest));
        String own = "/volumes?env_id=" + shop.envId();
        for (int i = 0; i < 2; i++) {
            assertThat(shop.client().post(shop.env() + "/volumes", release).status())
                    .isEqualTo(200);
        }
        await("created", () -> get(own).at("/items/0/status").asText().equals("available"));
        String upload = shop.org() + "/volumes/" + get(own).at("/items/0/id").asText() + "/upload";
        assertThat(shop.client().post(upload, Json.object()).status()).isEqualTo(201);

        shop.confirmNone();
        shop.deployed("web", manifest);
        assertThat(get(own).path("items")).hasSize(1);
        assertThat(shop.client().post(upload, Json.object()).code()).isEqualTo("invalid_state");
        assertThat(shop.client().post(shop.env() + "/volumes", release).code()).isEqualTo("invalid_state");
    }

    @Test
    void aFailedRestoreLeavesNoVolume() {
        store();
        TestReply restoring = restore(backedUp());
        String made = restoring.json().at("/resource/new_volume_id").asText();
        planned(restoring.id());
        finish(restoring.id(), "failed", "integrity_check_failed");
        assertThat(get("/restores/" + restoring.id()).path("reason_code").asText())
                .isEqualTo("integrity_check_failed");
        await(
                "gone",
                () -> shop.client().get(shop.org() + "/volumes/" + made).code().equals("resource_deleted"));
    }

    @Test
    void aDrillIsARestoreThatLeavesNoVolume() {
        store();
        backedUp();
        server.advance(Duration.ofHours(25));
        // After the clock jump the node is suspect and accepts no new volume, so the drill starts when it is back
        // online.
        await("suspect", () -> {
            server.advance(Duration.ofMinutes(1));
            return server.operator()
                    .get("/v1/nodes/" + node.id())
                    .json()
                    .path("health")
                    .asText()
                    .equals("suspect");
        });
        backedUp();
        await("started", () -> get("/restores").path("items").size() == 1);
        JsonNode drill = get("/restores").at("/items/0");
        String made = drill.path("new_volume_id").asText();
        assertThat(drill.path("new_volume_name").asText()).startsWith("drill-");
        planned(drill.path("id").asText());
        finish(drill.path("id").asText(), "succeeded", "");
        await(
                "gone",
                () -> shop.client().get(shop.org() + "/volumes/" + made).code().equals("resource_deleted"));
        assertThat(get("/restores/" + drill.path("id").asText()).path("status").asText())
                .isEqualTo("succeeded");
        await(
                "counted",
                () -> server.operator()
                        .get("/metrics")
                        .toString()
                        .contains("vt_restores{reason=\"\",result=\"succeeded\"} 1"));
    }

    @Test
    void verifyStartsADrillImmediately() {
        store();
        String backup = backedUp();
        TestReply started = shop.client().post(shop.org() + "/backups/" + backup + "/verify", Json.object());
        assertThat(started.status()).isEqualTo(202);
        String made = started.json().at("/resource/new_volume_id").asText();
        planned(started.id());
        finish(started.id(), "succeeded", "");
        await(
                "gone",
                () -> shop.client().get(shop.org() + "/volumes/" + made).code().equals("resource_deleted"));
    }

    @Test
    void whenItsSnapshotFailsTheBackupHasFailed() {
        store();
        TestReply started = backup();
        String snapshotId = started.json().at("/resource/snapshot_id").asText();
        planned(snapshotId);
        finish(snapshotId, "failed", "pool_low_space");
        assertThat(get("/backups/" + started.id()).path("reason_code").asText()).isEqualTo("snapshot_missing");
    }

    @Test
    void volumesAreBackedUpAutomatically() {
        shop.client().patch(shop.org() + "/volumes/" + volume, Json.object().put("backup_enabled", true));
        store();
        await(
                "started",
                () -> get("/volumes/" + volume + "/backups").path("items").size() == 1);
        JsonNode started = get("/volumes/" + volume + "/backups").at("/items/0");
        assertThat(started.path("cause").asText()).isEqualTo("schedule");
        planned(started.path("snapshot_id").asText());
        finish(started.path("snapshot_id").asText(), "succeeded", "");
        String id = started.path("id").asText();
        assertThat(planned(id).obsolete()).isEmpty();
    }

    @Test
    void aRestoreStaysWithTheOtherVolumesOfItsEnvironment() {
        store();
        String backup = backedUp();
        shop.deployed("shop", """
                schema_version = "v1"
                volumes = [{ name = "other", size = "1Gi" }]
                [processes.web]
                command = ["serve"]
                resources.memory = "128Mi"
                mounts = [{ volume = "other", path = "/other" }]
                """);
        TestReply attached = shop.client()
                .post(
                        shop.env() + "/attachments",
                        Json.object()
                                .put("volume_id", volume)
                                .put("process_type", "web")
                                .put("mount_path", "/data"));
        assertThat(attached.status()).as(attached.toString()).isLessThan(300);

        try (TestNode empty = TestNode.on(server, "empty")) {
            await(
                    "active",
                    () -> server.operator()
                            .get("/v1/nodes/" + empty.id())
                            .json()
                            .path("state")
                            .asText()
                            .equals("active"));
            assertThat(get("/restores/" + restore(backup).id()).toString())
                    .contains(node.id())
                    .doesNotContain(empty.id());
        }
    }

    @Test
    void theDailyBackupFreesPrunedBackupsThatNoRestoreReads() {
        store();
        String unread = backedUp();
        String read = backedUp();
        backedUp();
        planned(restore(read).id());
        server.advance(Duration.ofHours(2));
        shop.client().patch(shop.org() + "/volumes/" + volume, Json.object().put("backup_enabled", true));
        ObjectNode document = Json.object();
        document.putObject("document")
                .putObject("backup")
                .put("volume_keep_last", 1)
                .put("volume_every_hours", 1)
                .putArray("stores")
                .add("main=dir:/srv/vt-backups");
        TestReply set = server.operator().ifMatch(1).put("/v1/cluster/config", document);
        assertThat(set.status()).as(set.toString()).isEqualTo(200);
        await("due", () -> job(VolumeJob.Kind.SNAPSHOT).isPresent());
        await(
                "pruned",
                () -> get("/volumes/" + volume + "/backups").path("items").size() == 2);
        finish(job(VolumeJob.Kind.SNAPSHOT).orElseThrow().jobId(), "succeeded", "");
        assertThat(job(VolumeJob.Kind.BACKUP).orElseThrow().obsolete()).containsExactly(unread);
    }

    @Test
    void aPrunedBackupIsForgottenOnlyAfterALaterBackupHasFreedItsData() {
        store();
        String first = backedUp();
        String freed = backedUp();
        String notFreed = backedUp();
        keepOneBackup(1, 30);
        await("pruned", () -> backupRows("deleted_at IS NOT NULL").size() == 2);
        String newest = backedUp();
        await("pruned", () -> backupRows("deleted_at IS NOT NULL").size() == 3);

        server.advance(Duration.ofDays(3));
        keepOneBackup(2, 2);

        await("forgotten", () -> !backupRows("true").contains(freed));
        assertThat(backupRows("true")).containsExactlyInAnyOrder(first, notFreed, newest);
    }

    private void keepOneBackup(int revision, int historyDays) {
        ObjectNode body = Json.object();
        ObjectNode document = body.putObject("document");
        document.putObject("retention").put("history_days", historyDays);
        document.putObject("backup")
                .put("volume_keep_last", 1)
                .putArray("stores")
                .add("main=dir:/srv/vt-backups");
        assertThat(server.operator()
                        .ifMatch(revision)
                        .put("/v1/cluster/config", body)
                        .status())
                .isEqualTo(200);
    }

    private List<String> backupRows(String condition) {
        return server.control()
                .store()
                .read(handle -> handle.createQuery("SELECT id FROM backups WHERE " + condition)
                        .mapTo(String.class)
                        .list());
    }

    @Test
    void aNodeThatDrainsStillMakesBackups() {
        assertThat(server.operator()
                        .post("/v1/nodes/" + node.id() + "/drain", Json.object())
                        .status())
                .isEqualTo(200);
        shop.client().patch(shop.org() + "/volumes/" + volume, Json.object().put("backup_enabled", true));
        store();
        await("started", () -> job(VolumeJob.Kind.SNAPSHOT).isPresent());
    }

    /** Only the node that runs the job receives the password. */
    @Test
    void thePasswordIsInNoEventAnswerLogOrMetricAndNoOtherNodeGetsIt() {
        store();
        try (LogCapture logs = LogCapture.begin();
                TestNode other = TestNode.on(server, "worker-" + NAMES.incrementAndGet())) {
            TestReply started = backup();
            String snapshotId = started.json().at("/resource/snapshot_id").asText();
            planned(snapshotId);
            finish(snapshotId, "succeeded", "");
            planned(started.id());
            byte[] password =
                    credentials(node, started.id()).getRepositoryPassword().toByteArray();
            assertThatThrownBy(() -> credentials(other, started.id())).isInstanceOf(StatusRuntimeException.class);
            finish(started.id(), "succeeded", "");
            String hex = new String(password, java.nio.charset.StandardCharsets.US_ASCII);
            String raw = Base64.getEncoder()
                    .encodeToString(java.util.HexFormat.of().parseHex(hex))
                    .substring(0, 40);
            String seen = server.everyColumn()
                    + logs.text()
                    + server.operator().get("/metrics").toString()
                    + get("/backups/" + started.id())
                    + started;
            assertThat(seen).doesNotContain(hex).doesNotContain(raw).contains(started.id());
        }
    }

    @Test
    void theImpactOfANodeSaysWhatWouldBeLost() {
        JsonNode before = server.operator()
                .get("/v1/nodes/" + node.id() + "/impact")
                .json()
                .at("/volumes/0");
        assertThat(before.path("volume_id").asText()).isEqualTo(volume);
        assertThat(before.path("loss_seconds").isNull())
                .as("nothing is backed up")
                .isTrue();
        store();
        String backup = backedUp();
        JsonNode after = server.operator()
                .get("/v1/nodes/" + node.id() + "/impact")
                .json()
                .at("/volumes/0");
        assertThat(after.path("last_backup_id").asText()).isEqualTo(backup);
        assertThat(after.path("loss_seconds").asLong()).isLessThan(3600);
        assertThat(server.operator()
                        .get("/v1/nodes/node_00000000000000000000000000/impact")
                        .code())
                .isEqualTo("not_found");
    }

    @Test
    void aVolumeHasItsOwnPolicyAndARestoredVolumeInheritsIt() {
        store();
        String oldest = backedUp();
        String newest = backedUp();
        String path = shop.org() + "/volumes/" + volume + "/backup-policy";
        assertThat(shop.client().get(path).json().path("policy").toString())
                .isEqualTo("{\"every_seconds\":0,\"keep_last\":14,\"retry_seconds\":600,\"drill_every_days\":30}");
        for (ObjectNode invalid : List.of(
                Json.object().put("every_seconds", 60),
                Json.object().put("keep_last", 0),
                Json.object().put("scope", "db"),
                Json.object().put("every_seconds", 7 * 3600).put("hour_utc", 1))) {
            assertThat(shop.client().patch(path, invalid).code())
                    .as(invalid.toString())
                    .isEqualTo("invalid_argument");
        }

        shop.client()
                .patch(
                        path,
                        Json.object()
                                .put("every_seconds", 7 * 86_400)
                                .put("hour_utc", 4)
                                .put("keep_last", 1));
        assertThat(get("/volumes/" + volume).path("backup_enabled").asBoolean()).isTrue();
        assertThat(shop.client().get(path).json().path("next_backup_at").asText())
                .endsWith("T04:00:00Z");
        await(
                "pruned",
                () -> shop.client()
                        .get(shop.org() + "/backups/" + oldest)
                        .code()
                        .equals("resource_deleted"));

        TestReply restoring = restore(newest);
        planned(restoring.id());
        finish(restoring.id(), "succeeded", "");
        JsonNode inherited =
                get("/volumes/" + restoring.resource().path("new_volume_id").asText() + "/backup-policy");
        assertThat(inherited.at("/policy/keep_last").asInt()).isEqualTo(1);

        JsonNode reset = shop.client()
                .patch(path, Json.object().put("every_seconds", 0).putNull("keep_last"))
                .resource();
        assertThat(reset.at("/policy/keep_last").asInt()).isEqualTo(14);
        assertThat(get("/volumes/" + volume).path("backup_enabled").asBoolean()).isFalse();
    }

    @Test
    void theOverviewShowsAFailedDrillOnlyToThoseWhoMayReadTheVolume() {
        store();
        String drills = shop.org() + "/volumes/" + volume + "/backup-drills";
        assertThat(shop.client().post(drills, Json.object()).code()).isEqualTo("backup_not_usable");
        String backup = backedUp();
        String drill = shop.client().post(drills, Json.object()).id();
        assertThat(shop.client().post(drills, Json.object()).code()).isEqualTo("invalid_state");
        assertThat(overview(shop.client()))
                .as("the temporary volume is not listed")
                .hasSize(1);
        planned(drill);
        finish(drill, "failed", "integrity_check_failed");
        assertThat(shop.client()
                        .get(drills + "/" + drill)
                        .json()
                        .path("backup_id")
                        .asText())
                .isEqualTo(backup);
        assertThat(overview(shop.client()).at("/0/problem/code").asText()).isEqualTo("drill_failed");

        People.Person member = People.member(server, "reader@example.com", "readonly");
        assertThat(overview(member.token(List.of("volumes:read"), null))).hasSize(1);
        assertThat(overview(member.token(List.of("apps:read"), null))).isEmpty();
        assertThat(overview(member.token(List.of("volumes:read"), shop.envId())))
                .isEmpty();
        assertThat(overview(People.user(server, "stranger@example.com").token(List.of("volumes:read"), null)))
                .isEmpty();
    }

    private static JsonNode overview(TestClient client) {
        TestReply reply = client.get("/v1/backup-status");
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        return reply.json().path("items");
    }

    @Test
    void theBackupOfADeletedEnvironmentCanBeAttachedToAnother() {
        store();
        TestClient client = shop.client();
        Shop old = shop.another("old");
        volume = client.post(
                        shop.org() + "/volumes",
                        Json.object()
                                .put("name", "owned")
                                .put("size_bytes", 2 * GIB)
                                .put("env_id", old.envId())
                                .put("backup_enabled", false))
                .id();
        await("created", () -> get("/volumes/" + volume).path("status").asText().equals("available"));
        String backup = backup().id();
        await("its snapshot", () -> job(VolumeJob.Kind.SNAPSHOT).isPresent());
        finish(job(VolumeJob.Kind.SNAPSHOT).orElseThrow().jobId(), "succeeded", "");
        finish(planned(backup).jobId(), "succeeded", "");
        shop.confirmNone();
        shop.deployed("web", Shop.MANIFEST);
        ObjectNode attachment = Json.object()
                .put("volume_id", volume)
                .put("process_type", "web")
                .put("mount_path", "/data");
        assertThat(client.post(shop.env() + "/attachments", attachment).code()).isEqualTo("not_found");
        client.patch(old.env(), Json.object().put("protected", true));
        assertThat(client.delete(shop.org() + "/volumes/" + volume).code()).isEmpty();
        assertThat(client.delete(old.env()).code()).isEmpty();
        assertThat(client.delete(old.app()).code()).isEmpty();

        TestReply restore = client.post(shop.org() + "/restores", Json.object().put("backup_id", backup));
        finish(planned(restore.id()).jobId(), "succeeded", "");

        attachment.set("volume_id", restore.resource().path("new_volume_id"));
        TestClient developer =
                People.member(server, "dev@example.com", "developer").console();
        assertThat(developer
                        .key("attach-by-developer")
                        .post(shop.env() + "/attachments", attachment)
                        .code())
                .isEqualTo("protected_env");
        assertThat(client.post(shop.env() + "/attachments", attachment).code()).isEmpty();
    }

    @Test
    void aNewVolumeWarnsUntilThereIsAStoreOffTheMachine() {
        assertThat(creationSummary("first")).contains("warning", "has no backup store");
        store();
        assertThat(creationSummary("second"))
                .contains("lost with the server's machine")
                .doesNotContain("/srv");
    }

    private String creationSummary(String name) {
        return shop.client()
                .post(shop.org() + "/volumes", Json.object().put("name", name).put("size_bytes", GIB))
                .json()
                .at("/receipt/changes/0/summary")
                .asText();
    }

    @Test
    void theCatalogHasABackupUntilItsKeyIsDestroyed(@TempDir Path directory) throws IOException {
        assertThat(catalog(directory).subjects()).isEmpty();
        String id = backup().id();
        await("snapshot", () -> job(VolumeJob.Kind.SNAPSHOT).isPresent());
        finish(job(VolumeJob.Kind.SNAPSHOT).orElseThrow().jobId(), "succeeded", "");
        String repository = Objects.requireNonNull(planned(id).repository());
        finish(id, "succeeded", "");

        assertThat(catalog(directory).subjects()).singleElement().satisfies(subject -> {
            assertThat(subject.name()).isEqualTo("data");
            assertThat(subject.key()).matches("[0-9a-f]{64}");
            assertThat(subject.backups().getFirst().snapshot())
                    .isEqualTo(new Catalog.Snapshot(repository, id, SHA, Map.of()));
        });

        TestReply deleted = shop.client().delete(shop.org() + "/volumes/" + volume + "?with_backups=true");
        assertThat(deleted.status()).as("%s", deleted).isLessThan(300);
        Reconciler pruning = server.control().reconcilers().stream()
                .filter(each -> each.name().equals("volume-backups"))
                .findFirst()
                .orElseThrow();
        await(
                "pruned",
                () -> pruning.reconcile().changed() == 0
                        && get("/volumes/" + volume + "/backups").path("items").isEmpty());
        assertThat(catalog(directory).subjects()).isEmpty();
    }

    private Catalog catalog(Path directory) throws IOException {
        TestReply reply =
                server.operator().post("/v1/cluster/backup-store", Json.object().put("location", "dir:" + directory));
        assertThat(reply.status()).as(reply.toString()).isEqualTo(201);
        Path file = Files.writeString(
                directory.resolve("recovery.json"), reply.json().path("secret").asText());
        return Catalog.fetch(RecoveryFile.read(file), Clock.systemUTC());
    }
}
