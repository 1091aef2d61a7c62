package dev.vt.agent.node;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.link.NodeEnrollment;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.vm.Vms;
import dev.vt.identity.BootstrapCa;
import dev.vt.identity.CertificateRenewal;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.Enrollment;
import dev.vt.identity.EnrollmentException;
import dev.vt.identity.IdentityException;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.ServerAddress;
import dev.vt.identity.ServerChannels;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.images.ImageLimits;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.rootfs.CacheLimits;
import dev.vt.images.rootfs.LocalImageCache;
import dev.vt.images.rootfs.SquashfsBuilder;
import dev.vt.images.rootfs.SquashfsOptions;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDrivers;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verbs of {@code vt agent}. */
public final class AgentCommands {
    private static final Logger log = LoggerFactory.getLogger(AgentCommands.class);
    private static final int OK = 0;
    private static final int INVALID = 2;
    private static final int FAILED = 7;
    static final String OVERLAY_DEVICE = "vtwg0";
    private static final Pattern POOL = Pattern.compile("([a-z][a-z0-9-]{0,31})=dir:(/.+)");
    private static final String USAGE = """
            Usage: vt agent enroll --data-dir D --server HOST:PORT --ca-file F --token-file F --name N
                                   [--label K=V]... [--address A]...
                   vt agent run --data-dir D --server HOST:PORT... --run-dir R --kernel-bundle DIR [--driver NAME]...
                                [--allow-emulation] [--allow-weak-isolation] [--stop-vms-on-exit]
                                [--overlay-device NAME] [--pool NAME=dir:/PATH]...
                                 [--standby SHAPE]...
                   vt agent status --data-dir D
                   vt agent stop-vms --data-dir D --run-dir R --kernel-bundle DIR [--overlay-device NAME]

            The agent runs the VMs of one machine, a node.
              enroll    joins a cluster, once, with a token from: vt tokens create --kind node
              run       does what the control plane plans for this node, until stopped; VMs go on without it
              status    asks the agent that runs with this data directory how it is
              stop-vms  stops every VM of this node

              --data-dir D          what the node is and keeps; lost with it: its identity
              --server HOST:PORT    a server of the control plane (gRPC); repeat for more
              --ca-file F           the cluster's certificate authority, from a server's data directory, or its fingerprint,
                                    sha256:…, as vt tokens create prints it
              --token-file F        the enrollment token; never on the command line
              --address A           an address that other nodes reach this one by; repeat for more; default: the one
                                    that the server is reached from
              --run-dir R           sockets and secret files, on a tmpfs such as /run/vt
              --kernel-bundle DIR   kernel and init of the guests, unless the cluster names a bundle beside it that a key
                                    in D/kernel-keys has signed: vt kernel list
              --driver NAME         what new VMs run on: firecracker, qemu, container; repeat for more;
                                    or sim for none at all; default: all that are allowed
              --allow-emulation     run guests without KVM, slowly
              --allow-weak-isolation
                                    run containers, which share this machine's kernel; for development, and for
                                    machines without virtualisation
              --stop-vms-on-exit    stop the VMs, too, when the agent stops
              --pool NAME=dir:/PATH where volumes are kept; repeat for more; default: default=dir:D/volumes
              --standby SHAPE       VMs that wait here, so that an instance of their size begins sooner; repeat for more sizes.
                                    SHAPE is memory=256Mi,count=2 and if wanted vcpus=1,driver=qemu,kernel=NAME; they
                                    take their memory all the time; default: none
              --overlay-device NAME interface of the network between nodes, default vtwg0
            """;

    private AgentCommands() {}

    public static int run(String command, List<String> args) {
        if (isHelp(command) || args.stream().anyMatch(AgentCommands::isHelp)) {
            out().print(USAGE);
            return OK;
        }
        return switch (command) {
            case "enroll" -> enroll(args);
            case "run" -> runAgent(args);
            case "status" -> status(args);
            case "stop-vms" -> stopVms(args);
            case "" -> refuse(List.of("say what to do: enroll, run, status or stop-vms"));
            default -> refuse(List.of("there is no command '" + command + "'"));
        };
    }

    private static boolean isHelp(String word) {
        return word.equals("--help") || word.equals("-h");
    }

