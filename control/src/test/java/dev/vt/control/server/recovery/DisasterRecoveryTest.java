package dev.vt.control.server.recovery;

import static dev.vt.control.testing.TestNode.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodeHoldings.HeldInstance;
import dev.vt.api.node.NodeHoldings.HeldVm;
import dev.vt.api.node.NodeHoldings.HeldVolume;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.backup.format.BackupFile;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.control.cluster.backup.BackupKey;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.server.recovery.BackupOptions.Action;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.postgres.FileTrees;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.LogArchive;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Backs a server up, destroys it, restores it, and reconnects its nodes. */
class DisasterRecoveryTest {
    private static final String IMAGE = "registry.test/db:17";
    private static final byte[] LAYER = "the content of a layer".getBytes(UTF_8);
    private static final String STATUS = "/v1/cluster/continuous-backup";

    @RegisterExtension
    final TestServer server = new TestServer();

    @TempDir
    Path temp;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Path store;
    private Path masterKey;

    @BeforeEach
    void saveMasterKey() throws IOException {
        store = Files.createDirectory(temp.resolve("store"));
        masterKey = Files.copy(server.dataDir().resolve("master.key"), temp.resolve("master.key"));
    }

    @Test
    void theStoreRestoresTheLogTheSideRecordsAndTheImages() throws Exception {
        side(
                new SideOperation.Put("test", "deleted", LAYER, null),
                new SideOperation.Put("test", "replaced", LAYER, null));
        String project = server.operator()
                .post("/v1/orgs/" + server.orgId() + "/projects", Json.object().put("name", "gone"))
                .id();
        assertThat(get(STATUS).path("state").asText()).isEqualTo("off");
        useStore();

        pushImage();
        server.operator().delete("/v1/orgs/" + server.orgId() + "/projects/" + project);
        side(new SideOperation.Delete("test", "deleted"), new SideOperation.Delete("test", "replaced"));
        side(new SideOperation.Put("test", "replaced", new byte[] {'\t', '\n', 0}, null));
        server.operator().post("/v1/orgs", Json.object().put("name", "last"));
        awaitStored();
        assertThat(get(STATUS).path("segments").asInt()).isPositive();
        for (Path file : storedFiles()) {
            assertThat(new String(Files.readAllBytes(file), UTF_8))
                    .doesNotContain("project.created", "content of a layer");
        }
        List<StoredEvent> events = server.control().store().events(0, 1000);
        List<String> claims = claims();
        String digest = server.control().store().store().verify().digests().get("repository_tags");

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, null)).as(output()).isZero());

        assertThat(output()).contains("images: 3 of 3 blobs are present").doesNotContain("warning");
        assertThat(server.control().store().events(0, events.size())).isEqualTo(events);
        assertThat(claims()).isEqualTo(claims);
        assertThat(server.control().store().store().verify().digests()).containsEntry("repository_tags", digest);
        assertThat(server.control().store().side("test", "deleted")).isEmpty();
        assertThat(server.control()
                        .store()
                        .side("test", "replaced")
                        .orElseThrow()
                        .content())
                .containsExactly('\t', '\n', 0);
        assertThat(registry("GET", "blobs/" + OciDigest.of(LAYER), new byte[0]).body())
                .isEqualTo(LAYER);

        awaitStored();
        assertThat(storedFiles().stream()
                        .map(Path::getParent)
                        .filter(chain -> chain.toString().contains("/log/"))
                        .distinct())
                .as("the restored cluster writes a chain of its own")
                .hasSize(2);
    }

    @Test
    @Tag("matrix")
    void anIdleClusterWritesNothingAndALostStoreIsReportedAndFilledAgain() throws Exception {
        pushImage();
        useStore();
        List<Path> before = storedFiles();
        Thread.sleep(Duration.ofSeconds(5));
        assertThat(storedFiles()).isEqualTo(before);

        FileTrees.delete(store);
        server.operator().post("/v1/orgs", Json.object().put("name", "unsaved"));
        await(
                "behind",
                () -> get("/v1/cluster").path("conditions").toString().matches(".*backup_behind.*does not exist.*"));

        Files.createDirectory(store);
        awaitStored();
        assertThat(storedFiles()).as("a full backup and three blobs").hasSize(4);
        assertThat(get("/v1/problems").findValuesAsText("code")).contains("backup_store_lost_content");

        // No change of the log prompts this check.
        FileTrees.delete(store.resolve("control-plane"));
        server.advance(Duration.ofMinutes(1));
        await("filled again", () -> Files.exists(store.resolve("control-plane")));
        awaitStored();
    }

    @Test
    @Tag("matrix")
    void aFileHasTheImagesAndAnOldFileNamesTheTagsThatItLacks() throws Exception {
        pushImage();
        Path current = backUp("current.vtbackup");
        Path old = temp.resolve("old.vtbackup");
        BackupFile.create(
                old,
                new BackupKey.Master(MasterKeyFile.open(masterKey)),
                prefix -> "bak_old",
                Instant.now(),
                new SecureRandom(),
                out -> LogArchive.write(server.database().address(), out));

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, current)).as(output()).isZero());
        assertThat(output()).doesNotContain("warning");
        assertThat(registry("GET", "blobs/" + OciDigest.of(LAYER), new byte[0]).body())
                .isEqualTo(LAYER);

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, old)).as(output()).isZero());
        assertThat(output()).contains("warning: the backup lacks the content of these images", "  acme/web:v1");
        assertThat(registry("HEAD", "blobs/" + OciDigest.of(LAYER), new byte[0]).statusCode())
                .as("so that a client uploads it again")
                .isEqualTo(404);
        pushImage();
        assertThat(registry("GET", "blobs/" + OciDigest.of(LAYER), new byte[0]).body())
                .isEqualTo(LAYER);
    }

    @Test
    @Tag("matrix")
    void resourcesNewerThanTheBackupAreRetainedUntilAdoptedOrDeleted() throws Exception {
        server.images().put(IMAGE, "db");
        TestNode first = activeNode("first");
        PlannedVm moved = runningVm(first, "moved");
        PlannedVm rebooted = runningVm(first, "rebooted");
        Shop shop = Shop.on(server);
        shop.deployed("v1", Shop.MANIFEST);
        await("an instance", () -> !first.running().isEmpty());
        WorkloadSpec logged = Objects.requireNonNull(
                Objects.requireNonNull(first.plan()).instances().getFirst().workload());
        TestNode second = activeNode("second");
        TestNode lost = activeNode("lost");
        second.disconnect();
        lost.disconnect();
        Path file = backUp("backup.vtbackup");

        server.operator().send("POST", "/v1/vms/" + rebooted.vmId() + "/reboot", null);
        await(
                "rebooted",
                () -> planned(first, rebooted.vmId())
                        .filter(vm -> vm.runEpoch() == 2)
                        .isPresent());
        PlannedVm secondRun = planned(first, rebooted.vmId()).orElseThrow();
        server.nodeIsLost(second.id());
        server.nodeIsLost(lost.id());
        PlannedVm cloned = runningVm(first, "cloned");
        String clonedAddress = Objects.requireNonNull(cloned.spec()).network().address();
        String instanceId = "inst_" + "0".repeat(26);
        String volumeId = "vol_" + "0".repeat(26);
        HeldInstance replacement = new HeldInstance(
                instanceId,
                logged.envId(),
                "web",
                logged.groupSpecHash(),
                logged.deployId(),
                clonedAddress.replaceFirst("[0-9a-f]+$", "99"),
                false,
                "ready",
                "",
                "boot_1",
                0,
                null);
        HeldVolume volume = new HeldVolume(
                new PlannedVolume(
                        volumeId,
                        3,
                        "default",
                        1L << 30,
                        "ext4",
                        UUID.randomUUID().toString(),
                        PlannedVolume.Desired.PRESENT,
                        List.of()),
                "available",
                "");
        NodeHoldings.HeldDisk disk = new NodeHoldings.HeldDisk("disk_" + "0".repeat(26), "default", 1L << 30);
        List.of(first, second, lost).forEach(TestNode::close);

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, file)).as(output()).isZero());

        assertThat(get("/v1/vms/" + moved.vmId()).path("status").asText()).isEqualTo("unknown");
        assertThat(createVm("early").code()).isEqualTo("invalid_state");
        try (RestoredNode one = new RestoredNode(
                        server,
                        first,
                        new NodeHoldings(
                                List.of(running(secondRun), running(cloned)),
                                List.of(replacement),
                                List.of(volume),
                                List.of(disk),
                                List.of()));
                RestoredNode two = new RestoredNode(
                        server,
                        second,
                        new NodeHoldings(List.of(running(moved)), List.of(), List.of(), List.of(), List.of()))) {
            await("five orphans", () -> get("/v1/orphans").path("items").size() == 5);
            assertThat(get("/v1/cluster").path("conditions").toString())
                    .contains("recovery_in_progress", "vt cluster recovery skip lost");
            assertThat(one.plan().isMissingNode())
                    .as("no plan before all nodes have reported")
                    .isTrue();

            assertThat(server.operator()
                            .send("POST", "/v1/cluster/recovery/nodes/" + lost.id() + "/skip", null)
                            .status())
                    .isEqualTo(200);
            await("plans", () -> !one.plan().isMissingNode() && !two.plan().isMissingNode());
            assertThat(one.plan().at("/vms/0/vm_id").asText()).isEqualTo(moved.vmId());
            assertThat(one.plan().at("/vms/0/desired_state").asText())
                    .as("its old node must not start it")
                    .isEqualTo("stopped");
            assertThat(two.plan().path("vms"))
                    .as("its new node leaves it running")
                    .isEmpty();
            assertThat(one.plan().path("kept_instances").toString()).contains(instanceId);
            JsonNode planned = one.plan().at("/vms/1");
            assertThat(planned.path("run_epoch").asInt()).isEqualTo(2);
            assertThat(planned.path("generation").asLong()).isGreaterThan(secondRun.generation());
            assertThat(get("/v1/vms/" + moved.vmId()).path("reason_code").asText())
                    .isEqualTo("moved_since_backup");
            assertThat(server.operator()
                            .send("POST", "/v1/vms/" + moved.vmId() + "/start", null)
                            .code())
                    .isEqualTo("vm_state");

            await(
                    "the lost instance is replaced",
                    () -> one.plan().path("instances").size()
                                    + two.plan().path("instances").size()
                            > 0);
            String fresh = createVm("fresh").id();
            await("placed", () -> get("/v1/vms/" + fresh).path("overlay_ipv6").isTextual());
            assertThat(number(get("/v1/vms/" + fresh).path("overlay_ipv6").asText()))
                    .as("above every address that the lost events can have allocated")
                    .isGreaterThan(1_000_000);

            adopt(moved.vmId(), Json.object());
            adopt(cloned.vmId(), Json.object());
            adopt(instanceId, Json.object());
            adopt(disk.diskId(), Json.object().put("name", "found"));
            assertThat(get("/v1/disks/" + disk.diskId()).path("node_id").asText())
                    .isEqualTo(first.id());
            assertThat(get("/v1/vms/" + moved.vmId()).path("node_id").asText()).isEqualTo(second.id());
            assertThat(get("/v1/vms/" + moved.vmId()).path("status").asText()).isEqualTo("running");
            assertThat(get("/v1/vms/" + moved.vmId()).path("run_epoch").asInt())
                    .as("not started again")
                    .isEqualTo(moved.runEpoch());
            assertThat(get("/v1/vms/" + cloned.vmId()).path("overlay_ipv6").asText())
                    .isEqualTo(clonedAddress);

            assertThat(server.operator().delete(orphan(volumeId)).status()).isEqualTo(200);
            await("deletion", () -> one.plan().at("/volumes/0/desired").asText().equals("deleted"));
            one.holds(new NodeHoldings(List.of(), List.of(), List.of(), List.of(), List.of()));
            await("no orphans", () -> get("/v1/orphans").path("items").isEmpty());
        }

        try (RestoredNode late = new RestoredNode(
                server,
                lost,
                new NodeHoldings(List.of(running(moved)), List.of(), List.of(volume), List.of(), List.of()))) {
            await("the skipped node gets a plan", () -> !late.plan().isMissingNode());
            assertThat(server.operator()
                            .post(orphan(moved.vmId()) + "/adopt", Json.object())
                            .code())
                    .isEqualTo("invalid_state");
            adopt(volumeId, Json.object().put("name", "data").put("org_id", server.orgId()));
            await(
                    "the volume is planned",
                    () -> late.plan().at("/volumes/0/desired").asText().equals("present"));
        }
    }

    @Test
    @Tag("matrix")
    void aSecondRestoreFromTheStoreHasWhatTheFirstAdded() throws Exception {
        pushImage();
        useStore();
        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, null)).as(output()).isZero());
        String org = server.operator()
                .post("/v1/orgs", Json.object().put("name", "between"))
                .id();
        awaitStored();

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, null)).as(output()).isZero());

        assertThat(get("/v1/orgs/" + org).path("name").asText()).isEqualTo("between");
        assertThat(server.control().store().head()).isGreaterThan(20_000_000);
        assertThat(registry("GET", "blobs/" + OciDigest.of(LAYER), new byte[0]).body())
                .isEqualTo(LAYER);
        awaitStored();
    }

    @Test
    @Tag("matrix")
    void aNodeThatSawAnEarlierRestoreOfTheSameFileBlocksTheRecovery() throws Exception {
        TestNode node = activeNode("first");
        Path file = backUp("backup.vtbackup");
        node.close();
        long seen = 10_000_500;
        NodeHoldings nothing = new NodeHoldings(List.of(), List.of(), List.of(), List.of(), List.of());

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, file)).as(output()).isZero());
        try (RestoredNode ahead = new RestoredNode(server, node, nothing, seen)) {
            await(
                    "a condition",
                    () -> get("/v1/cluster").path("conditions").toString().contains("--seen-event " + seen));
            assertThat(get("/v1/cluster/recovery").at("/nodes/0/state").asText())
                    .isEqualTo("ahead");
            assertThat(ahead.plan().isMissingNode()).isTrue();
        }

        server.replace((dataDir, database) ->
                assertThat(restore(dataDir, database, file, seen)).as(output()).isZero());
        try (RestoredNode behind = new RestoredNode(server, node, nothing, seen)) {
            await("a newer plan", () -> behind.plan().path("cursor_event_id").asLong() > seen);
        }
    }

    private Path backUp(String name) {
        Path file = temp.resolve(name);
        assertThat(run(new BackupOptions(
                        Action.BACKUP,
                        server.dataDir(),
                        file,
                        null,
                        null,
                        url(server.database().address()),
                        BackupOptions.ALL_EVENTS,
                        "")))
                .as(output())
                .isZero();
        return file;
    }

    private static long number(String address) {
        return ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress()).getInt(12);
    }

    private static HeldVm running(PlannedVm vm) {
        return new HeldVm(vm, "running", "");
    }

    private String orphan(String resourceId) {
        return get("/v1/orphans")
                .path("items")
                .valueStream()
                .filter(item -> item.path("resource_id").asText().equals(resourceId))
                .map(item -> "/v1/orphans/" + item.path("id").asText())
                .findFirst()
                .orElseThrow();
    }

    private void adopt(String resourceId, JsonNode body) {
        TestReply reply = server.operator().post(orphan(resourceId) + "/adopt", body);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
    }

    private TestNode activeNode(String name) {
        TestNode node = TestNode.on(server, name);
        await(
                "active",
                () -> get("/v1/nodes/" + node.id()).path("state").asText().equals("active"));
        return node;
    }

    private TestReply createVm(String name) {
        return server.operator()
                .post(
                        "/v1/vms",
                        Json.object().put("name", name).put("image", IMAGE).put("start", true));
    }

    private static Optional<PlannedVm> planned(TestNode node, String vmId) {
        return Stream.ofNullable(node.plan())
                .flatMap(plan -> plan.vms().stream())
                .filter(vm -> vm.vmId().equals(vmId))
                .findFirst();
    }

    private PlannedVm runningVm(TestNode node, String name) {
        String id = createVm(name).id();
        await(
                name + " runs",
                () -> planned(node, id).filter(PlannedVm::diskMade).isPresent());
        return planned(node, id).orElseThrow();
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private void side(SideOperation... operations) {
        server.control().system().asSystem("test", draft -> List.of(operations).forEach(draft::side));
    }

    private List<String> claims() {
        return server.control()
                .store()
                .read(handle -> handle.createQuery(
                                "SELECT c::text FROM log.claims c WHERE owner_type <> 'server' ORDER BY 1")
                        .mapTo(String.class)
                        .list());
    }

    private void useStore() {
        ObjectNode config = Json.object();
        config.withObjectProperty("backup")
                .put("segment_every_seconds", 1)
                .putArray("stores")
                .add("main=dir:" + store);
        TestReply reply = server.operator()
                .ifMatch(0)
                .put("/v1/cluster/config", Json.object().set("document", config));
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        awaitStored();
    }

    private void awaitStored() {
        await("the store is current", () -> {
            JsonNode status = get(STATUS);
            return status.path("state").asText().equals("current")
                    && status.path("last_event_id").equals(status.path("head_event_id"))
                    && !status.has("error");
        });
    }

    private List<Path> storedFiles() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private void pushImage() throws Exception {
        byte[] config = "{\"architecture\":\"amd64\",\"os\":\"linux\"}".getBytes(UTF_8);
        ObjectNode manifest = Json.object().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_MANIFEST);
        upload(manifest.putObject("config"), MediaTypes.OCI_CONFIG, config);
        upload(manifest.putArray("layers").addObject(), MediaTypes.OCI_LAYER, LAYER);
        assertThat(registry("PUT", "manifests/v1", Json.bytes(manifest)).statusCode())
                .isEqualTo(201);
    }

    private void upload(ObjectNode descriptor, String type, byte[] blob) throws Exception {
        descriptor
                .put("mediaType", type)
                .put("digest", OciDigest.of(blob).toString())
                .put("size", blob.length);
        assertThat(registry("POST", "blobs/uploads/?digest=" + OciDigest.of(blob), blob)
                        .statusCode())
                .isEqualTo(201);
    }

    private HttpResponse<byte[]> registry(String method, String path, byte[] body) throws Exception {
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(
                    HttpRequest.newBuilder(URI.create(server.origin() + "/v2/acme/web/" + path))
                            .header(
                                    "authorization",
                                    "Bearer " + server.bootstrapped().token())
                            .header("content-type", MediaTypes.OCI_MANIFEST)
                            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
        }
    }

    /** @param file null restores from the store */
    private Path recoveryFile(ObjectNode request) throws IOException {
        TestReply reply = server.operator().post("/v1/cluster/backup-store", request);
        assertThat(reply.status()).as("%s", reply).isEqualTo(201);
        return Files.writeString(
                Files.createTempFile(temp, "recovery", ".json"),
                reply.json().path("secret").asText());
    }

    @Test
    void aStoreIsUsedOnlyIfItWorksAndARecoveryFileOnlyUntilItIsRevoked() throws IOException {
        String path = "/v1/cluster/backup-store";
        for (String location : List.of("dir:" + temp.resolve("missing"), "s3:https://127.0.0.1:1/bucket", "backups")) {
            assertThat(server.operator()
                            .post(path, Json.object().put("location", location))
                            .code())
                    .isEqualTo("invalid_argument");
        }
        ObjectNode withCa = Json.object()
                .put("location", "s3:https://127.0.0.1:1/bucket")
                .put("access_key_id", "a")
                .put("secret_access_key", "b")
                .put("ca_pem", Files.readString(server.dataDir().resolve("ca.pem")));
        assertThat(server.operator().post(path, withCa).json().path("detail").asText())
                .contains("cannot use the store");
        assertThat(get(path).at("/risk/code").asText()).isEqualTo("no_store");

        RecoveryFile first = RecoveryFile.read(recoveryFile(Json.object().put("location", "dir:" + store + "/")));
        assertThat(get(path).path("location").asText()).isEqualTo("dir:" + store);
        assertThat(Json.parse(ClusterAccess.fetch(first, Clock.systemUTC()).masterKey()))
                .isEqualTo(Json.parse(Files.readAllBytes(masterKey)));
        assertThat(server.everyColumn()).doesNotContain(first.privateKey());
        RecoveryFile second = RecoveryFile.read(recoveryFile(Json.object().put("revoke_earlier", true)));

        await(
                "revoked",
                () -> !Files.exists(store.resolve("control-plane", first.clusterId(), "recovery", first.keyId())));
        assertThat(ClusterAccess.fetch(second, Clock.systemUTC()).operatorEmail())
                .contains("@");
        RecoveryFile forged =
                new RecoveryFile(first.format(), first.clusterId(), second.keyId(), first.privateKey(), first.store());
        assertThatThrownBy(() -> ClusterAccess.fetch(forged, Clock.systemUTC())).hasMessageContaining("cannot decrypt");
    }

    @Test
    void aRehearsalNeedsOnlyTheRecoveryFileAndRunsNothingThatReachesTheOutside() throws IOException {
        useStore();
        Path file = recoveryFile(Json.object());
        server.operator().post("/v1/orgs", Json.object().put("name", "last"));
        awaitStored();
        List<String> outside = List.of(
                "schedules",
                "tasks",
                "site-jobs",
                "alert-deliveries",
                "continuous-backup",
                "volume-backups",
                "recovery-documents");
        assertThat(server.control().reconcilers())
                .extracting(Reconciler::name)
                .containsAll(outside)
                .containsAll(Rehearsal.RECONCILERS);

        server.replace((dataDir, database) -> assertThat(run(new BackupOptions(
                        Action.RESTORE,
                        dataDir,
                        dataDir,
                        null,
                        null,
                        url(database),
                        BackupOptions.ALL_EVENTS,
                        "",
                        null,
                        0,
                        file,
                        true)))
                .as(output())
                .isZero());

        assertThat(get("/v1/orgs").findValuesAsText("name")).contains("last");
        assertThat(server.control().reconcilers()).extracting(Reconciler::name).doesNotContainAnyElementsOf(outside);
        assertThat(get("/v1/cluster/backup-store").at("/risk/code").asText()).isEqualTo("rehearsal");
        assertThat(server.operator()
                        .post("/v1/cluster/backup-store", Json.object())
                        .code())
                .isEqualTo("invalid_state");
    }

    private int restore(Path dataDir, PostgresAddress database, @Nullable Path file) {
        return restore(dataDir, database, file, 0);
    }

    private int restore(Path dataDir, PostgresAddress database, @Nullable Path file, long seenEvent) {
        return run(new BackupOptions(
                Action.RESTORE,
                dataDir,
                file == null ? dataDir : file,
                null,
                masterKey,
                url(database),
                BackupOptions.ALL_EVENTS,
                "",
                file == null ? new StoreSource("dir:" + store, null, null, null, name -> null) : null,
                seenEvent,
                null,
                false));
    }

    private int run(BackupOptions options) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        return Backups.run(options, out, out);
    }

    private String output() {
        return printed.toString(UTF_8);
    }

    private static URI url(PostgresAddress address) {
        URI jdbc = URI.create(address.url().substring("jdbc:".length()));
        return URI.create("postgresql://" + address.user() + ":" + address.password() + "@" + jdbc.getHost() + ":"
                + jdbc.getPort() + jdbc.getPath());
    }
}
