package dev.vt.runtime.container;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/**
 * Builds the {@code config.json} of a container (OCI runtime specification 1.0): all namespaces, no new privileges, the
 * system calls of {@code seccomp.json}, and its own cgroup. Pure.
 *
 * <p>The filter blocks system calls that affect the whole host, create namespaces or have a history of container
 * escapes ({@code io_uring}, {@code bpf}, {@code userfaultfd}). {@code sync} does nothing, since it would flush all of
 * the host's disks.
 */
final class OciBundle {
    /** Memory in addition to the workload's, for init and the kernel's structures for the container. */
    static final long OVERHEAD_BYTES = 16L << 20;

    private static final int MAX_PIDS = 512;
    private static final String INIT = "/run/vt/init";

    /**
     * The default capabilities of container engines, plus {@code CAP_SYS_PTRACE}, which reaches only the container's
     * own processes. Init needs it to read the address of a {@code bind} call, and root can open {@code /proc/1/fd/1}
     * only if it has every capability that init has.
     */
    private static final List<String> CAPABILITIES = List.of(
            "CAP_AUDIT_WRITE",
            "CAP_CHOWN",
            "CAP_DAC_OVERRIDE",
            "CAP_FOWNER",
            "CAP_FSETID",
            "CAP_KILL",
            "CAP_MKNOD",
            "CAP_NET_BIND_SERVICE",
            "CAP_NET_RAW",
            "CAP_SETFCAP",
            "CAP_SETGID",
            "CAP_SETPCAP",
            "CAP_SETUID",
            "CAP_SYS_CHROOT",
            "CAP_SYS_PTRACE");

    /** Only for init, which configures its network device and drops this before any code of the image runs. */
    private static final String FOR_INIT = "CAP_NET_ADMIN";

    private static final List<String> MASKED = List.of(
            "/proc/acpi",
            "/proc/asound",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/sys/devices/virtual/powercap",
            "/sys/firmware");

    private static final List<String> READ_ONLY =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    private OciBundle() {}

    /**
     * The host properties that affect the configuration.
     *
     * @param unifiedCgroups whether it uses cgroup v2, which has weights instead of v1's shares
     * @param swap whether it has swap
     */
    record Host(boolean unifiedCgroups, boolean swap) {}

    /** @param cgroup below the root of each hierarchy */
    static ObjectNode config(VmSpec spec, int firstUid, String cgroup, Host host) {
        ObjectNode config = Json.object();
        config.put("ociVersion", "1.0.0");
        // The same as in GuestConfig; it cannot be changed from inside.
        config.put("hostname", spec.id().replace('_', '-').toLowerCase(Locale.ROOT));
        config.putObject("root").put("path", "rootfs").put("readonly", false);
        process(config.putObject("process"), spec);
        mounts(config.putArray("mounts"), spec);
        ObjectNode linux = config.putObject("linux");
        for (String kind : List.of("uidMappings", "gidMappings")) {
            linux.putArray(kind)
                    .addObject()
                    .put("containerID", 0)
                    .put("hostID", firstUid)
                    .put("size", ContainerConfig.USERS);
        }
        ArrayNode namespaces = linux.putArray("namespaces");
        List.of("pid", "network", "ipc", "uts", "mount", "user", "cgroup")
                .forEach(type -> namespaces.addObject().put("type", type));
        MASKED.forEach(linux.putArray("maskedPaths")::add);
        READ_ONLY.forEach(linux.putArray("readonlyPaths")::add);
        // As under Docker, any user may bind a low port and send pings.
        linux.putObject("sysctl")
                .put("net.ipv4.ip_unprivileged_port_start", "0")
                .put("net.ipv4.ping_group_range", "0 " + (ContainerConfig.USERS - 1));
        linux.put("cgroupsPath", cgroup);
        resources(linux.putObject("resources"), spec, host);
        linux.set("seccomp", systemCalls());
        return config;
    }

