package dev.vt.runtime.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages one cgroup per VM. It is outside the agent's own cgroup, so that stopping the agent's service stops no VM,
 * and it enforces the memory limit. Works with cgroup v2, v1 and hybrid hierarchies. A hierarchy that is missing or not
 * writable is skipped; {@link #controllers()} lists those in use.
 *
 * <p>Thread-safe; its only state is the mount table read at construction.
 */
public final class Cgroups {
    /** Starts the id of a VM that runs only to create or verify a base snapshot. */
    public static final String TEMPLATE_PREFIX = "template-";

    /** The weight of such a VM: half that of the host's services, and an eighth of that of all other VMs. */
    public static final int TEMPLATE_WEIGHT = 50;

    private static final Logger log = LoggerFactory.getLogger(Cgroups.class);
    private static final List<String> V1 = List.of("memory", "cpu", "pids", "blkio", "systemd");
    /**
     * The CPU weight of all VMs together. The host's services have 100, so VMs get four fifths under contention.
     */
    private static final int ALL_VMS_WEIGHT = 400;

    /** Hierarchy name ({@code v2}, or a v1 controller) to the directory that holds our groups. */
    private final Map<String, Path> parents;
    /**
     * The parent directory in hierarchies that this class does not configure, where OCI runtimes also create cgroups.
     */
    private final List<Path> others;

    private Cgroups(Map<String, Path> parents, List<Path> others) {
        this.parents = parents;
        this.others = others;
    }

    /**
     * The resource limits of a VM.
     *
     * @param memoryBytes for the guest and the VMM together
     * @param weight share of CPU and disk I/O, 1 to 10000; 100 is the default
     */
    public record Limits(long memoryBytes, int weight, int pids) {}

    /** @param parent name of the directory that holds all VM groups, for example {@code vt-vms} */
    public static Cgroups detect(String parent) {
        try {
            return fromMounts(Files.readAllLines(Path.of("/proc/self/mounts")), parent);
        } catch (IOException e) {
            throw new HostException("could not read the mount table", e);
        }
    }

    static Cgroups fromMounts(List<String> mounts, String parent) {
        Map<String, Path> found = new LinkedHashMap<>();
        Path unified = null;
        List<Path> others = new ArrayList<>();
        for (String line : mounts) {
            String[] fields = line.split(" ");
            if (fields.length < 4) {
                continue;
            }
            if (fields[2].equals("cgroup2")) {
                unified = Path.of(fields[1]);
            } else if (fields[2].equals("cgroup")) {
                List<String> options = List.of(fields[3].replace("name=", "").split(","));
                V1.stream().filter(options::contains).forEach(name -> found.put(name, Path.of(fields[1])));
                if (V1.stream().noneMatch(options::contains)) {
                    others.add(Path.of(fields[1]).resolve(parent));
                }
            }
        }
        if (unified != null && !found.containsKey("memory")) {
            found.clear();
            found.put("v2", unified);
        }
        Map<String, Path> usable = new LinkedHashMap<>();
        found.forEach((name, mount) -> {
            Path directory = mount.resolve(parent);
            try {
                Files.createDirectories(directory);
                // In a container, the directory can exist on a read-only mount.
                if (!Files.isWritable(directory)) {
                    throw new AccessDeniedException(directory.toString());
                }
                if (name.equals("v2")) {
                    enableControllers(mount);
                    enableControllers(directory);
                }
                write(directory, cpuShare(name, ALL_VMS_WEIGHT));
                usable.put(name, directory);
            } catch (IOException e) {
                log.warn(
                        "cgroup hierarchy not usable hierarchy={} reason={}",
                        name,
                        e.getClass().getSimpleName());
            }
        });
        return new Cgroups(Map.copyOf(usable), List.copyOf(others));
    }

    /** The hierarchies in use; empty if VMs run without limits. */
    public List<String> controllers() {
        return parents.keySet().stream().sorted().toList();
    }

    /**
     * Creates the cgroup of a VM. The caller writes the VMM's pid into each returned file before it executes the VMM.
     */
    public List<Path> create(String vmId, Limits limits) {
        List<Path> procs = new ArrayList<>();
        try {
            for (Map.Entry<String, Path> parent : parents.entrySet()) {
                Path group = group(parent.getValue(), vmId);
                Files.createDirectories(group);
                write(group, values(parent.getKey(), limits));
                write(group, diskShare(parent.getKey(), limits.weight()));
                procs.add(group.resolve("cgroup.procs"));
            }
            return procs;
        } catch (IOException e) {
            throw new HostException("could not set up a cgroup", e);
        }
    }

    /**
     * Sets the I/O weight of a cgroup that an OCI runtime created. The runtimes fail instead if the kernel has no I/O
     * scheduler that supports weights.
     *
     * @param weight 1 to 10000
     */
    public void shareDisks(String vmId, int weight) {
        try {
            for (Map.Entry<String, Path> parent : parents.entrySet()) {
                write(group(parent.getValue(), vmId), diskShare(parent.getKey(), weight));
            }
        } catch (IOException e) {
            throw new HostException("could not set the I/O weight of a cgroup", e);
        }
    }

    /**
     * A weight counts only among siblings. Inside the parent, a template would get the whole share of idle instances,
     * at the expense of the resolver and the translator that their calls pass through.
     */
    private static Path group(Path parent, String vmId) {
        return vmId.startsWith(TEMPLATE_PREFIX)
                ? parent.resolveSibling(parent.getFileName() + "." + vmId)
                : parent.resolve(vmId);
    }

    private static void write(Path group, Map<String, String> values) throws IOException {
        for (Map.Entry<String, String> value : values.entrySet()) {
            Path file = group.resolve(value.getKey());
            if (Files.exists(file)) {
                Files.writeString(file, value.getValue());
            }
        }
    }

    private static Map<String, String> cpuShare(String hierarchy, int weight) {
        return switch (hierarchy) {
            case "v2" -> Map.of("cpu.weight", Integer.toString(weight));
            case "cpu" -> Map.of("cpu.shares", Integer.toString(Math.max(2, weight * 1024 / 100)));
            default -> Map.of();
        };
    }

    /**
     * The file depends on the I/O scheduler: iocost uses {@code io.weight}, and BFQ uses the others, with a maximum of
     * 1000.
     */
    static Map<String, String> diskShare(String hierarchy, int weight) {
        String bfq = Integer.toString(Math.min(weight, 1000));
        return switch (hierarchy) {
            case "v2" -> Map.of("io.weight", Integer.toString(weight), "io.bfq.weight", bfq);
            case "blkio" -> Map.of("blkio.bfq.weight", bfq);
            default -> Map.of();
        };
    }

    /** Returns the control files and values for one hierarchy. */
    static Map<String, String> values(String hierarchy, Limits limits) {
        Map<String, String> values = new LinkedHashMap<>(cpuShare(hierarchy, limits.weight()));
        switch (hierarchy) {
            case "v2" -> {
                values.put("memory.max", Long.toString(limits.memoryBytes()));
                values.put("memory.swap.max", "0");
                values.put("memory.oom.group", "1");
                values.put("pids.max", Integer.toString(limits.pids()));
            }
            case "memory" -> {
                values.put("memory.limit_in_bytes", Long.toString(limits.memoryBytes()));
                values.put("memory.memsw.limit_in_bytes", Long.toString(limits.memoryBytes()));
            }
            case "pids" -> values.put("pids.max", Integer.toString(limits.pids()));
            default -> {
                // The named systemd hierarchy has no limits; membership only protects the VM from a stop of the agent's
                // service.
            }
        }
        return values;
    }

    /**
     * Removes the cgroup of a VM whose processes have exited. Retries briefly while the kernel releases the last one.
     */
    public void remove(String vmId) {
        List<Path> groups = Stream.concat(parents.values().stream(), others.stream())
                // An older agent may have left a template inside the parent.
                .flatMap(parent -> Stream.of(group(parent, vmId), parent.resolve(vmId)))
                .distinct()
                .toList();
        for (Path group : groups) {
            for (int attempt = 0; ; attempt++) {
                try {
                    Files.deleteIfExists(group);
                    break;
                } catch (DirectoryNotEmptyException e) {
                    throw new HostException("a cgroup has children", e);
                } catch (FileSystemException e) {
                    if (attempt == 50) {
                        throw new HostException("could not remove a cgroup", e);
                    }
                    pause();
                } catch (IOException e) {
                    throw new HostException("could not remove a cgroup", e);
                }
            }
        }
    }

    /** Whether a process of this VM was killed for using more memory than its limit. */
    public boolean outOfMemory(String vmId) {
        Path unified = parents.get("v2");
        Path memory = parents.get("memory");
        Path file = unified != null
                ? group(unified, vmId).resolve("memory.events")
                : memory != null ? group(memory, vmId).resolve("memory.oom_control") : null;
        if (file == null) {
            return false;
        }
        try {
            return Files.readAllLines(file).stream()
                    .anyMatch(line -> line.startsWith("oom_kill ") && !line.equals("oom_kill 0"));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new HostException("could not read memory events", e);
        }
    }

    /** Returns the total CPU time of this VM's processes in microseconds, or 0 without CPU accounting. */
    public long cpuMicros(String vmId) {
        Path unified = parents.get("v2");
        return unified != null
                ? number(group(unified, vmId).resolve("cpu.stat"), "usage_usec ")
                // Where cpu and cpuacct are one hierarchy, it is among the parents.
                : Stream.concat(parents.values().stream(), others.stream())
                                .mapToLong(parent -> number(group(parent, vmId).resolve("cpuacct.usage"), ""))
                                .max()
                                .orElse(0)
                        / 1000;
    }

    /** Returns this VM's current memory use, including kernel memory, or 0 without memory accounting. */
    public long memoryBytes(String vmId) {
        Path unified = parents.get("v2");
        Path memory = parents.get("memory");
        if (unified != null) {
            return number(group(unified, vmId).resolve("memory.current"), "");
        }
        return memory == null ? 0 : number(group(memory, vmId).resolve("memory.usage_in_bytes"), "");
    }

    private static long number(Path file, String word) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(word))
                    .mapToLong(line -> Long.parseLong(line.substring(word.length())))
                    .findFirst()
                    .orElse(0L);
        } catch (IOException e) {
            return 0;
        }
    }

    private static void enableControllers(Path directory) throws IOException {
        Path control = directory.resolve("cgroup.subtree_control");
        for (String controller : List.of("memory", "cpu", "pids", "io")) {
            try {
                Files.writeString(control, "+" + controller);
            } catch (IOException e) {
                log.warn("cgroup controller not available controller={}", controller);
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(20);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
