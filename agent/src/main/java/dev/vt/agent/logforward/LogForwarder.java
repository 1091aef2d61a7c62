package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.log.LogLosses;
import dev.vt.agent.log.LogReader;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.LogQuery;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the logs of all instances on this node to one collector, at least once. It reads stored logs at the collector's
 * pace, so after an outage the collector receives everything that is still retained and a gap record for the rest. Runs
 * on one thread.
 */
final class LogForwarder {
    private static final Logger log = LoggerFactory.getLogger(LogForwarder.class);
    private static final Duration MIN_BACKOFF = Duration.ofMillis(200);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);
    /** The longest {@code Retry-After} to honour. Longer pauses would lose lines to retention. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);

    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);
    private static final int BATCH = 500;
    private static final int BATCH_CHARACTERS = 512 << 10;

    private final String name;
    private final LogStore store;
    private final LogReader reader;
    private final LogExporter.Opener exporters;
    private final Path file;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private volatile boolean failing;

    /**
     * @param name the destination's name
     * @param file the checkpoint file, which records what has been delivered
     */
    LogForwarder(String name, LogStore store, LogExporter.Opener exporters, Path file) {
        this.name = name;
        this.store = store;
        this.reader = LogReader.lossless(store);
        this.exporters = exporters;
        this.file = file;
    }

    String name() {
        return name;
    }

    /** Returns whether delivery to the collector is currently failing. */
    boolean isFailing() {
        return failing;
    }

    /** Returns the number of records sent since the agent started, including repeats. */
    long sent() {
        return sent.get();
    }

    /** Returns the number of lines that retention deleted before delivery or that the collector rejected. */
    long lost() {
        return lost.get();
    }

    private void lose(long records) {
        lost.addAndGet(records);
        store.losses().add(LogLosses.Stage.FORWARDER, records);
    }

    /** Runs until interrupted. */
    void run() throws InterruptedException {
        Duration pause = MIN_BACKOFF;
        Map<String, String> from = saved();
        while (true) {
            Map<String, String> delivered = from;
            Duration retryAfter = Duration.ZERO;
            try (LogExporter exporter = exporters.open(this::lose)) {
                Connection connection = new Connection(exporter, from);
                try {
                    while (true) {
                        connection.follow();
                    }
                } finally {
                    delivered = connection.delivered;
                    pause = connection.worked ? MIN_BACKOFF : pause;
                }
            } catch (IOException | UncheckedIOException e) {
                if (!failing) {
                    log.warn("could not forward logs, retrying collector={}", name, e);
                }
                failing = true;
                retryAfter = retryAfter(e);
            }
            from = delivered;
            Thread.sleep(pause.compareTo(retryAfter) < 0 ? retryAfter : pause);
            pause = min(pause.multipliedBy(2), MAX_BACKOFF);
        }
    }

    private static Duration retryAfter(Exception failure) {
        Throwable cause = failure instanceof UncheckedIOException wrapped ? wrapped.getCause() : failure;
        return cause instanceof LogExporter.BusyException busy
                ? min(busy.retryAfter(), MAX_RETRY_AFTER)
                : Duration.ZERO;
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /** Reads the checkpoint: {@code boot_id:seq} of the last delivered record, by instance. */
    private Map<String, String> saved() {
        Map<String, String> out = new TreeMap<>();
        StateFiles.read(file, Json::parse)
                .ifPresent(saved -> saved.properties()
                        .forEach(each -> out.put(each.getKey(), each.getValue().asText())));
        return Map.copyOf(out);
    }

    private final class Connection implements LogReader.Sink {
        private final LogExporter exporter;
        private final List<ObjectNode> batch = new ArrayList<>();
        private int batchCharacters;
        /** The positions sent so far, in the format of {@link #saved}. */
        private final Map<String, String> passed;
        /** The positions sent as of the last check. They count as delivered if the next check succeeds. */
        private Map<String, String> before;

        private Map<String, String> delivered;
        private Map<String, String> saved;
        private Set<String> instances = Set.of();
        private long flushedAt = System.nanoTime();
        private long settledAt = flushedAt;
        private long savedAt = flushedAt;
        private boolean instancesChanged;
        private boolean worked;

        Connection(LogExporter exporter, Map<String, String> from) {
            this.exporter = exporter;
            this.passed = new TreeMap<>(from);
            this.before = from;
            this.delivered = from;
            this.saved = from;
        }

        /** Follows the logs until the set of instances changes. */
        void follow() throws IOException, InterruptedException {
            flush();
            instances = store.instances();
            instancesChanged = false;
            passed.keySet().retainAll(instances);
            reader.read(new LogQuery(instances.stream().toList(), null, null, null, null, null, passed, true), this);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }

        @Override
        public void record(ObjectNode record) throws InterruptedException {
            batch.add(record);
            batchCharacters += record.path("line").asText().length();
            if (batch.size() >= BATCH || batchCharacters >= BATCH_CHARACTERS) {
                try {
                    flush();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        @Override
        public void head() {}

        @Override
        public void reading() {}

        /** Called between records, and once a second while idle. */
        @Override
        public boolean isCancelled() {
            long now = System.nanoTime();
            if (now - flushedAt >= MIN_BACKOFF.toNanos()) {
                try {
                    flush();
                    instancesChanged = !store.instances().equals(instances);
                    settle(now);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return true;
                }
            }
            return instancesChanged;
        }

        private void flush() throws IOException, InterruptedException {
            flushedAt = System.nanoTime();
            if (batch.isEmpty()) {
                return;
            }
            exporter.send(List.copyOf(batch));
            for (ObjectNode record : batch) {
                if (record.path("reason").asText().equals("quota")) {
                    lose(record.path("count").asLong());
                }
                long seq = record.path(record.has("to_seq") ? "to_seq" : "seq").asLong();
                passed.put(
                        record.path("instance_id").asText(),
                        record.path("boot_id").asText() + ":" + seq);
            }
            sent.addAndGet(batch.size());
            batch.clear();
            batchCharacters = 0;
            if (exporter.deliveryDelay().isZero()) {
                delivered = Map.copyOf(passed);
                markHealthy();
            }
        }

        private void settle(long now) throws IOException {
            Duration deliveryDelay = exporter.deliveryDelay();
            if (!deliveryDelay.isZero() && now - settledAt >= deliveryDelay.toNanos()) {
                settledAt = now;
                exporter.check();
                markHealthy();
                delivered = before;
                before = Map.copyOf(passed);
            }
            if (now - savedAt >= CHECKPOINT_INTERVAL.toNanos() && !delivered.equals(saved)) {
                savedAt = now;
                StateFiles.write(file, Json.bytes(new TreeMap<>(delivered)));
                saved = delivered;
            }
        }

        private void markHealthy() {
            worked = true;
            if (failing) {
                log.info("log forwarding resumed collector={}", name);
                failing = false;
            }
        }
    }
}
