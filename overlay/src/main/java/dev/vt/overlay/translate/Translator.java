package dev.vt.overlay.translate;

import dev.vt.kernel.Json;
import dev.vt.overlay.address.Translation;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the NAT64 translator {@code tayga} and manages its device. The process outlives the agent, which finds it again
 * by its identity file. Calls block for tens of milliseconds. Not thread-safe.
 */
public final class Translator {
    /** The IPv4 addresses of instances between translation and masquerading. They never leave this host (RFC 6598). */
    public static final String POOL = "100.64.0.0/16";

    private static final Logger log = LoggerFactory.getLogger(Translator.class);
    private static final String OWN = "100.64.0.1";

    private final NetworkNamespace namespace;
    private final String device;
    private final int group;
    private final Path directory;
    private final Path processFile;

    /**
     * @param group the device's interface group (ip-link(8)), by which the packet filter identifies it
     * @param runDir a directory that, like the process, does not survive a reboot
     */
    public Translator(NetworkNamespace namespace, String device, int group, Path runDir) {
        this.namespace = namespace;
        this.device = device;
        this.group = group;
        this.directory = runDir.resolve(device);
        this.processFile = directory.resolve("process.json");
    }

    /**
     * Starts the translator unless it is running.
     *
     * @throws IOException if it cannot be started, for example because it is not installed
     * @throws dev.vt.runtime.host.HostCommand.CommandException if the device cannot be created
     */
    public void ensure(int mtu) throws IOException {
        if (process().map(ProcessIdentity::isAlive).orElse(false)) {
            return;
        }
        remove();
        Files.createDirectories(directory);
        Path config = directory.resolve("tayga.conf");
        Files.writeString(config, """
                tun-device %s
                ipv4-addr %s
                prefix %s
                dynamic-pool %s
                data-dir %s
                """.formatted(device, OWN, Translation.PREFIX, POOL, directory));
        namespace.run("tayga", "--config", config.toString(), "--mktun");
        namespace.run("ip", "link", "set", "dev", device, "group", Integer.toString(group));
        namespace.run("ip", "link", "set", "dev", device, "mtu", Integer.toString(mtu), "up");
        namespace.run("ip", "route", "replace", POOL, "dev", device);
        namespace.run("ip", "-6", "route", "replace", Translation.PREFIX.toString(), "dev", device);
        // Use a shell in the namespace, because /proc/sys/net belongs to the caller's namespace.
        namespace.run("sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward");
        Process process = new ProcessBuilder(
                        namespace.command("setsid", "tayga", "--config", config.toString(), "--nodetach"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        process.getOutputStream().close();
        Optional<ProcessIdentity> identity = ProcessIdentity.of(process.pid());
        if (identity.isPresent()) {
            Files.write(processFile, Json.bytes(identity.get()));
        }
        log.info("NAT64 translator started device={} pid={}", device, process.pid());
    }

    private Optional<ProcessIdentity> process() throws IOException {
        return Files.exists(processFile)
                ? Optional.of(Json.read(Files.readAllBytes(processFile), ProcessIdentity.class))
                : Optional.empty();
    }

    /** Stops the translator and removes its device, if they exist. */
    public void remove() throws IOException {
        process().ifPresent(ProcessIdentity::kill);
        Files.deleteIfExists(processFile);
        namespace.removeDevice(device);
    }
}
