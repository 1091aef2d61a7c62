package dev.vt.runtime.firecracker;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the API requests that configure a VM, in the order that Firecracker requires. Pure. Paths are relative to the
 * {@link Jail} and are the same for every VM.
 */
final class MachineRequests {
    /** The vsock path. Guest connections to port P arrive at {@code ctl_P}. */
    static final String VSOCK = "/v/ctl";

    static final int GUEST_CID = 3;

    /** Increment this when a change to the requests produces a different machine from the same spec. */
    private static final int LAYOUT = 2;

    private static final int MIB_SHIFT = 20;

    private MachineRequests() {}

    /** Returns the requests for a VM that boots at {@link #start}. */
    static List<ApiRequest> boot(VmSpec spec, String kernelLine) {
        List<ApiRequest> calls = new ArrayList<>(observed());
        calls.add(ApiRequest.put(
                "/machine-config",
                Json.object()
                        .put("vcpu_count", spec.vcpus())
                        .put("mem_size_mib", Math.max(spec.memoryBytes(), VmSpec.MIN_MACHINE_MEMORY) >> MIB_SHIFT)));
        calls.add(withoutNesting());
        calls.add(ApiRequest.put(
                "/boot-source",
                Json.object()
                        .put("kernel_image_path", Jail.KERNEL)
                        .put("initrd_path", Jail.INITRD)
                        .put("boot_args", kernelLine)));
        for (int i = 0; i < spec.disks().size(); i++) {
            // Without write-back the guest is not offered a flush command, and fsync on a volume would have no effect.
            calls.add(ApiRequest.put(
                    "/drives/" + driveId(i),
                    drive(i).put("is_root_device", false)
                            .put("is_read_only", spec.disks().get(i).readOnly())
                            .put("cache_type", "Writeback")));
        }
        for (int i = 0; i < spec.nics().size(); i++) {
            VmSpec.Nic nic = spec.nics().get(i);
            calls.add(ApiRequest.put(
                    "/network-interfaces/" + nicId(i),
                    Json.object()
                            .put("iface_id", nicId(i))
                            .put("host_dev_name", nic.tap())
                            .put("guest_mac", nic.mac())));
        }
        calls.add(ApiRequest.put(
                "/vsock", Json.object().put("guest_cid", GUEST_CID).put("uds_path", VSOCK)));
        calls.add(ApiRequest.put("/entropy", Json.object()));
        return List.copyOf(calls);
    }

    /** Returns the CPU template that hides {@code vmx} and {@code svm}. */
    private static ApiRequest withoutNesting() {
        ObjectNode template = Json.object();
        ArrayNode leaves = template.putArray("cpuid_modifiers");
        clearInEcx(leaves, "0x1", 5);
        clearInEcx(leaves, "0x80000001", 2);
        return ApiRequest.put("/cpu-config", template);
    }

    private static void clearInEcx(ArrayNode leaves, String leaf, int bit) {
        leaves.addObject()
                .put("leaf", leaf)
                .put("subleaf", "0x0")
                .put("flags", 0)
                .putArray("modifiers")
                .addObject()
                .put("register", "ecx")
                .put("bitmap", "0b" + "x".repeat(Integer.SIZE - 1 - bit) + "0" + "x".repeat(bit));
    }

    /** Returns the requests that load a snapshot with this spec's disks and taps. The VM resumes at {@link #run}. */
    static List<ApiRequest> restore(VmSpec spec) {
        List<ApiRequest> calls = new ArrayList<>(observed());
        ObjectNode load = Json.object().put("snapshot_path", Jail.STATE).put("resume_vm", false);
        load.putObject("mem_backend").put("backend_type", "File").put("backend_path", Jail.MEMORY);
        ArrayNode taps = load.putArray("network_overrides");
        for (int i = 0; i < spec.nics().size(); i++) {
            taps.addObject()
                    .put("iface_id", nicId(i))
                    .put("host_dev_name", spec.nics().get(i).tap());
        }
        calls.add(ApiRequest.put("/snapshot/load", load));
        for (int i = 0; i < spec.disks().size(); i++) {
            calls.add(repoint(i));
        }
        return List.copyOf(calls);
    }

    /** Sends Firecracker's log and metrics to pipes, which are bounded and never block it. */
    private static List<ApiRequest> observed() {
        return List.of(
                ApiRequest.put(
                        "/logger", Json.object().put("log_path", Jail.LOG).put("level", "Warning")),
                ApiRequest.put("/metrics", Json.object().put("metrics_path", Jail.METRICS)));
    }

    static ApiRequest start() {
        return ApiRequest.put("/actions", Json.object().put("action_type", "InstanceStart"));
    }

    static ApiRequest run(boolean on) {
        return ApiRequest.patch("/vm", Json.object().put("state", on ? "Resumed" : "Paused"));
    }

    /** Returns the request that saves a paused VM into new files in the jail. */
    static ApiRequest save() {
        return ApiRequest.put(
                "/snapshot/create",
                Json.object()
                        .put("snapshot_type", "Full")
                        .put("snapshot_path", "/" + Jail.SAVED_STATE)
                        .put("mem_file_path", "/" + Jail.SAVED_MEMORY));
    }

    /** Returns the request that reopens a disk after its file or size has changed. */
    static ApiRequest repoint(int disk) {
        return ApiRequest.patch("/drives/" + driveId(disk), drive(disk));
    }

    private static ObjectNode drive(int index) {
        return Json.object().put("drive_id", driveId(index)).put("path_on_host", Jail.disk(index));
    }

    private static String driveId(int index) {
        return "disk" + index;
    }

    private static String nicId(int index) {
        return "eth" + index;
    }

    /** Returns the guest kernel's command line, which is at most 1 KiB and contains no secrets. */
    static String kernelLine(VmSpec spec, KernelBundle bundle, boolean template) {
        return String.join(
                " ",
                bundle.commandLine("common"),
                bundle.commandLine("firecracker"),
                "vt.id=" + spec.id(),
                "vt.boot=" + spec.bootId(),
                "vt.ctl=vsock" + (template ? " vt.template=1" : ""));
    }

    /**
     * Returns an id that is equal for exactly those VMs that can restore each other's snapshots.
     *
     * @param host the host properties that must also match: Firecracker's version, the processor and the kernel
     */
    static String shape(VmSpec spec, KernelBundle bundle, String host) {
        ObjectNode json = Json.object()
                .put("layout", LAYOUT)
                .put("host", host)
                .put("bundle", bundle.hash())
                .put("vcpus", spec.vcpus())
                .put("memory_bytes", spec.memoryBytes())
                .put("nics", spec.nics().size());
        ArrayNode disks = json.putArray("disks_read_only");
        spec.disks().forEach(disk -> disks.add(disk.readOnly()));
        return Digests.sha256Hex(Json.bytes(json)).substring(0, 16);
    }
}
