package dev.vt.edge.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.edge.relay.RelaySettings.Limits;
import dev.vt.edge.relay.RelaySettings.Times;
import dev.vt.edge.sniff.Hellos;
import dev.vt.edge.table.Tables;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests peers that stall, disappear, flood the edge or exceed its limits. */
class RelayHazardsTest {
    private static final int CHUNK = 1 << 16;

    private RelayFixture edge;
    private int port;

    @BeforeEach
    void start() throws Exception {
        edge = new RelayFixture(RelayFixture.PATIENT.withoutClientLimits());
        port = TestPorts.reserve();
    }

    @AfterEach
    void stop() {
        edge.close();
    }

    /** Keepalive probes detect dead peers. The socket options are observed with ss(8). */
    @Test
    void silentClientsAreAskedWhetherTheyLiveAfterAMinute() throws Exception {
        try (TestBackend alive = TestBackend.echo("A")) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, alive.port()));
            try (Socket client = RelayFixture.connect(port)) {
                assertThat(client.getInputStream().read()).isEqualTo('A');
                assertThat(ss("-Htno", "sport = :" + port + " and dport = :" + client.getLocalPort()))
                        .containsPattern("timer:\\(keepalive,(5\\dsec|1min)");
            }
        }
    }

    /** Buffering between a sender and stalled readers is bounded, and other connections are not delayed. */
    @Test
    void stalledReadersBufferLittleAndDoNotDelayOtherClients() throws Exception {
        AtomicLong written = new AtomicLong();
        CountDownLatch all = new CountDownLatch(20);
        try (TestBackend flood = new TestBackend((socket, in, out) -> {
                    all.countDown();
                    for (byte[] chunk = new byte[CHUNK]; written.get() < 1L << 40; written.addAndGet(CHUNK)) {
                        out.write(chunk);
                    }
                });
                TestBackend echo = TestBackend.echo("A")) {
            int other = TestPorts.reserve();
            edge.apply(Tables.revision(1).tcp("rt_a", port, flood.port()).tcp("rt_b", other, echo.port()));
            List<Socket> stalled = new ArrayList<>();
            try {
                for (int i = 0; i < 20; i++) {
                    stalled.add(connectWithBuffer(4096));
                }
                assertThat(all.await(20, TimeUnit.SECONDS)).isTrue();
                long before = -1;
                while (written.get() != before) {
                    before = written.get();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
                }
                assertThat(bufferedByKernel(port, flood.port()) / 20)
                        .as("bytes per reader in buffers of sockets; 128 KiB more are in a pipe")
                        .isBetween(1L, 288L << 10);
                try (Socket quick = RelayFixture.connect(other)) {
                    long began = System.nanoTime();
                    for (int i = 0; i < 100; i++) {
                        quick.getOutputStream().write('x');
                        assertThat(quick.getInputStream().read()).isIn((int) 'A', (int) 'x');
                    }
                    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(5));
                }
                assertThat(edge.relay.openConnections()).isGreaterThanOrEqualTo(20);
            } finally {
                for (Socket each : stalled) {
                    each.close();
                }
            }
        }
    }

    /** A buffer that has grown cannot be shrunk without loss. Each of these responses is too short to count as bulk. */
    @Test
    void aNearSendersBufferIsBoundedBeforeItGrows() throws Exception {
        byte[] answer = new byte[2 * CHUNK - 1];
        try (TestBackend answering = new TestBackend((socket, in, out) -> {
            while (in.read() >= 0) {
                out.write(answer);
            }
        })) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, answering.port()));
            try (Socket client = RelayFixture.connect(port)) {
                for (int i = 0; i < 200; i++) {
                    client.getOutputStream().write('?');
                    client.getInputStream().skipNBytes(answer.length);
                }
                assertThat(ss("-Htnm", "dport = :" + answering.port())).contains(",rb" + 2 * CHUNK + ",");
            }
        }
    }

    private static String ss(String options, String filter) throws IOException {
        Process ss = new ProcessBuilder("ss", options, filter)
                .redirectErrorStream(true)
                .start();
        return new String(ss.getInputStream().readAllBytes(), US_ASCII);
    }

    /**
     * Sets the size before connecting, tcp(7): shrinking a buffer later can stall the sender on its timers for minutes.
     */
    private Socket connectWithBuffer(int receiveBytes) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(receiveBytes);
        socket.setSoTimeout(10_000);
        socket.connect(new InetSocketAddress(RelayFixture.LOOPBACK, port));
        return socket;
    }

    /** Returns the unread and unacknowledged bytes in the relay's sockets between a port and a backend, from ss(8). */
    private static long bufferedByKernel(int port, int backend) throws IOException {
        String sockets = ss("-Htnm", "( sport = :" + port + " or dport = :" + backend + " )");
        return Pattern.compile("skmem:\\(r(\\d+),.*?,w(\\d+),")
                .matcher(sockets)
                .results()
                .mapToLong(each -> Long.parseLong(each.group(1)) + Long.parseLong(each.group(2)))
                .sum();
    }

    /** No bytes are lost with an intermittent reader, whether copied or spliced. */
    @Test
    void bytesHeldForASlowReaderArriveUnchanged() throws Exception {
        byte[] sent = new byte[24 << 20];
        new Random(7).nextBytes(sent);
        try (TestBackend flood = new TestBackend((socket, in, out) -> out.write(sent))) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, flood.port()));
            try (Socket slow = connectWithBuffer(1 << 14)) {
                InputStream in = slow.getInputStream();
                byte[] got = new byte[sent.length];
                int at = 0;
                for (int n = 0; n >= 0 && at < got.length; at += Math.max(0, n)) {
                    n = in.read(got, at, Math.min(got.length - at, 1 + at % 50_000));
                    if (at % 7 == 0) {
                        LockSupport.parkNanos(50_000);
                    }
                }
                assertThat(Arrays.equals(got, sent)).isTrue();
                assertThat(in.read()).isEqualTo(-1);
            }
        }
    }

    /** The end of a burst is delivered without waiting for more data, even if it does not fill a pipe. */
    @Test
    void theLastBytesOfABurstArriveWithoutTheNextOne() throws Exception {
        int burst = 16 << 20;
        int tail = 1000;
        Semaphore more = new Semaphore(0);
        try (TestBackend bursts = new TestBackend((socket, in, out) -> {
            while (true) {
                out.write(new byte[burst + tail]);
                more.acquireUninterruptibly();
            }
        })) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, bursts.port()));
            try (Socket client = RelayFixture.connect(port)) {
                for (int i = 0; i < 5; i++) {
                    client.getInputStream().skipNBytes(burst + tail);
                    more.release();
                }
            }
            more.release(2);
        }
    }

    @Test
    void halfClosedConnectionEndsWhenItIdles() throws Exception {
        CountDownLatch over = new CountDownLatch(1);
        try (RelayFixture quick = new RelayFixture(
                        RelayFixture.PATIENT.waiting(times(Times.STANDARD.connect(), Duration.ofMillis(50))));
                TestBackend silent = new TestBackend((socket, in, out) -> {
                    in.readAllBytes();
                    awaitOver(over);
                })) {
            quick.apply(Tables.revision(1).tcp("rt_a", port, silent.port()));
            try (Socket client = RelayFixture.connect(port)) {
                client.shutdownOutput();
                assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
            }
            assertThat(quick.nextEnded().end()).isEqualTo(EndReason.IDLE);
            over.countDown();
        }
    }

    @Test
    void resetOfTheBackendReachesTheClient() throws Exception {
        try (TestBackend resetting = new TestBackend((socket, in, out) -> {
            in.read();
            socket.setSoLinger(true, 0);
        })) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, resetting.port()));
            try (Socket client = RelayFixture.connect(port)) {
                client.getOutputStream().write(1);
                assertThatThrownBy(() -> client.getInputStream().read())
                        .isInstanceOf(SocketException.class)
                        .hasMessageContaining("reset");
            }
            assertThat(edge.nextEnded().end()).isEqualTo(EndReason.BACKEND_RST);
        }
    }

    /**
     * A server that responds before reading everything sends a reset on close. The client must still receive the
     * response.
     */
    @Test
    void answerBeforeAResetArrives() throws Exception {
        try (TestBackend hasty = new TestBackend((socket, in, out) -> out.write("413".getBytes(US_ASCII)))) {
            edge.apply(Tables.revision(1).tls("rt_a", "a.example", port, hasty.port()));
            for (int i = 0; i < 50; i++) {
                try (Socket client = RelayFixture.connect(port)) {
                    client.getOutputStream().write(Hellos.ofJava("a.example"));
                    assertThat(client.getInputStream().readNBytes(3)).isEqualTo("413".getBytes(US_ASCII));
                }
            }
        }
    }

    /** Urgent data ends a read early, which must not be mistaken for the end of the stream. */
    @Test
    void bytesBehindUrgentDataArrive() throws Exception {
        CountDownLatch go = new CountDownLatch(1);
        try (TestBackend urgent = new TestBackend((socket, in, out) -> {
            out.write("before".getBytes(US_ASCII));
            socket.sendUrgentData('!');
            out.write("behind".getBytes(US_ASCII));
            go.countDown();
        })) {
            edge.apply(Tables.revision(1).tcp("rt_a", port, urgent.port()));
            try (Socket client = RelayFixture.connect(port)) {
                assertThat(go.await(10, TimeUnit.SECONDS)).isTrue();
                assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII))
                        .endsWith("behind");
            }
        }
    }

    /** A backend that drops packets is abandoned after the timeout, and the next one is used. */
    @Test
    void blackholedBackendIsLeftForTheNext() throws Exception {
        try (Blackhole full = new Blackhole();
                TestBackend alive = TestBackend.echo("A");
                RelayFixture patient = new RelayFixture(
                        RelayFixture.PATIENT.waiting(times(Duration.ofMillis(200), Times.STANDARD.halfClosedIdle())))) {
            patient.apply(Tables.revision(1).tls("rt_a", "a.example", port, full.port(), alive.port()));
            byte[] hello = Hellos.ofJava("a.example");
            int retried = 0;
            for (int i = 0; i < 4; i++) {
                try (Socket client = RelayFixture.connect(port)) {
                    client.getOutputStream().write(hello);
                    assertThat(client.getInputStream().readNBytes(1 + hello.length))
                            .startsWith('A');
                }
                retried += patient.nextEnded().retries();
            }
            assertThat(retried).isPositive();
        }
    }

    /** A backend may have acted on the bytes that it received, so they are never sent to another one. */
    @Test
    void nothingIsSentTwice() throws Exception {
        byte[] hello = Hellos.ofJava("a.example");
        AtomicInteger served = new AtomicInteger();
        TestBackend.Behaviour resetting = (socket, in, out) -> {
            in.readNBytes(hello.length);
            served.incrementAndGet();
            socket.setSoLinger(true, 0);
        };
        try (TestBackend one = new TestBackend(resetting);
                TestBackend two = new TestBackend(resetting)) {
            edge.apply(Tables.revision(1).tls("rt_a", "a.example", port, one.port(), two.port()));
            for (int i = 1; i <= 4; i++) {
                try (Socket client = RelayFixture.connect(port)) {
                    client.getOutputStream().write(hello);
                    assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
                }
                assertThat(edge.nextEnded().end()).isEqualTo(EndReason.BACKEND_RST);
                assertThat(served).hasValue(i);
            }
        }
    }

    /** The overall connect deadline applies regardless of the number of backends and their individual timeouts. */
    @Test
    void allAttemptsTogetherHaveABound() throws Exception {
        try (Blackhole full = new Blackhole();
                RelayFixture brief = new RelayFixture(RelayFixture.PATIENT.waiting(new Times(
                        RelayFixture.PATIENT.times().hello(),
                        Duration.ofMinutes(1),
                        Duration.ofMillis(300),
                        Times.STANDARD.tlsIdle(),
                        Times.STANDARD.halfClosedIdle())))) {
            brief.apply(Tables.revision(1).tls("rt_a", "a.example", port, full.port()));
            try (Socket client = RelayFixture.connect(port)) {
                client.getOutputStream().write(Hellos.ofJava("a.example"));
                assertThat(HexFormat.of().formatHex(client.getInputStream().readAllBytes()))
                        .isEqualTo("15030100020250");
            }
            assertThat(brief.nextEnded().end()).isEqualTo(EndReason.CONNECT_FAILED);
        }
    }

    /** The failure is reported immediately, not after a timeout. */
    @Test
    void withoutABackendTheAlertComesAtOnce() throws Exception {
        edge.apply(Tables.revision(1).tls("rt_a", "a.example", port));
        long best = Long.MAX_VALUE;
        for (int i = 0; i < 20; i++) {
            try (Socket client = RelayFixture.connect(port)) {
                long began = System.nanoTime();
                client.getOutputStream().write(Hellos.ofJava("a.example"));
                byte[] alert = client.getInputStream().readAllBytes();
                best = Math.min(best, System.nanoTime() - began);
                assertThat(HexFormat.of().formatHex(alert)).isEqualTo("15030100020250");
            }
        }
        assertThat(Duration.ofNanos(best)).isLessThan(Duration.ofMillis(10));
    }

    /** At the edge's connection limit accepting pauses. The client waits, and is served when a connection closes. */
    @Test
    void aFullEdgePausesAndResumesAccepting() throws Exception {
        try (RelayFixture small = new RelayFixture(RelayFixture.PATIENT.within(new Limits(2, 100, 100, 100)));
                TestBackend echo = TestBackend.echo("A")) {
            small.apply(Tables.revision(1).tcp("rt_a", port, echo.port()));
            try (Socket one = RelayFixture.connect(port);
                    Socket two = RelayFixture.connect(port)) {
                assertThat(one.getInputStream().read()).isEqualTo('A');
                assertThat(two.getInputStream().read()).isEqualTo('A');
                try (Socket waiting = RelayFixture.connect(port)) {
                    two.shutdownOutput();
                    assertThat(waiting.getInputStream().read()).isEqualTo('A');
                    one.getOutputStream().write('x');
                    assertThat(one.getInputStream().read()).isEqualTo('x');
                }
            }
        }
    }

    /** A client over its limit is refused, while other clients are still served. */
    @Test
    void oneClientsExcessIsNotAnothersLoss() throws Exception {
        InetAddress flooder = InetAddress.ofLiteral("127.0.0.3");
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        InetAddress anywhere = InetAddress.ofLiteral("127.0.0.1");
        AtomicBoolean done = new AtomicBoolean();
        try (RelayFixture limited =
                        new RelayFixture(RelaySettings.standard(anywhere).within(new Limits(1000, 1000, 50, 200)));
                TestBackend echo = TestBackend.echo("A")) {
            limited.apply(Tables.revision(1).tcp("rt_a", port, echo.port()));
            Thread flood = Thread.ofVirtual().start(() -> {
                while (!done.get()) {
                    try (Socket each = new Socket(anywhere, port, flooder, 0)) {
                        each.getInputStream().read();
                    } catch (IOException e) {
                        Thread.onSpinWait();
                    }
                }
            });
            await(() -> limited.refused.contains(EndReason.LIMIT_CLIENT));
            for (int i = 0; i < 100; i++) {
                try (Socket client = new Socket(anywhere, port, other, 0)) {
                    client.setSoTimeout(10_000);
                    assertThat(client.getInputStream().read()).isEqualTo('A');
                }
            }
            done.set(true);
            flood.join();
        }
    }

    @Test
    void routeTakesNoMoreThanItsLimit() throws Exception {
        try (RelayFixture small = new RelayFixture(RelayFixture.PATIENT.within(new Limits(100, 1, 100, 100)));
                TestBackend echo = TestBackend.echo("A")) {
            small.apply(Tables.revision(1).tcp("rt_a", port, echo.port()));
            try (Socket one = RelayFixture.connect(port)) {
                // Several loops accept concurrently, so the first connection is known to be counted only once it has a
                // response.
                assertThat(one.getInputStream().read()).isEqualTo('A');
                RelayFixture.assertReset(port, new byte[0]);
                assertThat(small.nextEnded().end()).isEqualTo(EndReason.LIMIT_ROUTE);
            }
        }
    }

    /** Descriptors are released however a connection ends. */
    @Test
    void noDescriptorIsLeftBehind() throws Exception {
        try (TestBackend echo = TestBackend.echo("A")) {
            int closed = TestPorts.reserve();
            edge.apply(Tables.revision(1)
                    .tls("rt_a", "a.example", port, echo.port(), closed)
                    .tls("rt_b", "b.example", port));
            everyEnding();
            await(() -> edge.relay.openConnections() == 0);
            long before = descriptors();
            for (int i = 0; i < 50; i++) {
                everyEnding();
            }
            await(() -> edge.relay.openConnections() == 0);
            // Backends and clients of this test are sockets of this process as well, and close a moment later.
            await(() -> descriptors() <= before + 10);
        }
    }

    private void everyEnding() throws IOException {
        for (byte[] first : List.of(
                Hellos.ofJava("a.example"), Hellos.ofJava("b.example"), Hellos.ofJava("c.example"), new byte[] {1})) {
            try (Socket client = RelayFixture.connect(port)) {
                client.getOutputStream().write(first);
                client.shutdownOutput();
                client.getInputStream().readAllBytes();
            } catch (SocketException e) {
                assertThat(e).hasMessageMatching(".*(reset|Broken pipe).*");
            }
        }
    }

    private static Times times(Duration connect, Duration halfClosedIdle) {
        return new Times(
                RelayFixture.PATIENT.times().hello(),
                connect,
                Times.STANDARD.connectAll(),
                Times.STANDARD.tlsIdle(),
                halfClosedIdle);
    }

    private static long descriptors() {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps a backend's socket open. */
    private static void awaitOver(CountDownLatch over) {
        try {
            assertThat(over.await(20, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(2_000_000);
        }
    }
}
