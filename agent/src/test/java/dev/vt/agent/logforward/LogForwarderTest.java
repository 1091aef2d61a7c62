package dev.vt.agent.logforward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.agent.log.LogLimits;
import dev.vt.agent.log.LogOrigin;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.ManualTimeline;
import dev.vt.api.node.LogDestination;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.LogRecord;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogForwarderTest {
    private static final Duration SETTLED = Duration.ofMillis(300);

    @TempDir
    Path directory;

    private final List<Thread> threads = new ArrayList<>();
    private final BlockingQueue<JsonNode> got = new LinkedBlockingQueue<>();
    private long seq;

    @AfterEach
    void stop() throws InterruptedException {
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join();
        }
    }

    private LogStore store() {
        return new LogStore(
                directory.resolve("logs"),
                new ManualTimeline(),
                (origin, line) -> line,
                LogLimits.of(directory.resolve("logs")));
    }

    private Path sent() {
        return directory.resolve("sent.json");
    }

    private Thread run(LogForwarder forwarder) {
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                forwarder.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        threads.add(thread);
        return thread;
    }

    private LogForwarder lines(LogStore store, int port, Duration settled, Duration stall) {
        LogDestination to = LogDestination.parse("test=tcp://127.0.0.1:" + port);
        return new LogForwarder(
                "test",
                store,
                losses -> new TcpExporter(
                        to, new CollectorCredentials("test", Map.of()), LogForwarders::line, settled, stall),
                sent());
    }

    private Thread forward(LogStore store, int port) {
        return run(lines(store, port, SETTLED, Duration.ofSeconds(30)));
    }

    private LogForwarder otlp(LogStore store, int port, Duration answer) {
        LogDestination to = LogDestination.parse("test=http://127.0.0.1:" + port);
        return new LogForwarder(
                "test",
                store,
                losses -> new OtlpExporter(
                        to,
                        new CollectorCredentials(
                                "test", Map.of("TEST_HEADERS", "Authorization: Bearer hunter2\n".getBytes(UTF_8))),
                        answer,
                        losses),
                sent());
    }

    private void write(LogStore store, String instance, int lines) {
        for (int i = 0; i < lines; i++) {
            seq++;
            write(store, instance, "line " + seq);
        }
    }

    private void write(LogStore store, String instance, String text) {
        LogOrigin origin = new LogOrigin("org_1", "app_1", "env_1", "web", instance, "rel_1", "node_1");
        store.append(
                origin,
                "boot_" + instance,
                List.of(new LogRecord(seq, LogRecord.Stream.STDOUT, text.getBytes(UTF_8), false, false)));
    }

    /** Accepts one connection and reads this many records. */
    private Socket take(ServerSocket collector, int records) throws IOException {
        Socket socket = collector.accept();
        BufferedReader lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (int i = 0; i < records; i++) {
            got.add(Json.parse(lines.readLine()));
        }
        return socket;
    }

    /** Accepts one connection and reads up to a line, or until it closes. */
    private void takeAll(ServerSocket collector, String last) throws IOException {
        try (Socket socket = collector.accept()) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                got.add(Json.parse(line));
                if (line.contains('"' + last + '"')) {
                    return;
                }
            }
        }
    }

    private List<String> lines() {
        return new LinkedHashSet<>(got.stream()
                        .filter(record -> record.path("type").asText().equals("log"))
                        .map(record -> record.path("line").asText())
                        .toList())
                .stream().toList();
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket collector = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        collector.setSoTimeout(60_000);
        return collector;
    }

    /** The connection breaks with lines in flight, the collector is down for a while, and the agent restarts. */
    @Test
    void aCollectorGetsEveryLineThoughConnectionsBreak() throws Exception {
        LogStore store = store();
        write(store, "inst_1", 5);
        try (ServerSocket collector = listen()) {
            Thread first = forward(store, collector.getLocalPort());
            try (Socket socket = take(collector, 5)) {
                assertThat(socket.isConnected()).isTrue();
                assertThat(got.element().path("instance_id").asText()).isEqualTo("inst_1");
                Await.until("it is known that they came", () -> Files.exists(sent()));
                write(store, "inst_1", 5);
                // Never read: they are lost with the connection.
            }
            take(collector, 5).close();
            assertThat(lines()).hasSize(10).last().isEqualTo("line 10");
            first.interrupt();
            first.join();

            LogStore again = store();
            write(again, "inst_1", 3);
            forward(again, collector.getLocalPort());
            int before = got.size();
            // The first forwarder may have left a connection behind.
            while (!lines().contains("line 13")) {
                takeAll(collector, "line 13");
            }
            assertThat(got.size() - before).as("not all from the beginning").isLessThan(13);
            seq = 100;
            write(again, "inst_2", 1);
            takeAll(collector, "line 101");
            assertThat(lines()).as("an instance that was not there before").contains("line 101");
        }
        assertThat(lines()).hasSize(14);
    }

    /** The socket buffers fill and forwarding stalls, but the workload's lines are still stored. */
    @Test
    void aStalledCollectorIsDisconnectedWithoutBlockingWriters() throws Exception {
        LogStore store = store();
        String text = "x".repeat(10_000);
        try (ServerSocket collector = listen()) {
            // Lines count as delivered once they have settled, which must not happen while the buffers fill.
            Duration settled = Duration.ofMinutes(5);
            LogForwarder forwarder = lines(store, collector.getLocalPort(), settled, Duration.ofSeconds(3));
            run(forwarder);
            try (Socket stalled = collector.accept()) {
                for (int i = 0; i < 2000; i++) {
                    seq++;
                    write(store, "inst_1", text);
                }
                assertThat(store.storedUpTo("inst_1", "boot_inst_1")).isEqualTo(2000);
                Await.until("it is known", forwarder::isFailing);
                assertThat(stalled.isClosed()).isFalse();
            }
            seq++;
            write(store, "inst_1", "the last");
            while (!lines().contains("the last")) {
                takeAll(collector, "the last");
            }
        }
        long counted = got.stream()
                .filter(record -> record.path("type").asText().equals("gap"))
                .mapToLong(gap -> gap.path("count").asLong())
                .sum();
        long lines = got.stream()
                .filter(record -> record.has("seq"))
                .mapToLong(record -> record.path("seq").asLong())
                .distinct()
                .count();
        assertThat(lines + counted).as("each line, or a gap that covers it").isEqualTo(2001);
    }

    /** A fake OpenTelemetry collector. It returns the scripted responses, then accepts everything except one line. */
    private static final class Collector implements AutoCloseable {
        private final HttpServer server;
        private final List<Integer> answers = new CopyOnWriteArrayList<>();
        private final CountDownLatch closing = new CountDownLatch(1);
        private final List<String> bodies = new CopyOnWriteArrayList<>();
        private final List<String> keys = new CopyOnWriteArrayList<>();
        private final AtomicInteger requests = new AtomicInteger();
        private final List<Long> cameAt = new CopyOnWriteArrayList<>();

        Collector(int port) throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.createContext("/v1/logs", this::answer);
            server.start();
        }

        int port() {
            return server.getAddress().getPort();
        }

        private void answer(HttpExchange exchange) throws IOException {
            try (exchange) {
                JsonNode request = Json.parse(exchange.getRequestBody().readAllBytes());
                keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                requests.incrementAndGet();
                cameAt.add(System.nanoTime());
                int status = answers.isEmpty() ? 200 : answers.removeFirst();
                if (status == 0) {
                    closing.await();
                    return;
                }
                List<String> lines = new ArrayList<>();
                request.at("/resourceLogs")
                        .forEach(resource -> resource.at("/scopeLogs/0/logRecords")
                                .forEach(record ->
                                        lines.add(record.at("/body/stringValue").asText())));
                if (status == 200 && lines.contains("poison")) {
                    status = 400;
                }
                if (status == 200) {
                    bodies.addAll(lines);
                }
                if (status == 429) {
                    exchange.getResponseHeaders().set("Retry-After", "2");
                }
                exchange.sendResponseHeaders(status, -1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() {
            closing.countDown();
            server.stop(0);
        }
    }

    @Test
    void anOpenTelemetryCollectorThatFailsStallsAndRestartsGetsEveryLineOnce() throws Exception {
        LogStore store = store();
        write(store, "inst_1", 3);
        int port;
        LogForwarder forwarder;
        try (Collector collector = new Collector(0)) {
            port = collector.port();
            collector.answers.addAll(List.of(503, 401, 0));
            forwarder = otlp(store, port, Duration.ofSeconds(1));
            run(forwarder);
            Await.until("the lines", () -> collector.bodies.size() == 3);
            assertThat(collector.requests).hasValue(4);
            assertThat(collector.keys).containsOnly("Bearer hunter2");
            Await.until("it is known that they came", () -> Files.exists(sent()) && !forwarder.isFailing());
        }
        write(store, "inst_1", 2);
        Await.until("it is known that it is away", forwarder::isFailing);
        try (Collector collector = new Collector(port)) {
            Await.until("the rest", () -> collector.bodies.size() == 2);
            assertThat(collector.bodies).containsExactly("line 4", "line 5");
            Await.until("all are sent", () -> forwarder.sent() == 5);
            assertThat(forwarder.lost()).isZero();
        }
    }

    @Test
    void aCollectorThatAsksForAPauseGetsIt() throws Exception {
        LogStore store = store();
        write(store, "inst_1", 3);
        try (Collector collector = new Collector(0)) {
            collector.answers.add(429);
            run(otlp(store, collector.port(), Duration.ofSeconds(30)));
            Await.until("the lines", () -> collector.bodies.size() == 3);
            assertThat(Duration.ofNanos(collector.cameAt.get(1) - collector.cameAt.getFirst()))
                    .isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void aRecordThatACollectorNeverTakesIsAGapAndTheOthersArrive() throws Exception {
        LogStore store = store();
        write(store, "inst_1", 5);
        seq++;
        write(store, "inst_1", "poison");
        write(store, "inst_1", 5);
        try (Collector collector = new Collector(0)) {
            LogForwarder forwarder = otlp(store, collector.port(), Duration.ofSeconds(30));
            run(forwarder);
            Await.until("all", () -> collector.bodies.contains("line 11"));
            assertThat(collector.bodies).hasSize(11).containsOnlyOnce("1 lines dropped (refused)", "line 5", "line 7");
            assertThat(forwarder.lost()).isEqualTo(1);
        }
    }

    /** A new collector with the same name resumes from the previous one's checkpoint. */
    @Test
    void aFileIsRotatedAndOutlivesARestartWithoutHalfLines() throws Exception {
        Path file = directory.resolve("archive.ndjson");
        Files.writeString(file, "{\"line\":\"whole\"}\n{\"line\":\"ha");
        LogStore store = store();
        write(store, "inst_1", 2000);
        LogForwarder forwarder = new LogForwarder("archive", store, losses -> new FileExporter(file, 100_000), sent());
        Thread thread = run(forwarder);
        Await.until("all are sent", () -> forwarder.sent() == 2000);
        thread.interrupt();
        thread.join();
        List<String> written = new ArrayList<>();
        for (int number = FileExporter.ROTATED_FILES; number >= 0; number--) {
            Path each = number == 0 ? file : directory.resolve("archive.ndjson." + number);
            if (Files.exists(each)) {
                for (String line : Files.readAllLines(each)) {
                    written.add(Json.parse(line).path("line").asText());
                }
            }
        }
        assertThat(directory.resolve("archive.ndjson.1")).exists();
        assertThat(written).hasSize(2001).startsWith("whole", "line 1").endsWith("line 2000");
    }
}
