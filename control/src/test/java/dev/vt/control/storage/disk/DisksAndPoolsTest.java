package dev.vt.control.storage.disk;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.PlannedPools;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Disks and pools through the HTTP API and two in-memory agents. */
class DisksAndPoolsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final String IMAGE = "registry.test/db:17";
    private static final long GIB = 1L << 30;
    private static TestNode first;
    private static TestNode second;

    @BeforeAll
    static void join() {
        server.images().put(IMAGE, "db");
        first = TestNode.on(server, "first");
        second = TestNode.on(server, "second");
        for (TestNode node : List.of(first, second)) {
            await(
                    "active",
                    () -> get("/v1/nodes/" + node.id()).path("state").asText().equals("active") && node.plan() != null);
        }
    }

    @AfterAll
    static void leave() {
        first.close();
        second.close();
    }

    @Test
    void aDiskKeepsItsDeviceAndFollowsItsVm() {
        String vm = vm("db");
        String gap = disk("gap", first);
        String data = disk("data", first);
        assertThat(attach(gap, vm).resource().path("device").asText()).isEqualTo("/dev/vdc");
        assertThat(attach(data, vm).resource().path("device").asText()).isEqualTo("/dev/vdd");
        assertThat(post("/v1/disks/" + gap + "/detach", null)
                        .resource()
                        .path("status")
                        .asText())
                .isEqualTo("available");
        assertThat(server.operator().delete("/v1/disks/" + data).code()).isEqualTo("in_use");

        run(vm, "start", "running");
        await("made", () -> planned(first, vm).equals(List.of(new DataDisk(data, 1, GIB, "default", true))));
        assertThat(attach(gap, vm).code()).isEqualTo("vm_must_stop");
        assertThat(post("/v1/disks/" + data + "/grow", size(2 * GIB)).code()).isEqualTo("vm_must_stop");
        run(vm, "stop", "stopped");
        assertThat(post("/v1/disks/" + data + "/grow", size(GIB / 2)).code()).isEqualTo("invalid_argument");
        assertThat(post("/v1/disks/" + data + "/grow", size(200 * GIB)).code()).isEqualTo("pool_low_space");
        assertThat(post("/v1/disks/" + data + "/grow", size(2 * GIB)).status()).isEqualTo(200);

        second.holdsOperations(true);
        assertThat(post("/v1/vms/" + vm + "/migrate", Json.object().put("node_id", second.id()))
                        .status())
                .isEqualTo(202);
        await("incoming", () -> planned(second, vm).equals(List.of(new DataDisk(data, 1, 2 * GIB, "default", false))));
        assertThat(post("/v1/disks/" + data + "/detach", null).code()).isEqualTo("vm_busy");
        assertThat(obsolete(first)).doesNotContain(data);
        second.holdsOperations(false);
        await("left behind", () -> obsolete(first).contains(data));
        await("arrived", () -> planned(second, vm).equals(List.of(new DataDisk(data, 1, 2 * GIB, "default", true))));
        first.reportVolume(data, "deleted", "");
        await("freed", () -> !obsolete(first).contains(data));

        assertThat(attach(gap, vm).resource().path("node_id").asText())
                .as("a disk without data follows")
                .isEqualTo(second.id());
        server.operator().delete("/v1/vms/" + vm);
        await("detached", () -> get("/v1/disks/" + data).path("status").asText().equals("available"));
        assertThat(obsolete(second)).doesNotContain(data);
        assertThat(get("/v1/nodes/" + second.id() + "/impact")
                        .path("detached_disks")
                        .findValuesAsText("disk_id"))
                .contains(data);
        assertThat(server.operator().delete("/v1/disks/" + data).status()).isEqualTo(200);
        await("deleted on the node", () -> obsolete(second).contains(data));
        assertThat(post("/v1/disks", size(GIB).put("name", "data")).status())
                .as("the name is free")
                .isEqualTo(201);
    }

    @Test
    void aDiskThatOnlyABackupHasUsedIsDeletedOnItsNode() {
        ObjectNode config = Json.object();
        config.putObject("document").putObject("backup").putArray("stores").add("main=dir:/srv/vt-backups");
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
        String vm = vm("idle");
        attach(disk("home", second), vm);
        run(vm, "start", "running");
        run(vm, "stop", "stopped");
        String blank = disk("blank", second);
        attach(blank, vm);
        assertThat(post("/v1/vms/" + vm + "/backups", null).status()).isEqualTo(202);

        post("/v1/disks/" + blank + "/detach", null);
        assertThat(server.operator().delete("/v1/disks/" + blank).status()).isEqualTo(200);

        await("deleted on the node", () -> obsolete(second).contains(blank));
    }

    @Test
    void aCloneGetsCopiesAndASnapshotHoldsItsDisks() {
        String vm = vm("web");
        String files = disk("files", second);
        attach(files, vm);
        run(vm, "start", "running");
        run(vm, "stop", "stopped");
        String clone = post("/v1/vms/" + vm + "/clone", Json.object().put("name", "copy"))
                .id();
        awaitIdle(clone);
        JsonNode copy = get("/v1/disks?vm_id=" + clone).at("/items/0");
        assertThat(copy.path("name").asText()).isEqualTo("copy-files");
        assertThat(copy.path("has_data").asBoolean()).isTrue();
        assertThat(post("/v1/templates", Json.object().put("name", "base").put("vm_id", vm))
                        .code())
                .isEqualTo("in_use");

        post("/v1/vms/" + vm + "/snapshots", Json.object());
        awaitIdle(vm);
        assertThat(post("/v1/disks/" + files + "/detach", null).code()).isEqualTo("in_use");

        String other = vm("other");
        attach(disk("anchor", first), other);
        post("/v1/disks/" + copy.path("id").asText() + "/detach", null);
        assertThat(attach(copy.path("id").asText(), other).code()).isEqualTo("node_not_eligible");
    }

    @Test
    void aPoolAcceptsDisksOnlyWhileItsNodeReportsItHealthyAndItIsEnabled() {
        ObjectNode body = Json.object().put("node_id", first.id()).put("name", "fast");
        assertThat(post("/v1/pools", body.put("path", "/etc/vt")).code()).isEqualTo("invalid_argument");
        TestReply created = post("/v1/pools", body.put("path", "/mnt/fast"));
        String pool = "/v1/pools/" + created.id();
        assertThat(created.resource().path("state").asText()).isEqualTo("pending");
        assertThat(post("/v1/pools", body.put("name", "inner").put("path", "/mnt/fast/inner"))
                        .code())
                .isEqualTo("in_use");
        await(
                "planned",
                () -> pools(first)
                        .created()
                        .equals(List.of(new PlannedPools.Directory(created.id(), "fast", "/mnt/fast", false))));
        ObjectNode inPool = size(GIB).put("name", "quick").put("pool", "fast");
        assertThat(post("/v1/disks", inPool).code()).isEqualTo("node_not_eligible");

        ObjectNode inventory = (ObjectNode) Json.toTree(TestMember.inventory());
        inventory
                .withArray("pools")
                .add(Json.toTree(new Inventory.Pool("fast", "dir", "reflink", 10 * GIB, null, created.id())));
        first.observes(Json.object().set("inventory", inventory).toString());
        await("ok", () -> get(pool).path("state").asText().equals("ok"));
        server.operator().patch(pool, Json.object().put("disabled", true));
        assertThat(post("/v1/disks", inPool).code()).isEqualTo("node_not_eligible");
        server.operator().patch(pool, Json.object().put("disabled", false).put("default", true));
        String disk = disk("quick", first);
        assertThat(get("/v1/disks/" + disk).path("pool").asText()).isEqualTo("fast");
        assertThat(get(pool).path("allocated_bytes").asLong()).isEqualTo(GIB);

        assertThat(server.operator().delete(pool).code()).isEqualTo("in_use");
        server.operator().delete("/v1/disks/" + disk);
        assertThat(server.operator().delete(pool).status()).isEqualTo(200);
        assertThat(get("/v1/pools").path("items").findValuesAsText("name")).containsExactly("default", "default");
        assertThat(server.operator()
                        .delete("/v1/pools/"
                                + get("/v1/pools").at("/items/0/id").asText())
                        .code())
                .isEqualTo("invalid_state");
    }

    private static JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private static TestReply post(String path, @Nullable ObjectNode body) {
        return body == null
                ? server.operator().send("POST", path, null)
                : server.operator().post(path, body);
    }

    private static ObjectNode size(long bytes) {
        return Json.object().put("size_bytes", bytes);
    }

    private static String disk(String name, TestNode node) {
        return post("/v1/disks", size(GIB).put("name", name).put("node_id", node.id()))
                .id();
    }

    private static String vm(String name) {
        return post("/v1/vms", Json.object().put("name", name).put("image", IMAGE))
                .id();
    }

    private static TestReply attach(String disk, String vm) {
        return post("/v1/disks/" + disk + "/attach", Json.object().put("vm_id", vm));
    }

    private static void run(String vm, String command, String status) {
        post("/v1/vms/" + vm + "/" + command, null);
        await(status, () -> get("/v1/vms/" + vm).path("status").asText().equals(status));
    }

    private static void awaitIdle(String vm) {
        await("idle", () -> get("/v1/vms/" + vm).path("operation").isNull());
    }

    private static List<DataDisk> planned(TestNode node, String vm) {
        return Objects.requireNonNull(node.plan()).vms().stream()
                .filter(each -> each.vmId().equals(vm))
                .flatMap(each -> each.dataDisks().stream())
                .toList();
    }

    private static PlannedPools pools(TestNode node) {
        return Objects.requireNonNullElse(Objects.requireNonNull(node.plan()).pools(), PlannedPools.NONE);
    }

    private static List<String> obsolete(TestNode node) {
        return pools(node).obsoleteDisks().stream()
                .map(PlannedPools.ObsoleteDisk::diskId)
                .toList();
    }
}
