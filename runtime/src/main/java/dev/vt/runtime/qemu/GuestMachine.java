package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The machine on which a guest runs, as the first message of a migration and a snapshot with memory describe it.
 *
 * @param id {@link TemplateShape#machineId}, which is all that an agent of an earlier release writes and reads
 * @param details null if such an agent wrote the description; its guests see every feature of their host
 * @param peripherals whether it has {@link VmSpec.Peripherals}; agents of earlier releases start guests without them
 */
record GuestMachine(String id, @Nullable Details details, boolean peripherals) {
    /** In a snapshot's directory. */
    private static final String FILE = "machine.json";

    /** @param devices {@link TemplateShape#devicesId} */
    record Details(String qemu, String devices, GuestCpu cpu) {}

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("machine", id).put("peripherals", peripherals);
        return details == null ? json : json.set("details", Json.toTree(details));
    }

    static GuestMachine fromJson(JsonNode json) {
        JsonNode details = json.path("details");
        return new GuestMachine(
                json.path("machine").asText(),
                details.isObject()
                        ? new Details(
                                details.path("qemu").asText(),
                                details.path("devices").asText(),
                                GuestCpu.parse(details.path("cpu")))
                        : null,
                json.path("peripherals").asBoolean());
    }

    void write(Path snapshotDirectory) throws IOException {
        FileTrees.writeDurably(snapshotDirectory.resolve(FILE), Json.bytes(toJson()));
    }

    static GuestMachine read(VmSnapshot snapshot) {
        try {
            return fromJson(Json.parse(Files.readAllBytes(snapshot.directory().resolve(FILE))));
        } catch (NoSuchFileException e) {
            return new GuestMachine(snapshot.machine(), null, false);
        } catch (IOException | IllegalArgumentException e) {
            throw new VmDriverException(VmDriverException.Kind.PERMANENT, "snapshot", "the snapshot is unreadable", e);
        }
    }

    /** Returns the spec without the devices that the guest did not start with. */
    VmSpec fit(VmSpec spec) {
        return peripherals ? spec : spec.withPeripherals(null);
    }

    /** Returns why the guest cannot resume in this shape, as far as that is known before QEMU has started. */
    Optional<String> obstacleIn(TemplateShape shape) {
        if (details == null) {
            return shape.accepts(id)
                    ? Optional.empty()
                    : Optional.of("the CPU, host kernel, QEMU major or minor version, memory or devices differ;"
                            + " the source's agent is too old to report which");
        }
        if (!new QemuVersion(shape.qemuVersion()).compatible().contains(details.qemu())) {
            return Optional.of("the VM runs on QEMU " + details.qemu() + ", and the target has " + shape.qemuVersion());
        }
        return shape.devicesId().equals(details.devices())
                ? Optional.empty()
                : Optional.of("the accelerator, memory or devices differ");
    }

    /** Returns why the guest cannot resume on the CPU of the QEMU that was started for it. */
    Optional<String> obstacleOn(GuestCpu started) {
        return details == null ? Optional.empty() : details.cpu().obstacleOn(started);
    }

    /** Returns the features of this host to hide, so that the guest sees the CPU that it had. */
    List<String> hiddenFrom(GuestCpu host) {
        return details == null ? List.of() : host.featuresNotIn(details.cpu());
    }
}
