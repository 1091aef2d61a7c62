package dev.vt.agent.health;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.node.WorkloadSpec.Health;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.ListenerScope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class NetworkProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    private final NetworkProbe probe = new NetworkProbe(true);

    @Test
    void statusesFrom200To399AreHealthyAndNoRedirectIsFollowed() throws Exception {
        assertThat(answered("HTTP/1.1 200 OK")).isEmpty();
        assertThat(answered("HTTP/1.0 204")).isEmpty();
        assertThat(answered("HTTP/1.1 302 Found\r\nLocation: http://[::1]:1/")).isEmpty();
        assertThat(answered("HTTP/1.1 404 Not Found")).contains("status 404");
        assertThat(answered("HTTP/1.1 500 No")).contains("status 500");
        for (String other : new String[] {"SSH-2.0-x", "HTTP/1.1 abc", ""}) {
            assertThat(answered(other)).as(other).contains("status");
        }
    }

    @Test
    void aCheckAsksForTheHostnameOfTheRouteUnlessAHeaderNamesAnother() {
        ObjectNode document = (ObjectNode) Json.toTree(spec());
        document.set("startup", Json.toTree(new WorkloadSpec.Startup(120, 80, false, "shop.example.com")));
        WorkloadSpec routed = Json.convert(document, WorkloadSpec.class);
        Health own = new Health("http", 80, "/", 1, 1, 1, 1, 1, Map.of("host", "localhost", "X-Check", "1"), List.of());

        assertThat(NetworkProbe.request(routed, health("http", 80))).contains("\r\nHost: shop.example.com\r\n");
        assertThat(NetworkProbe.request(routed, own))
                .contains("\r\nHost: localhost\r\n", "\r\nX-Check: 1\r\n")
                .doesNotContain("shop");
    }

    @Test
    void anAnswerWithoutEndIsNotReadToItsEnd() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            Health patient = new Health("http", server.getLocalPort(), "/", 60, 60, 1, 1, 3);
            FutureTask<Optional<String>> found = new FutureTask<>(() -> probe.check(spec(), patient, Optional.empty()));
            Thread.startVirtualThread(found);
            try (Socket socket = server.accept()) {
                assertThatThrownBy(() -> socket.getOutputStream().write(new byte[32 << 20]))
                        .isInstanceOf(IOException.class);
            }
            assertThat(found.get()).contains("status");
        }
    }

    @Test
    void anHttpCheckFailsOnTimeout() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK)) {
            assertThat(probe.check(spec(), health("tcp", silent.getLocalPort()), Optional.empty()))
                    .isEmpty();
            assertThat(probe.check(spec(), health("http", silent.getLocalPort()), Optional.empty()))
                    .contains("timeout");
        }
    }

    @Test
    void aRefusedConnectionIsExplainedByTheGuest() throws Exception {
        Health health;
        try (ServerSocket ipv4 = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            health = health("tcp", ipv4.getLocalPort());
            assertThat(probe.check(spec(), health, guest(ListenerScope.IPV4_LOOPBACK)))
                    .contains("ipv4_loopback");
            assertThat(probe.check(spec(), health, guest(ListenerScope.IPV6_LOOPBACK)))
                    .contains("ipv6_loopback");
            assertThat(probe.check(spec(), health, guest(ListenerScope.REACHABLE)))
                    .as("it has just begun to listen")
                    .contains("refused");
            assertThat(probe.check(spec(), health, guest(ListenerScope.UNKNOWN)))
                    .contains("listens_ipv4_only");
            assertThat(probe.check(spec(), health, Optional.empty())).contains("refused");
        }
        assertThat(probe.check(spec(), health, guest(ListenerScope.UNKNOWN))).contains("refused");
    }

    private Optional<String> answered(String answer) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            Thread serving = Thread.ofVirtual().start(() -> {
                try (Socket socket = server.accept()) {
                    for (int newlines = 0; newlines < 6; ) {
                        newlines += socket.getInputStream().read() == '\n' ? 1 : 0;
                    }
                    socket.getOutputStream().write((answer + "\r\n\r\n").getBytes(US_ASCII));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            Optional<String> found = probe.check(spec(), health("http", server.getLocalPort()), Optional.empty());
            serving.join();
            return found;
        }
    }

    static WorkloadSpec spec() {
        Workloads any = Workloads.of("inst_1");
        return new Workloads(
                        any.id(),
                        any.repository(),
                        any.digest(),
                        any.argv(),
                        any.health(),
                        any.secrets(),
                        any.lifecycle(),
                        "::1",
                        any.memoryBytes(),
                        any.boot(),
                        any.mounts())
                .spec();
    }

    private static Health health(String type, int port) {
        return new Health(type, port, "/healthz", 1, 1, 1, 1, 3);
    }

    /** A guest whose init connects to its own loopback, as {@code openForward} does, and reports this scope for every port. */
    private static Optional<GuestChannel> guest(ListenerScope scope) {
        return Optional.of((GuestChannel) Proxy.newProxyInstance(
                GuestChannel.class.getClassLoader(), new Class<?>[] {GuestChannel.class}, (self, method, arguments) -> {
                    if (method.getName().equals("listener")) {
                        return scope;
                    }
                    if (!method.getName().equals("openForward")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    try {
                        return new Forward(new Socket("127.0.0.1", (int) arguments[0]));
                    } catch (IOException e) {
                        throw new ChannelException(ChannelException.Kind.STREAM_RESET, "refused", "refused", e);
                    }
                }));
    }

    private record Forward(Socket socket) implements ByteChannelPair {
        @Override
        public InputStream input() {
            throw new UnsupportedOperationException("input");
        }

        @Override
        public OutputStream output() {
            throw new UnsupportedOperationException("output");
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