    private static int enroll(List<String> args) {
        Flags flags = new Flags(
                args,
                Set.of("--data-dir", "--server", "--ca-file", "--token-file", "--name", "--label", "--address"),
                Set.of());
        Path dataDir = Path.of(flags.required("--data-dir")).toAbsolutePath();
        Optional<ServerAddress> server = server(flags, "--server", flags.required("--server"));
        String authority = flags.required("--ca-file");
        Path tokenFile = Path.of(flags.required("--token-file"));
        String name = flags.required("--name");
        Map<String, String> labels = new HashMap<>();
        for (String label : flags.all("--label")) {
            int equals = label.indexOf('=');
            if (equals <= 0) {
                flags.problem("--label wants KEY=VALUE");
            } else {
                labels.put(label.substring(0, equals), label.substring(equals + 1));
            }
        }
        if (!flags.problems().isEmpty() || server.isEmpty()) {
            return refuse(flags.problems());
        }
        try {
            Optional<NodeIdentity> already = NodeIdentity.load(dataDir);
            if (already.isPresent() && !isBeyondRenewal(dataDir)) {
                out().println("already enrolled as " + already.get().nodeId());
                return OK;
            }
            StateFiles.makeDirectory(dataDir);
            NodeIdentity identity = NodeEnrollment.enroll(
                    dataDir,
                    server.get(),
                    BootstrapCa.file(authority, server.get()),
                    Files.readString(tokenFile).strip(),
                    name,
                    Json.bytes(HostInventory.read(dataDir, List.of(), List.of(), 0)),
                    AgentVersion.TEXT,
                    flags.all("--address"),
                    labels);
            out().println("enrolled as " + identity.nodeId());
            return OK;
        } catch (IOException | EnrollmentException | IdentityException | StateFiles.StateException e) {
            return fail("enroll", e);
        }
    }

    /** A node whose certificate can no longer be renewed is enrolled as another (SC-6). */
    private static boolean isBeyondRenewal(Path dataDir) {
        return CertificateRenewal.isBeyondRenewal(
                NodeIdentity.files(dataDir), Clock.systemUTC().instant());
    }

