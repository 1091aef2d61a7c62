package dev.vt.edge;

import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Detects a successor that was started on the same ports without a pid file. */
final class OtherListeners {
    private OtherListeners() {}

    /** @param released addresses on which this edge has just stopped listening */
    static boolean serveAll(List<InetSocketAddress> released) {
        return !released.isEmpty() && released.stream().allMatch(OtherListeners::serve);
    }

    /** With SO_REUSEADDR, only a listener conflicts with the bind. The probe does not listen, so it blocks no other process. */
    private static boolean serve(InetSocketAddress address) {
        boolean ipv4 = address.getAddress() instanceof Inet4Address;
        try (SocketChannel probe =
                SocketChannel.open(ipv4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6)) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
            return false;
        } catch (IOException e) {
            return e instanceof BindException;
        }
    }
}
