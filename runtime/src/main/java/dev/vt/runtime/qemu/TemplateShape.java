package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.CpuModel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The properties that must match for one VM to be restored from another's state. QEMU rejects the stream of a different
 * machine or, worse, accepts it.
 *
 * @param machine {@code microvm}, or the firmware that a {@code q35} boots by and whether it has peripherals
 * @param bundleHash of {@code bundle.json}, which holds the hashes of kernel and init; empty where it does not matter
 * @param guestCpu what the guest sees; null where it does not matter
 * @param disks only their read-only flags and serials; the backing files differ for each VM
 * @param scratchBytes the size of the second disk if the template has it mounted ({@link TemplateScratch}), otherwise 0
 * @param nics the number of network interfaces
 * @param tscKhz the TSC frequency passed to the guest's kernel
 */
record TemplateShape(
        String qemuVersion,
        Accelerator accelerator,
        String machine,
        String bundleHash,
        @Nullable GuestCpu guestCpu,
        int vcpus,
        long memoryBytes,
        List<VmSpec.Disk> disks,
        long scratchBytes,
        int nics,
        OptionalLong tscKhz) {
    /** Increment this when a change to the command line changes the machine. */
    private static final int LAYOUT = 3;

    private static final Path NOTHING = Path.of("/dev/null");

    TemplateShape {
        disks = disks.stream()
                .map(disk -> new VmSpec.Disk(NOTHING, disk.readOnly(), disk.serial(), false))
                .toList();
    }

    static TemplateShape of(
            VmSpec spec,
            String bundleHash,
            GuestCpu cpu,
            String qemuVersion,
            Accelerator accelerator,
            OptionalLong tscKhz) {
        return new TemplateShape(
                qemuVersion,
                accelerator,
                spec.boot() instanceof VmSpec.Firmware firmware
                        ? firmware.name() + (spec.peripherals() == null ? "" : "+peripherals")
                        : "microvm",
                bundleHash,
                cpu,
                spec.vcpus(),
                spec.memoryBytes(),
                spec.disks(),
                TemplateScratch.bytes(spec),
                spec.nics().size(),
                tscKhz);
    }

    /** Returns the same shape without a mounted scratch disk. */
    TemplateShape withoutScratch() {
        return new TemplateShape(
                qemuVersion, accelerator, machine, bundleHash, guestCpu, vcpus, memoryBytes, disks, 0, nics, tscKhz);
    }

    /**
     * Like {@link #id}, for a booted guest. Its kernel is already in memory, so the bundle does not matter. Agents of
     * earlier releases compute this id too, so it must not change.
     */
    String machineId() {
        return digest(booted());
    }

    /** Like {@link #machineId}, without QEMU's version and the CPU, which {@link GuestMachine} compares separately. */
    String devicesId() {
        return digest(booted().without(List.of("qemu", "cpu", "tsc_khz")));
    }

    private ObjectNode booted() {
        return new TemplateShape(
                        qemuVersion,
                        accelerator,
                        machine,
                        "",
                        null,
                        vcpus,
                        memoryBytes,
                        disks,
                        0,
                        nics,
                        nominal(tscKhz))
                .json();
    }

    /** The measured frequency varies slightly between CPUs of one model, and between measurements. */
    static OptionalLong nominal(OptionalLong tscKhz) {
        return tscKhz.isPresent() ? OptionalLong.of(Math.round(tscKhz.getAsLong() / 10_000.0) * 10_000) : tscKhz;
    }

    CpuQuery cpuQuery() {
        return new CpuQuery(accelerator, tscKhz);
    }

    TemplateShape withQemuVersion(String version) {
        return new TemplateShape(
                version,
                accelerator,
                machine,
                bundleHash,
                guestCpu,
                vcpus,
                memoryBytes,
                disks,
                scratchBytes,
                nics,
                tscKhz);
    }

    /**
     * Returns whether a guest with this {@link #machineId} can resume in this shape. The ids in snapshots and from other
     * nodes are hashes that include QEMU's patch number, so each compatible version is tried.
     */
    boolean accepts(String machineId) {
        return new QemuVersion(qemuVersion)
                .compatible().stream()
                        .anyMatch(
                                version -> withQemuVersion(version).machineId().equals(machineId));
    }

    /** Returns an id that is equal for exactly the equal shapes. */
    String id() {
        return digest(json());
    }

    private ObjectNode json() {
        ObjectNode json = Json.object();
        json.put("layout", LAYOUT)
                .put("qemu", qemuVersion)
                .put("accelerator", accelerator.option())
                .put("machine", machine)
                .put("cpu", accelerator == Accelerator.KVM ? CpuModel.id() : accelerator.cpu())
                .put("bundle", bundleHash)
                .put("vcpus", vcpus)
                .put("memory_bytes", accelerator.memoryBytes(memoryBytes))
                .put("nics", nics)
                .put("tsc_khz", accelerator == Accelerator.TCG ? tscKhz.orElse(0) : 0);
        if (scratchBytes > 0) { // omitted when zero, so that the machine ids in VM snapshots do not depend on it
            json.put("scratch_bytes", scratchBytes);
        }
        if (guestCpu != null) {
            json.set("guest_cpu", Json.toTree(guestCpu));
        }
        disks.forEach(disk -> json.withArray("disks")
                .addObject()
                .put("read_only", disk.readOnly())
                .put("serial", disk.serial()));
        return json;
    }

    private static String digest(ObjectNode json) {
        return Digests.sha256Hex(Json.bytes(json)).substring(0, 16);
    }
}
