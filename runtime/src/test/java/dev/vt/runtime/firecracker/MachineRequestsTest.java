package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmSpec.Disk;
import dev.vt.runtime.VmSpec.Nic;
import dev.vt.runtime.firecracker.fake.ApiTable;
import dev.vt.runtime.firecracker.fake.ApiTable.Phase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MachineRequestsTest {
    private static final KernelBundle BUNDLE = new KernelBundle(
            Path.of("bundle"),
            "hash",
            Path.of("vmlinux"),
            Path.of("initramfs"),
            Map.of("common", "quiet", "firecracker", "console=ttyS0 reboot=k", "tcg", "tsc=reliable"));

    private static VmSpec spec(int vcpus) {
        return new VmSpec(
                "inst_1",
                "boot_1",
                Path.of("bundle"),
                vcpus,
                300L << 20,
                100,
                List.of(new Disk(Path.of("root"), true, null, false), new Disk(Path.of("scratch"), false, null, true)),
                List.of(new Nic("vt0", "02:00:00:00:00:07", 1420)),
                Map.of());
    }

    /** Checks the form, order and phase of every call against Firecracker's published API. */
    @Test
    void everyCallIsAllowedWhereItIsMade() throws Exception {
        ApiTable table = ApiTable.load();
        VmSpec spec = spec(2);
        for (ApiRequest call : MachineRequests.boot(spec, "quiet")) {
            assertThat(table.refusal(call.method(), call.path(), call.body(), Phase.CONFIGURED))
                    .as("%s %s", call, call.body())
                    .isEmpty();
        }
        assertAllowed(table, MachineRequests.start(), Phase.CONFIGURED);
        assertAllowed(table, MachineRequests.run(false), Phase.RUNNING);
        assertAllowed(table, MachineRequests.save(), Phase.PAUSED);
        Phase phase = Phase.FRESH;
        for (ApiRequest call : MachineRequests.restore(spec)) {
            assertAllowed(table, call, phase);
            phase = call.path().equals("/snapshot/load") ? Phase.PAUSED : phase;
        }
        assertThat(phase).isEqualTo(Phase.PAUSED);
    }

    @Test
    void guestsSeeNeitherVmxNorSvm() {
        JsonNode template = MachineRequests.boot(spec(1), "quiet").stream()
                .filter(call -> call.path().equals("/cpu-config"))
                .findFirst()
                .orElseThrow()
                .body();
        assertThat(template.findValuesAsText("leaf")).containsExactly("0x1", "0x80000001");
        assertThat(template.findValuesAsText("bitmap"))
                .containsExactly("0bxxxxxxxxxxxxxxxxxxxxxxxxxx0xxxxx", "0bxxxxxxxxxxxxxxxxxxxxxxxxxxxxx0xx");
    }

    private static void assertAllowed(ApiTable table, ApiRequest call, Phase phase) {
        assertThat(table.refusal(call.method(), call.path(), call.body(), phase))
                .as("%s %s", call, call.body())
                .isEmpty();
    }

    /** The API table itself rejects invalid calls. */
    @Test
    void theTableRefusesWhatFirecrackerRefuses() throws Exception {
        ApiTable table = ApiTable.load();
        ApiRequest start = MachineRequests.start();
        assertThat(table.refusal("PUT", "/actions", start.body(), Phase.RUNNING))
                .isPresent();
        assertThat(table.refusal("PUT", "/machine-config", Json.object().put("vcpu_count", 2), Phase.FRESH))
                .hasValueSatisfying(fault -> assertThat(fault).contains("missing field `mem_size_mib`"));
        assertThat(table.refusal("PUT", "/entropy", Json.object().put("x", 1), Phase.FRESH))
                .hasValueSatisfying(fault -> assertThat(fault).contains("unknown field `x`"));
        ApiRequest tooMany = MachineRequests.boot(spec(33), "").get(2);
        assertThat(table.refusal("PUT", tooMany.path(), tooMany.body(), Phase.FRESH))
                .isPresent();
        ApiRequest drive = MachineRequests.boot(spec(1), "").get(5);
        assertThat(table.refusal("PUT", "/drives/other", drive.body(), Phase.FRESH))
                .hasValueSatisfying(fault -> assertThat(fault).contains("does not match"));
        ApiRequest load = MachineRequests.restore(spec(1)).get(2);
        assertThat(table.refusal("PUT", load.path(), load.body(), Phase.CONFIGURED))
                .isPresent();
        assertThat(table.refusal("GET", "/mmds", Json.object(), Phase.FRESH)).isPresent();
    }

    @Test
    void theGuestIsToldToCallAndToEndByAReset() {
        assertThat(MachineRequests.kernelLine(spec(1), BUNDLE, false))
                .isEqualTo("quiet console=ttyS0 reboot=k vt.id=inst_1 vt.boot=boot_1 vt.ctl=vsock");
        assertThat(MachineRequests.kernelLine(spec(1), BUNDLE, true)).endsWith("vt.ctl=vsock vt.template=1");
    }

    @Test
    void oneShapeIsEverythingTheMachineIsMadeOf() {
        String shape = MachineRequests.shape(spec(1), BUNDLE, "1.17.0 cpu");
        assertThat(MachineRequests.shape(spec(1), BUNDLE, "1.17.0 cpu"))
                .isEqualTo(shape)
                .matches("[0-9a-f]{16}");
        assertThat(MachineRequests.shape(spec(2), BUNDLE, "1.17.0 cpu")).isNotEqualTo(shape);
        assertThat(MachineRequests.shape(spec(1), BUNDLE, "1.18.0 cpu")).isNotEqualTo(shape);
        assertThat(MachineRequests.shape(spec(1).withDisks(List.of()), BUNDLE, "1.17.0 cpu"))
                .isNotEqualTo(shape);
    }
}