    private static void process(ObjectNode process, VmSpec spec) {
        process.put("terminal", false).put("cwd", "/").put("noNewPrivileges", true);
        process.putObject("user").put("uid", 0).put("gid", 0);
        ArrayNode args = process.putArray("args");
        List.of(INIT, "--container", spec.id(), spec.bootId()).forEach(args::add);
        process.putArray("env");
        ObjectNode capabilities = process.putObject("capabilities");
        for (String set : List.of("bounding", "effective", "permitted")) {
            ArrayNode names = capabilities.putArray(set);
            CAPABILITIES.forEach(names::add);
            names.add(FOR_INIT);
        }
    }

    /** /run itself comes from the image, as its programs expect. Secrets and init's log are on tmpfs. */
    private static void mounts(ArrayNode mounts, VmSpec spec) {
        mount(mounts, "/proc", "proc", "nosuid", "nodev", "noexec");
        mount(mounts, "/dev", "tmpfs", "nosuid", "noexec", "mode=755", "size=64k");
        mount(mounts, "/dev/pts", "devpts", "nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5");
        String half = "size=" + spec.memoryBytes() / 2;
        mount(mounts, "/dev/shm", "tmpfs", "nosuid", "nodev", "noexec", "mode=1777", half);
        mount(mounts, "/dev/mqueue", "mqueue", "nosuid", "nodev", "noexec");
        mount(mounts, "/sys", "sysfs", "nosuid", "nodev", "noexec", "ro");
        mount(mounts, "/sys/fs/cgroup", "cgroup", "nosuid", "nodev", "noexec", "ro");
        mount(mounts, "/run/vt", "tmpfs", "nosuid", "nodev", "mode=0700", "size=2m");
        // Executable, as in a VM: it holds the manifest's scripts that contain a secret.
        mount(mounts, "/run/secrets", "tmpfs", "nosuid", "nodev", "mode=0755", "size=2m");
        bindReadOnly(mounts, INIT, "init");
        if (!ContainerVolumes.of(spec).isEmpty() || spec.binds() != null) {
            // The launcher has mounted the volumes already. Init fills a new one with the files that it covers.
            bindReadOnly(mounts, "/run/vt/image", "image");
        }
    }

    private static void bindReadOnly(ArrayNode mounts, String destination, String source) {
        mounts.addObject()
                .put("destination", destination)
                .put("type", "bind")
                .put("source", source)
                .putArray("options")
                .add("bind")
                .add("ro")
                .add("nosuid")
                .add("nodev");
    }

    private static void mount(ArrayNode mounts, String destination, String type, String... options) {
        ArrayNode array = mounts.addObject()
                .put("destination", destination)
                .put("type", type)
                .put("source", type)
                .putArray("options");
        List.of(options).forEach(array::add);
    }

    /** Sets the cgroup limits. */
    private static void resources(ObjectNode resources, VmSpec spec, Host host) {
        long bytes = spec.memoryBytes() + OVERHEAD_BYTES;
        ObjectNode memory = resources.putObject("memory").put("limit", bytes);
        if (host.swap()) {
            memory.put("swap", bytes); // memory plus swap, so no swap
        }
        resources.putObject("pids").put("limit", MAX_PIDS);
        if (host.unifiedCgroups()) {
            resources.putObject("unified").put("cpu.weight", Integer.toString(spec.cpuWeight()));
        } else {
            resources.putObject("cpu").put("shares", Math.max(2, spec.cpuWeight() * 1024 / 100));
        }
        resources.putArray("devices").addObject().put("allow", false).put("access", "rwm");
    }

    private static ObjectNode systemCalls() {
        try (InputStream in = OciBundle.class.getResourceAsStream("seccomp.json")) {
            if (in == null) {
                throw new IllegalStateException("seccomp.json is not in the distribution");
            }
            return (ObjectNode) Json.parse(in.readAllBytes());
        } catch (IOException e) {
            throw new IllegalStateException("seccomp.json is not readable", e);
        }
    }
}