    private static int runAgent(List<String> args) {
        Flags flags = new Flags(
                args,
                Set.of(
                        "--data-dir",
                        "--server",
                        "--run-dir",
                        "--kernel-bundle",
                        "--driver",
                        "--overlay-device",
                        "--pool",
                        "--standby"),
                Set.of("--allow-emulation", "--allow-weak-isolation", "--stop-vms-on-exit"));
        flags.required("--server");
        Optional<AgentOptions> options = options(flags);
        if (options.isEmpty()) {
            return refuse(flags.problems());
        }
        Optional<NodeIdentity> identity = NodeIdentity.load(options.get().dataDir());
        if (identity.isEmpty()) {
            err().println("vt agent: this node is not enrolled; run vt agent enroll first");
            return INVALID;
        }
        try {
            return serve(options.get(), identity.get());
        } catch (IOException | RuntimeException e) {
            return fail("run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OK;
        }
    }

    private static int serve(AgentOptions options, NodeIdentity identity) throws IOException, InterruptedException {
        prepareDirectories(options);
        VmDrivers drivers = NodeDrivers.open(options);
        Path cacheDir = options.dataDir().resolve("images");
        Files.createDirectories(cacheDir);
        LocalImageCache images = new LocalImageCache(
                cacheDir,
                new RegistryClient(RegistryOptions.withPlainHttp(Set.of())),
                SquashfsBuilder.find(SquashfsOptions.standard()),
                ImageLimits.DEFAULT,
                CacheLimits.ofDisk(Files.getFileStore(cacheDir).getTotalSpace()),
                Clock.systemUTC());
        MemberFiles files = NodeIdentity.files(options.dataDir());
        CurrentIdentity certificate = CurrentIdentity.open(files);
        TrustedAuthorities authorities = TrustedAuthorities.open(files);
        CertificateRenewal renewal = new CertificateRenewal(
                files,
                certificate,
                authorities,
                request -> Enrollment.renew(options.servers(), authorities, request),
                Clock.systemUTC(),
                "vt tokens create --kind node; vt agent enroll --data-dir " + options.dataDir());
        Agent agent = new Agent(
                options,
                identity,
                new Agent.Parts(
                        drivers,
                        images,
                        Timeline.system(),
                        server -> ServerChannels.asMember(server, authorities, certificate),
                        () -> collect(images),
                        renewal));
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            try {
                stopped.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        try (renewal) {
            renewal.start();
            agent.start();
            log.info("agent runs node={} drivers={}", identity.nodeId(), options.drivers());
            stop.await();
            log.info("agent stops node={}", identity.nodeId());
            agent.close();
            if (options.stopVmsOnExit()) {
                try (VmDrivers again = NodeDrivers.open(options)) {
                    stopVms(again, options, identity);
                }
            }
            return OK;
        } finally {
            stopped.countDown();
        }
    }

    private static void collect(LocalImageCache images) {
        try {
            images.collect();
        } catch (IOException e) {
            log.error("image cache could not be cleaned", e);
        }
    }

    private static int status(List<String> args) {
        Flags flags = new Flags(args, Set.of("--data-dir"), Set.of());
        Path dataDir = Path.of(flags.required("--data-dir")).toAbsolutePath();
        if (!flags.problems().isEmpty()) {
            return refuse(flags.problems());
        }
        return AgentStatus.print(dataDir, out());
    }

    private static int stopVms(List<String> args) {
        Flags flags = new Flags(
                args,
                Set.of("--data-dir", "--run-dir", "--kernel-bundle", "--driver", "--overlay-device"),
                Set.of("--allow-emulation", "--allow-weak-isolation"));
        Optional<AgentOptions> options = options(flags);
        if (options.isEmpty()) {
            return refuse(flags.problems());
        }
        Optional<NodeIdentity> identity = NodeIdentity.load(options.get().dataDir());
        try (VmDrivers drivers = NodeDrivers.open(options.get())) {
            prepareDirectories(options.get());
            stopVms(drivers, options.get(), identity.orElse(new NodeIdentity("", "", "", "")));
            return OK;
        } catch (IOException | RuntimeException e) {
            return fail("stop-vms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private static void stopVms(VmDrivers drivers, AgentOptions options, NodeIdentity identity)
            throws InterruptedException {
        VmShutdown.stopAll(
                drivers,
                List.of(options.objectFiles(), Vms.runFiles(options.objects())),
                options.dataDir().resolve("scratch"),
                options.runDir().resolve("secrets"),
                identity);
        HostNetwork.release(identity.nodeId(), identity.overlayIpv6(), options.overlayDevice(), options.runDir());
    }

    private static Optional<AgentOptions> options(Flags flags) {
        Path dataDir = Path.of(flags.required("--data-dir"));
        Path runDir = Path.of(flags.required("--run-dir"));
        Path bundle = Path.of(flags.required("--kernel-bundle"));
        List<String> drivers = drivers(flags);
        List<ServerAddress> servers = new ArrayList<>();
        flags.all("--server").forEach(text -> server(flags, "--server", text).ifPresent(servers::add));
        Map<String, Path> pools = new TreeMap<>();
        for (String text : flags.all("--pool")) {
            Matcher pool = POOL.matcher(text);
            if (!pool.matches()) {
                flags.problem("--pool wants NAME=dir:/PATH");
            } else if (pools.put(pool.group(1), Path.of(pool.group(2))) != null) {
                flags.problem("--pool names " + pool.group(1) + " twice");
            }
        }
        List<StandbyShape> standbys = standbys(flags, drivers);
        return flags.problems().isEmpty()
                ? Optional.of(new AgentOptions(
                        dataDir,
                        runDir,
                        servers,
                        bundle,
                        drivers,
                        flags.isSet("--allow-emulation"),
                        flags.isSet("--allow-weak-isolation"),
                        flags.isSet("--stop-vms-on-exit"),
                        flags.optional("--overlay-device").orElse(OVERLAY_DEVICE),
                        pools.isEmpty() ? AgentOptions.defaultPools(dataDir) : pools,
                        standbys))
                : Optional.empty();
    }

    private static List<StandbyShape> standbys(Flags flags, List<String> drivers) {
        List<StandbyShape> shapes = new ArrayList<>();
        for (String text : flags.all("--standby")) {
            try {
                StandbyShape shape = StandbyShape.parse(text);
                if (!shape.driver().equals("qemu") || !drivers.contains("qemu")) {
                    flags.problem("--standby wants the driver qemu, and a node that offers it");
                }
                if (shapes.stream().anyMatch(shape::isLike)) {
                    flags.problem("--standby names a size twice: give its count instead");
                }
                shapes.add(shape);
            } catch (IllegalArgumentException e) {
                flags.problem("--standby " + e.getMessage());
            }
        }
        return shapes;
    }

    private static Optional<ServerAddress> server(Flags flags, String flag, String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(ServerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            flags.problem(flag + " wants HOST:PORT");
            return Optional.empty();
        }
    }

    private static List<String> drivers(Flags flags) {
        boolean weak = flags.isSet("--allow-weak-isolation");
        List<String> named = flags.all("--driver");
        named.stream()
                .filter(name -> !NodeDrivers.NAMES.contains(name))
                .forEach(name ->
                        flags.problem("--driver wants " + String.join(", ", NodeDrivers.NAMES) + ", not " + name));
        if (named.contains("sim") && named.size() > 1) {
            flags.problem("--driver sim goes with no other");
        }
        if (named.contains("container") && !weak) {
            flags.problem(
                    "--driver container wants --allow-weak-isolation too: containers share this machine's kernel");
        }
        return named.isEmpty() ? NodeDrivers.defaults(weak) : named;
    }

    private static void prepareDirectories(AgentOptions options) throws IOException {
        StateFiles.makeDirectory(options.dataDir());
        Files.createDirectories(options.runDir());
        Files.setPosixFilePermissions(options.runDir(), PosixFilePermissions.fromString("rwx--x--x"));
    }

    private static int refuse(List<String> problems) {
        problems.forEach(problem -> err().println("vt agent: " + problem));
        err().print(USAGE);
        return INVALID;
    }

    private static int fail(String command, Exception e) {
        String detail = e instanceof VmDriverException driver ? driver.detail() + ": " : "";
        err().println("vt agent " + command + ": " + detail + e.getMessage());
        log.error("command failed command={}", command, e);
        return FAILED;
    }

    @SuppressWarnings("SystemOut")
    private static PrintStream out() {
        return System.out;
    }

    private static PrintStream err() {
        return System.err;
    }
}
