package dev.vt.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanDocumentTest {
    private final ObjectNode plan = (ObjectNode)
            Json.toTree(Workloads.plan(7, Workloads.of("inst_1").tcpHealth(80).running(1)));

    @Test
    void readsWhatServersWrite() {
        NodePlan read = PlanDocument.parse(Json.bytes(plan)).plan();
        assertThat(Json.toTree(read)).isEqualTo(plan);
    }

    private static final PlannedVolume VOLUME = new PlannedVolume(
            "vol_1",
            1,
            "default",
            1 << 30,
            "ext4",
            "aaaaaaaa-0000-4000-8000-000000000001",
            PlannedVolume.Desired.PRESENT,
            List.of("snap_1"));

    @Test
    void ignoresFieldsOfANewerServer() {
        plan.put("later", 1);
        workload().put("later", true);
        ((ObjectNode) workload().path("network")).put("later", "x");
        PlanDocument read = PlanDocument.parse(Json.bytes(plan));
        assertThat(read.invalid()).isEmpty();
        assertThat(read.plan().instances()).hasSize(1);
    }

    /** Removes each required field of a workload in turn. */
    @Test
    void anAssignmentThatLacksARequiredFieldFailsAlone() {
        List<String> optional = List.of("deploy_id", "health", "secrets", "boot", "manifest_hash", "group_spec_hash");
        List<String> names = new ArrayList<>();
        workload().fieldNames().forEachRemaining(names::add);
        names.removeAll(optional);
        for (String name : names) {
            ObjectNode broken = plan.deepCopy();
            ((ObjectNode) broken.path("instances").get(0).path("workload")).remove(name);
            PlanDocument read = PlanDocument.parse(Json.bytes(broken));
            assertThat(read.plan().instances()).as(name).isEmpty();
            assertThat(read.invalid()).as(name).containsExactly(new PlanDocument.Invalid("inst_1", 1));
        }
    }

    @Test
    void aPlanWithoutARequiredFieldIsRefused() {
        for (String field :
                List.of("spec_version", "cluster_id", "node_id", "plan_id", "cursor_event_id", "instances")) {
            ObjectNode broken = plan.deepCopy();
            broken.remove(field);
            assertThatThrownBy(() -> PlanDocument.parse(Json.bytes(broken)))
                    .as(field)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** Ids become file names and UUIDs become command arguments, so a plan with malformed ones is rejected. */
    @ParameterizedTest
    @CsvSource({
        "volume_id, ../../etc/passwd",
        "volume_id, -vol",
        "fs_uuid, --help",
        "fs_uuid, AAAAAAAA-0000-4000-8000-000000000001",
        "filesystem, xfs",
        "size_bytes, 0"
    })
    void aHostileVolumeIsRefused(String field, String value) {
        plan.set("volumes", Json.toTree(List.of(VOLUME)));
        assertThat(PlanDocument.parse(Json.bytes(plan)).plan().volumes()).containsExactly(VOLUME);
        ((ObjectNode) plan.path("volumes").get(0)).put(field, value);
        assertThatThrownBy(() -> PlanDocument.parse(Json.bytes(plan))).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"job_id", "volume_id", "snapshot_id", "backup_id"})
    void aHostileJobIsRefused(String field) {
        VolumeJob job = new VolumeJob("rst_1", VolumeJob.Kind.RESTORE, "vol_1", "snap_1", "a/b", "bak_1", "00", 60);
        plan.set("jobs", Json.toTree(List.of(job)));
        assertThat(PlanDocument.parse(Json.bytes(plan)).plan().jobs()).containsExactly(job);
        ((ObjectNode) plan.path("jobs").get(0)).put(field, "x/../y");
        assertThatThrownBy(() -> PlanDocument.parse(Json.bytes(plan))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aHostileMountFailsItsAssignmentAlone() {
        workload()
                .putArray("mounts")
                .addObject()
                .put("volume_id", "../x")
                .put("path", "/data")
                .put("fs_uuid", VOLUME.fsUuid());
        assertThat(PlanDocument.parse(Json.bytes(plan)).invalid()).hasSize(1);
    }

    private ObjectNode workload() {
        return (ObjectNode) plan.path("instances").get(0).path("workload");
    }
}
