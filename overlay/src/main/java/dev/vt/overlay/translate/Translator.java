package dev.vt.overlay.translate;

import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the translator {@code tayga} and manages its device and routes. The process outlives the agent, which finds it
 * again by its identity file. Calls block for tens of milliseconds. Not thread-safe.
 */
public final class Translator {
    private static final Logger log = LoggerFactory.getLogger(Translator.class);

    // Priorities of routing rules; the main table has 32766.
    private static final int BEFORE_MAIN = 4600;
    private static final int AFTER_MAIN = 46_000;

    private final NetworkNamespace namespace;
    private final String device;
    private final int group;
    private final Ipv6Prefix prefix;
    private final Path directory;
    private final Path processFile;
    private final Path configFile;
    private boolean routed;

    /**
     * @param group the device's interface group (ip-link(8)), the number of its routing table, and the mark by which
     *     the packet filter sends IPv4 packets to it
     * @param prefix the /96 that translation adds and removes
     * @param runDir a directory that, like the process, does not survive a reboot
     */
    public Translator(NetworkNamespace namespace, String device, int group, Ipv6Prefix prefix, Path runDir) {
        this.namespace = namespace;
        this.device = device;
        this.group = group;
        this.prefix = prefix;
        this.directory = runDir.resolve(device);
        this.processFile = directory.resolve("process.json");
        this.configFile = directory.resolve("tayga.conf");
    }

    /**
     * Starts the translator, unless it is running with the same settings.
     *
     * @throws IOException if it cannot be started, for example because it is not installed
     * @throws dev.vt.runtime.host.HostCommand.CommandException if the device or its routes cannot be created
     */
    public void ensure(int mtu) throws IOException {
        // tayga reads the MTU from its device, and only at start-up.
        String config = """
                # MTU %d
                tun-device %s
                ipv4-addr %s
                prefix %s
                """.formatted(mtu, device, Ipv4Addresses.TRANSLATOR, prefix);
        boolean running = isRunning()
                && Files.exists(configFile)
                && Files.readString(configFile).equals(config);
        if (!running) {
            start(config, mtu);
        }
        if (!routed) {
            HostState.read(namespace).restore(routes());
            routed = true;
        }
    }

    /** Returns whether the process and its device exist. */
    public boolean isRunning() throws IOException {
        return process().map(ProcessIdentity::isAlive).orElse(false) && namespace.hasDevice(device);
    }

    /** Returns what {@link #ensure} has configured. systemd-networkd deletes foreign rules when it restarts. */
    public List<HostSetting> hostSettings() {
        return routed ? routes() : List.of();
    }

    private void start(String config, int mtu) throws IOException {
        remove();
        Files.createDirectories(directory);
        Files.writeString(configFile, config);
        namespace.run("tayga", "--config", configFile.toString(), "--mktun");
        namespace.run("ip", "link", "set", "dev", device, "group", "" + group, "mtu", "" + mtu, "up");
        // It parses the packets of guests, so it gives up root once it has opened the device.
        Process process = new ProcessBuilder(namespace.command(
                        "setsid",
                        "tayga",
                        "--config",
                        configFile.toString(),
                        "--nodetach",
                        "--user",
                        "nobody",
                        "--group",
                        "nogroup"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        process.getOutputStream().close();
        Optional<ProcessIdentity> identity = ProcessIdentity.of(process.pid());
        if (identity.isPresent()) {
            Files.write(processFile, Json.bytes(identity.get()));
        }
        log.info("translator started device={} pid={}", device, process.pid());
    }

    /**
     * Routes marked packets to the translator, and the packets of guests for which the host has no route. The second
     * rule also lets replies pass the reverse path check on a host without IPv4.
     */
    private List<HostSetting> routes() {
        return List.of(
                new HostSetting.Group(device, group),
                new HostSetting.Up(device),
                // A reply's reverse path is another device. The loose check accepts that, if this one has an address.
                new HostSetting.Sysctl(device, "ipv4/conf/" + device + "/rp_filter", 2),
                new HostSetting.Address(device, Ipv4Addresses.GATEWAY, 32),
                new HostSetting.Route(device, prefix.toString()),
                new HostSetting.Route(device, Ipv4Addresses.NAT64_SOURCE),
                new HostSetting.Route(device, "default", group, "", ""),
                new HostSetting.RoutingRule(BEFORE_MAIN, group, "fwmark " + group),
                new HostSetting.RoutingRule(AFTER_MAIN, group, "from " + Ipv4Addresses.RANGE));
    }

    /** Returns the priorities of the rules that lead to the translator's table. */
    private List<Integer> rules() {
        return Json.parse(namespace.run("ip", "-j", "rule", "show"))
                .valueStream()
                .filter(rule -> rule.path("table").asText().equals(Integer.toString(group)))
                .map(rule -> rule.path("priority").asInt())
                .toList();
    }

    private Optional<ProcessIdentity> process() throws IOException {
        return Files.exists(processFile)
                ? Optional.of(Json.read(Files.readAllBytes(processFile), ProcessIdentity.class))
                : Optional.empty();
    }

    /** Stops the translator and removes its device and routes, if they exist. */
    public void remove() throws IOException {
        routed = false;
        process().ifPresent(ProcessIdentity::kill);
        Files.deleteIfExists(processFile);
        namespace.removeDevice(device);
        namespace.run(
                List.of("ip", "-batch", "-"),
                rules().stream()
                        .map(priority -> "rule del priority " + priority + " table " + group + "\n")
                        .collect(Collectors.joining()));
    }
}
