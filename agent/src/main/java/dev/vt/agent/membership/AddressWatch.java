package dev.vt.agent.membership;

import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.MissingAddress;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the host has lost the address that the cluster uses for this node. It stores the interface on which it last saw
 * the address, which distinguishes a change from NAT even after a reboot. Used by one thread.
 */
final class AddressWatch {
    private static final Logger log = LoggerFactory.getLogger(AddressWatch.class);

    /** The content of the state file. */
    record Seen(String address, String device) {}

    private final Path file;
    private Optional<Seen> seen = Optional.empty();

    AddressWatch(Path dataDir) {
        this.file = dataDir.resolve("address.json");
        try {
            seen = StateFiles.read(file, bytes -> StateFiles.LENIENT.readValue(bytes, Seen.class));
        } catch (StateFiles.StateException e) {
            log.warn("cannot read the last known address", e);
        }
    }

    /** Returns empty if the host has the address, or if its interfaces cannot be listed. */
    Optional<MissingAddress> check(InetAddress advertised, Optional<InetSocketAddress> server) {
        try {
            return check(advertised, interfaces(), server.flatMap(AddressWatch::sourceTowards));
        } catch (IOException e) {
            log.debug("cannot list the network interfaces", e);
            return Optional.empty();
        }
    }

    /** @param interfaces the host's addresses by interface name */
    Optional<MissingAddress> check(
            InetAddress advertised, Map<String, List<InetAddress>> interfaces, Optional<InetAddress> source) {
        String address = advertised.getHostAddress();
        for (Map.Entry<String, List<InetAddress>> device : interfaces.entrySet()) {
            if (device.getValue().contains(advertised)) {
                remember(new Seen(address, device.getKey()));
                return Optional.empty();
            }
        }
        if (advertised.isLoopbackAddress()) {
            return Optional.empty();
        }
        List<InetAddress> candidates = seen.filter(last -> address.equals(last.address())).stream()
                .flatMap(last -> interfaces.getOrDefault(last.device(), List.of()).stream())
                .filter(other -> other.getAddress().length == advertised.getAddress().length && isRoutable(other))
                .toList();
        return Optional.of(new MissingAddress(
                address,
                candidates.size() == 1 ? candidates.getFirst().getHostAddress() : null,
                source.filter(AddressWatch::isRoutable)
                        .map(InetAddress::getHostAddress)
                        .orElse(null)));
    }

    private void remember(Seen now) {
        if (seen.equals(Optional.of(now))) {
            return;
        }
        seen = Optional.of(now);
        try {
            StateFiles.write(file, Json.bytes(now));
        } catch (StateFiles.StateException e) {
            log.warn("cannot save the address of this node", e);
        }
    }

    private static boolean isRoutable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress();
    }

    private static Map<String, List<InetAddress>> interfaces() throws IOException {
        Map<String, List<InetAddress>> all = new HashMap<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            List<InetAddress> addresses = new ArrayList<>();
            for (InetAddress address : device.inetAddresses().toList()) {
                // This drops the scope that the JDK gives to every IPv6 address of an interface.
                addresses.add(InetAddress.getByAddress(address.getAddress()));
            }
            all.put(device.getName(), addresses);
        }
        return all;
    }

    /** Connecting a datagram socket selects a route and sends nothing. */
    private static Optional<InetAddress> sourceTowards(InetSocketAddress server) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            return Optional.of(socket.getLocalAddress());
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
