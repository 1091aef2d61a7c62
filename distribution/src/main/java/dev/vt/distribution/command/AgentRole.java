package dev.vt.distribution.command;

import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.node.AgentCommands;
import dev.vt.agent.node.AgentOptions;
import dev.vt.agent.node.NodeDrivers;
import dev.vt.identity.ServerAddress;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command line of {@code vt agent}. */
@Command(
        name = "agent",
        description = "Run the agent, which manages the VMs of one node.",
        subcommands = {AgentRole.Enroll.class, AgentRole.Run.class, AgentRole.Status.class, AgentRole.StopVms.class})
public final class AgentRole {
    @Command(
            name = "enroll",
            description = {
                "Join this node to a cluster.",
                "Run it once, with a token from 'vt nodes tokens create --kind node'."
            })
    static final class Enroll implements RoleCommand {
        @Mixin
        EnrollFlags flags = new EnrollFlags();

        @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label of this node. Repeatable.")
        List<String> labels = new ArrayList<>();

        @Option(
                names = "--address",
                paramLabel = "ADDRESS",
                description = "Address at which other nodes reach this one. Repeatable. Default: the local address of"
                        + " the connection to the server.")
        List<String> addresses = new ArrayList<>();

        @Override
        public void validate(Collection<String> problems) {
            flags.validate(problems);
            if (labels.stream().anyMatch(label -> label.indexOf('=') <= 0)) {
                problems.add("--label: expected KEY=VALUE");
            }
        }

        @Override
        public int run() {
            Map<String, String> byKey = new HashMap<>();
            labels.stream().map(label -> label.split("=", 2)).forEach(pair -> byKey.put(pair[0], pair[1]));
            return AgentCommands.enroll(
                    flags.dataDir.toAbsolutePath(),
                    flags.servers.getLast(),
                    flags.ca,
                    flags.tokenFile,
                    flags.name,
                    flags.region,
                    addresses,
                    byKey);
        }
    }

    /** The flags that {@code run} and {@code stop-vms} share. */
    static final class NodeFlags {
        @Mixin
        ConfigFile config = new ConfigFile();

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                required = true,
                description =
                        "Directory with the node's identity and state. If it is lost, the node must enroll again.")
        Path dataDir = Path.of("");

        @Option(
                names = "--run-dir",
                paramLabel = "DIR",
                required = true,
                description = "Directory for sockets and secret files, on a tmpfs such as /run/vt.")
        Path runDir = Path.of("");

        @Option(
                names = "--kernel-bundle",
                paramLabel = "DIR",
                required = true,
                description =
                        "Directory with the guest kernel and init. The cluster can select a sibling bundle instead,"
                                + " if it is signed by a key in DATA_DIR/kernel-keys. See 'vt cluster kernel list'.")
        Path kernelBundle = Path.of("");

        @Option(
                names = "--driver",
                paramLabel = "NAME",
                description = "Driver for new VMs: firecracker, qemu or container. Repeatable. The driver sim runs"
                        + " nothing and must be the only one. Default: all allowed drivers.")
        List<String> namedDrivers = new ArrayList<>();

        @Option(names = "--allow-emulation", description = "Allow guests to run without KVM, which is slow.")
        boolean allowEmulation;

        @Option(
                names = "--allow-weak-isolation",
                description =
                        "Allow containers, which share the host's kernel. For development and for machines without"
                                + " virtualization.")
        boolean allowWeakIsolation;

        @Option(
                names = "--overlay-device",
                paramLabel = "NAME",
                description = "Interface name of the overlay network. Default: " + AgentCommands.OVERLAY_DEVICE + ".")
        String overlayDevice = AgentCommands.OVERLAY_DEVICE;

        /** Follows a link to a sibling, such as {@code current}, because a bundle is known by the name of its directory. */
        private Path ownBundle() {
            try {
                Path target = Files.readSymbolicLink(kernelBundle);
                return target.getParent() == null ? kernelBundle.resolveSibling(target) : kernelBundle;
            } catch (IOException notALink) {
                return kernelBundle;
            }
        }

        List<String> drivers() {
            return namedDrivers.isEmpty() ? NodeDrivers.defaults(allowWeakIsolation) : namedDrivers;
        }

        void validate(Collection<String> problems) {
            if (!NodeDrivers.NAMES.containsAll(namedDrivers)) {
                problems.add("--driver: expected one of " + String.join(", ", NodeDrivers.NAMES));
            }
            if (namedDrivers.contains("sim") && namedDrivers.size() > 1) {
                problems.add("--driver sim cannot be combined with another driver");
            }
            if (namedDrivers.contains("container") && !allowWeakIsolation) {
                problems.add("--driver container requires --allow-weak-isolation: containers share the host's kernel");
            }
        }

