package dev.vt.control.compute.vm.guest;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.FetchSecretsRequest;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class GuestSettingsTest {
    private static final String IMAGE = "registry.test/debian:13";
    private static final String ISO = "registry.test/installer:13";
    private static final String USER_DATA = "#cloud-config\npassword: hunter2-secret\n";

    @RegisterExtension
    final TestServer server = new TestServer();

    private TestNode node;

    @BeforeEach
    void join() {
        server.images().put(IMAGE, "debian");
        server.images().put(ISO, "installer");
        node = TestNode.on(server, "worker");
    }

    @AfterEach
    void leave() {
        node.close();
    }

    private String createRunning(ObjectNode body) {
        TestReply made =
                server.operator().post("/v1/vms", body.put("driver", "sim").put("start", true));
        assertThat(made.status()).as(made.toString()).isEqualTo(201);
        awaitStatus(made.id(), "running");
        return made.id();
    }

    private JsonNode vm(String id) {
        return server.operator().get("/v1/vms/" + id).json();
    }

    private void awaitStatus(String id, String status) {
        await(status, () -> vm(id).path("status").asText().equals(status));
    }

    private TestReply patch(String id, String field, @Nullable String value) {
        return server.operator().patch("/v1/vms/" + id, Json.object().put(field, value));
    }

    private WorkloadSpec planned(String id) {
        return Objects.requireNonNull(node.plan()).vms().stream()
                .filter(vm -> vm.vmId().equals(id))
                .flatMap(vm -> Stream.ofNullable(vm.spec()))
                .findFirst()
                .orElseThrow();
    }

    private static String fetch(TestNode by, String vmId, @Nullable String userDataId) {
        FetchSecretsRequest request = FetchSecretsRequest.newBuilder()
                .setInstanceId(vmId)
                .setVersionId(String.valueOf(userDataId))
                .build();
        return by.member().node().fetchSecrets(request).getCanonicalFile().toStringUtf8();
    }

    private List<String> storedRecords() {
        return server.control()
                .store()
                .read(handle -> handle.createQuery(
                                "SELECT convert_from(content, 'UTF8') FROM log.side_records WHERE kind = :kind")
                        .bind("kind", UserDataVault.KIND)
                        .mapTo(String.class)
                        .list());
    }

    @Test
    void userDataReachesOnlyItsNodeAndIsDeletedWithItsLastUser() {
        ObjectNode body =
                Json.object().put("name", "own").put("image", IMAGE).put("user_data", USER_DATA.replace("\n", "\r\n"));
        assertThat(server.operator().post("/v1/vms", body).toString())
                .contains("requires firmware")
                .doesNotContain("hunter2");
        String id = createRunning(body.put("firmware", "uefi"));
        String userDataId = GuestSetup.of(planned(id)).userDataId();
        assertThat(fetch(node, id, userDataId)).isEqualTo(USER_DATA);
        try (TestNode other = TestNode.on(server, "other")) {
            assertThatThrownBy(() -> fetch(other, id, userDataId)).hasMessageContaining("PERMISSION_DENIED");
        }
        assertThat(server.everyColumn() + vm(id) + Json.toTree(planned(id)) + storedRecords())
                .contains("vm.guest_set")
                .doesNotContain("hunter2");

        assertThat(patch(id, "user_data", USER_DATA)
                        .resource()
                        .at("/user_data/revision")
                        .asInt())
                .isEqualTo(1);
        assertThat(patch(id, "user_data", "#!/bin/sh\n").code()).isEqualTo("vm_must_stop");
        String clone = server.operator()
                .post("/v1/vms/" + id + "/clone", Json.object().put("name", "copy"))
                .id();
        awaitStatus(clone, "stopped");
        assertThat(vm(clone).path("user_data")).isEqualTo(vm(id).path("user_data"));
        assertThat(patch(clone, "user_data", "#!/bin/sh\n")
                        .resource()
                        .at("/user_data/revision")
                        .asInt())
                .isEqualTo(2);
        assertThat(storedRecords()).hasSize(2);
        assertThat(patch(clone, "user_data", null).resource().path("user_data").isNull())
                .isTrue();
        await("the clone's is deleted", () -> storedRecords().size() == 1);
        assertThat(fetch(node, id, userDataId)).isEqualTo(USER_DATA);
        server.operator().delete("/v1/vms/" + id + "?force=true");
        await("all is deleted", () -> storedRecords().isEmpty());
    }

    @Test
    void aVmWithOnlyAnIsoHasAnEmptyDiskAndCanEjectWhileItRuns() {
        String id = createRunning(Json.object().put("name", "fresh").put("iso", ISO));
        assertThat(vm(id).at("/image/firmware").asText()).isEqualTo("bios");
        assertThat(planned(id).image().hasNoContent()).isTrue();
        assertThat(Objects.requireNonNull(GuestSetup.of(planned(id)).iso()).ref())
                .isEqualTo(ISO);
        List<VmImage> images = server.control().store().read(handle -> Vms.images(handle, Set.of()));
        assertThat(images).extracting(VmImage::ref).contains(ISO);
        TestReply grant = server.operator().post("/v1/vms/" + id + "/display", Json.object());
        assertThat(grant.resource().path("command")).isEqualTo(Json.toTree(GuestSetup.DISPLAY_COMMAND));

        assertThat(vm(id).path("guest_agent").asText()).isEqualTo("unknown");
        node.observes("{\"guest_agents\": {\"" + id + "\": {\"run_epoch\": 1, \"state\": \"responding\"}}}");
        await("responding", () -> vm(id).path("guest_agent").asText().equals("responding"));
        server.operator().send("POST", "/v1/vms/" + id + "/reboot", null);
        awaitStatus(id, "running");
        assertThat(vm(id).path("guest_agent").asText())
                .as("the report is about the previous run")
                .isEqualTo("unknown");

        assertThat(patch(id, "iso", IMAGE).code()).isEqualTo("vm_must_stop");
        assertThat(patch(id, "iso", null).resource().path("iso").isNull()).isTrue();
        await("ejected", () -> GuestSetup.of(planned(id)).iso() == null);
    }
}
