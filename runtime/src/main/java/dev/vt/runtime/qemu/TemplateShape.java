package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.CpuModel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * What two machines must have in common for one to go on where the other was saved (runtime.md §15): QEMU refuses, or worse does not
 * refuse, a stream of another machine.
 *
 * @param machine {@code microvm}, or the firmware that a {@code q35} boots by
 * @param bundleHash of {@code bundle.json}, which holds the hashes of kernel and init; empty where it does not matter
 * @param disks read-only or not, and their serials; what is behind them is another thing each time
 * @param scratchBytes of the second disk, if the template has it mounted ({@link TemplateScratch}); else 0
 * @param nics how many
 * @param tscKhz what the guest's kernel was told of its clock
 */
record TemplateShape(
        String qemuVersion,
        Accelerator accelerator,
        String machine,
        String bundleHash,
        int vcpus,
        long memoryBytes,
        List<VmSpec.Disk> disks,
        long scratchBytes,
        int nics,
        OptionalLong tscKhz) {
    /** Raised when the driver's command line changes the machine. */
    private static final int LAYOUT = 3;

    private static final Path NOTHING = Path.of("/dev/null");

    TemplateShape {
        disks = disks.stream()
                .map(disk -> new VmSpec.Disk(NOTHING, disk.readOnly(), disk.serial(), false))
                .toList();
    }

    static TemplateShape of(
            VmSpec spec, String bundleHash, String qemuVersion, Accelerator accelerator, OptionalLong tscKhz) {
        return new TemplateShape(
                qemuVersion,
                accelerator,
                spec.boot() instanceof VmSpec.Firmware firmware ? firmware.name() : "microvm",
                bundleHash,
                spec.vcpus(),
                spec.memoryBytes(),
                spec.disks(),
                TemplateScratch.bytes(spec),
                spec.nics().size(),
                tscKhz);
    }

    /** The same machine, whose guest has mounted nothing. */
    TemplateShape withoutScratch() {
        return new TemplateShape(
                qemuVersion, accelerator, machine, bundleHash, vcpus, memoryBytes, disks, 0, nics, tscKhz);
    }

    /** As {@link #id}, for a guest that has booted: its kernel is in its memory, whatever bundle it came from. */
    String machineId() {
        // Two CPUs of one kind are measured a little different, each time.
        OptionalLong nominal =
                tscKhz.isPresent() ? OptionalLong.of(Math.round(tscKhz.getAsLong() / 10_000.0) * 10_000) : tscKhz;
        return new TemplateShape(qemuVersion, accelerator, machine, "", vcpus, memoryBytes, disks, 0, nics, nominal)
                .id();
    }

    /** The same for equal shapes, and for no others. */
    String id() {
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
        if (scratchBytes > 0) { // snapshots of VMs name their machine without it
            json.put("scratch_bytes", scratchBytes);
        }
        disks.forEach(disk -> json.withArray("disks")
                .addObject()
                .put("read_only", disk.readOnly())
                .put("serial", disk.serial()));
        return Digests.sha256Hex(Json.bytes(json)).substring(0, 16);
    }
}