        AgentOptions options(
                List<ServerAddress> servers,
                boolean stopVmsOnExit,
                Map<String, Path> pools,
                List<StandbyShape> standbys) {
            return new AgentOptions(
                    dataDir,
                    runDir,
                    servers,
                    ownBundle(),
                    drivers(),
                    allowEmulation,
                    allowWeakIsolation,
                    stopVmsOnExit,
                    overlayDevice,
                    pools.isEmpty() ? AgentOptions.defaultPools(dataDir) : pools,
                    standbys);
        }
    }

    @Command(
            name = "run",
            description = {
                "Run the workloads that the control plane assigns to this node, until stopped.",
                "VMs keep running when the agent exits."
            })
    static final class Run implements RoleCommand {
        @Mixin
        NodeFlags node = new NodeFlags();

        @Option(
                names = "--server",
                paramLabel = "HOST:PORT",
                required = true,
                description = "gRPC address of a server. Repeat it for each server.")
        List<ServerAddress> servers = new ArrayList<>();

        @Option(names = "--stop-vms-on-exit", description = "Stop all VMs when the agent exits.")
        boolean stopVmsOnExit;

        @Option(
                names = "--metrics-listen",
                paramLabel = "ADDRESS:PORT",
                description = "Address for Prometheus metrics at /metrics, without authentication. Default: none.")
        @Nullable
        InetSocketAddress metricsAddress;

        @Option(
                names = "--pool",
                paramLabel = "NAME=dir:/PATH",
                converter = PoolConverter.class,
                description = "Storage pool for volumes. Repeatable. Default: default=dir:DATA_DIR/volumes.")
        List<Pool> pools = new ArrayList<>();

        @Option(
                names = "--standby",
                paramLabel = "SHAPE",
                converter = StandbyConverter.class,
                description = "Keep a warm pool of standby VMs, so that instances of that size start faster. SHAPE is"
                        + " memory=256Mi,count=2, optionally with vcpus=1,driver=qemu,kernel=NAME. Standby VMs use their"
                        + " memory at all times. Repeat it for each size. Default: none.")
        List<StandbyShape> standbys = new ArrayList<>();

        @Override
        public void validate(Collection<String> problems) {
            node.validate(problems);
            for (Pool pool : pools) {
                if (pools.stream()
                                .filter(each -> each.name().equals(pool.name()))
                                .count()
                        > 1) {
                    problems.add("--pool " + pool.name() + " is given twice");
                }
            }
            for (StandbyShape shape : standbys) {
                if (!shape.driver().equals("qemu") || !node.drivers().contains("qemu")) {
                    problems.add("--standby supports only the qemu driver, which must be enabled on this node");
                }
                if (standbys.stream().filter(shape::isLike).count() > 1) {
                    problems.add("--standby is given twice for the same size; use count=N instead");
                }
            }
        }

        AgentOptions options() {
            Map<String, Path> byName = new TreeMap<>();
            pools.forEach(pool -> byName.put(pool.name(), pool.directory()));
            return node.options(servers, stopVmsOnExit, byName, standbys);
        }

        @Override
        public int run() {
            HeapTrimmer.start();
            return AgentCommands.run(options(), metricsAddress);
        }
    }

    @Command(name = "status", description = "Show the status of the agent that is running on this machine.")
    static final class Status implements RoleCommand {
        @Option(names = "--data-dir", paramLabel = "DIR", required = true, description = "Data directory of the agent.")
        Path dataDir = Path.of("");

        @Override
        public int run() {
            return AgentCommands.status(dataDir.toAbsolutePath());
        }
    }

    @Command(name = "stop-vms", description = "Stop all VMs on this node.")
    static final class StopVms implements RoleCommand {
        @Mixin
        NodeFlags node = new NodeFlags();

        @Override
        public void validate(Collection<String> problems) {
            node.validate(problems);
        }

        @Override
        public int run() {
            return AgentCommands.stopVms(node.options(List.of(), false, Map.of(), List.of()));
        }
    }

    record Pool(String name, Path directory) {}

    static final class PoolConverter implements ITypeConverter<Pool> {
        private static final Pattern POOL = Pattern.compile("([a-z][a-z0-9-]{0,31})=dir:(/.+)");

        @Override
        public Pool convert(String text) {
            Matcher pool = POOL.matcher(text);
            if (!pool.matches()) {
                throw new TypeConversionException("expected NAME=dir:/PATH");
            }
            return new Pool(pool.group(1), Path.of(pool.group(2)));
        }
    }

    static final class StandbyConverter implements ITypeConverter<StandbyShape> {
        private static final Pattern MEMORY = Pattern.compile("(?<=^memory=|,memory=)[^,]*");

        /** The agent parses only {@code Mi} and {@code Gi}, so other spellings of a size are converted first. */
        @Override
        public StandbyShape convert(String text) {
            try {
                return StandbyShape.parse(MEMORY.matcher(text)
                        .replaceAll(size -> Sizes.text(Sizes.parse(size.group()).orElse(0))));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
