package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Digests;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class GuestMachineTest {
    private static final GuestCpu CPU = cpu("aes", "sse2");

    private static GuestCpu cpu(String... features) {
        return new GuestCpu("AuthenticAMD family 25 model 1 stepping 1", List.of(features));
    }

    private static TemplateShape shape(String qemu, int vcpus, GuestCpu cpu) {
        VmSpec spec =
                new VmSpec("vm_1", "boot_1", Path.of("bundle"), vcpus, 128L << 20, 100, List.of(), List.of(), Map.of());
        return TemplateShape.of(spec, "hash", cpu, qemu, Accelerator.TCG, OptionalLong.of(2_000_000));
    }

    /** The id of the host's CPU flags differs from every target's, as after a kernel update. */
    private static GuestMachine received() {
        GuestMachine sent = new GuestMachine(
                "other flags",
                new GuestMachine.Details("7.2.15", shape("7.2.15", 1, CPU).devicesId(), CPU),
                false);
        return GuestMachine.fromJson(Json.parse(Json.bytes(sent.toJson())));
    }

    @Test
    void aTargetWithMoreFeaturesHidesThem() {
        GuestCpu updated = cpu("aes", "sbpb", "sse2", "svm");
        assertThat(received().obstacleIn(shape("7.2.19", 1, updated))).isEmpty();
        assertThat(received().obstacleOn(updated)).isEmpty();
        assertThat(Accelerator.KVM.cpu(received().hiddenFrom(updated))).isEqualTo("host,sbpb=off,svm=off");
    }

    @Test
    void eachObstacleIsNamed() {
        assertThat(received().obstacleOn(cpu("sse2"))).contains("the target lacks the CPU features aes");
        assertThat(received().obstacleOn(new GuestCpu("GenuineIntel", CPU.features())))
                .contains("the VM runs on the CPU " + CPU.model() + ", and the target has GenuineIntel");
        assertThat(received().obstacleIn(shape("10.0.2", 1, CPU)))
                .contains("the VM runs on QEMU 7.2.15, and the target has 10.0.2");
        assertThat(received().obstacleIn(shape("7.2.15", 2, CPU)))
                .contains("the accelerator, memory or devices differ");
    }

    @Test
    void aGuestOfAReleasedAgentIsRecognizedByItsIdAndKeepsEveryFeature() {
        String released = "{'layout':3,'qemu':'7.2.15','accelerator':'tcg,tb-size=64','machine':'microvm','cpu':'max',"
                + "'bundle':'','vcpus':1,'memory_bytes':134225920,'nics':0,'tsc_khz':2000000}";
        String id = Digests.sha256Hex(released.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .substring(0, 16);
        assertThat(shape("7.2.15", 1, CPU).machineId()).isEqualTo(id);

        GuestMachine guest = GuestMachine.fromJson(Json.object().put("machine", id));
        assertThat(guest.obstacleIn(shape("7.2.19", 1, CPU))).isEmpty();
        assertThat(guest.obstacleIn(shape("7.2.19", 2, CPU))).isPresent();
        assertThat(guest.hiddenFrom(cpu("aes", "svm"))).isEmpty();
    }

    @Test
    void aBaseSnapshotBelongsToOneCpu() {
        assertThat(shape("7.2.15", 1, CPU).id())
                .isNotEqualTo(shape("7.2.15", 1, cpu("aes", "sse2", "svm")).id());
    }

    @Test
    void anExpansionGivesTheModelAndTheEnabledFeatures() {
        String properties = "{'vendor':'AuthenticAMD','family':25,'model':1,'stepping':1,'min-level':16,"
                + "'sse2':true,'aes':true,'svm':false,'vmx':false,'vmx-true-ctls':true}";
        assertThat(new CpuQuery(Accelerator.KVM, OptionalLong.empty()).parse(Json.parse(properties.replace('\'', '"'))))
                .isEqualTo(CPU);
    }
}
