package dev.vt.agent.sleep;

import dev.vt.agent.boot.TapNames;
import dev.vt.os.PacketSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The host's end of an instance's network device, which each cold start replaces. Thread-safe. */
final class GuestPort {
    private static final Logger log = LoggerFactory.getLogger(GuestPort.class);

    private final Path device;
    private final byte[] mac;
    private @Nullable PacketSocket socket;
    private long socketIndex;

    GuestPort(String instanceId) {
        this.device = Path.of("/sys/class/net", TapNames.tapName(instanceId));
        this.mac = HexFormat.ofDelimiter(":").parseHex(TapNames.mac(instanceId));
    }

    synchronized SleepNetwork.Traffic traffic() throws IOException {
        return new SleepNetwork.Traffic(
                currentSocket().takeAccepted(), number("statistics/rx_bytes") + number("statistics/tx_bytes"));
    }

    /** Sends a frame to the guest, or drops it if there is no guest. */
    synchronized void deliver(Ipv6Frame frame) {
        byte[] bytes = frame.addressedTo(mac);
        try {
            if (socket == null || !socket.send(bytes)) {
                currentSocket().send(bytes);
            }
        } catch (IOException e) {
            log.debug("packet dropped device={}", device, e);
        }
    }

    private PacketSocket currentSocket() throws IOException {
        long index = number("ifindex");
        if (socket == null || index != socketIndex) {
            close();
            socket = new PacketSocket(Math.toIntExact(index));
            socketIndex = index;
        }
        return socket;
    }

    private long number(String file) throws IOException {
        return Long.parseLong(Files.readString(device.resolve(file)).strip());
    }

    synchronized void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
