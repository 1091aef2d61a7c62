package dev.vt.agent.forward;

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
    private static final Duration SHORTEST = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    /** The longest {@code Retry-After} to honour. Longer pauses would lose lines to retention. */
    private static final Duration MAX_ASKED = Duration.ofMinutes(5);

    private static final Duration SAVE = Duration.ofSeconds(1);
    private static final int BATCH = 500;
    private static final int BATCH_CHARACTERS = 512 << 10;

    private final String name;
    private final LogStore store;
    private final LogReader reader;
    private final LogOutlet.Opener outlets;
    private final Path file;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private volatile boolean failing;

    /**
     * @param name the destination's name
     * @param file the checkpoint file, which records what has been delivered
     */
    LogForwarder(String name, LogStore store, LogOutlet.Opener outlets, Path file) {
        this.name = name;
        this.store = store;
        this.reader = LogReader.patient(store);
        this.outlets = outlets;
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
        store.losses().add(LogLosses.Where.FORWARDER, records);
    }

    /** Runs until interrupted. */
    void run() throws InterruptedException {
        Duration pause = SHORTEST;
        Map<String, String> from = saved();
        while (true) {
            Map<String, String> arrived = from;
            Duration asked = Duration.ZERO;
            try (LogOutlet outlet = outlets.open(this::lose)) {
                Connection connection = new Connection(outlet, from);
                try {
                    while (true) {
                        connection.follow();
                    }
                } finally {
                    arrived = connection.arrived;
                    pause = connection.worked ? SHORTEST : pause;
                }
            } catch (IOException | UncheckedIOException e) {
                if (!failing) {
                    log.warn("could not forward logs, retrying collector={}", name, e);
                }
                failing = true;
                asked = asked(e);
            }
            from = arrived;
            Thread.sleep(pause.compareTo(asked) < 0 ? asked : pause);
            pause = min(pause.multipliedBy(2), LONGEST);
        }
    }

    private static Duration asked(Exception failure) {
        Throwable cause = failure instanceof UncheckedIOException wrapped ? wrapped.getCause() : failure;
        return cause instanceof LogOutlet.BusyException busy ? min(busy.asked(), MAX_ASKED) : Duration.ZERO;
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
        private final LogOutlet outlet;
        private final List<ObjectNode> batch = new ArrayList<>();
        private int batchCharacters;
        /** The positions sent so far, in the format of {@link #saved}. */
        private final Map<String, String> passed;
        /** The positions sent as of the last check. They count as delivered if the next check succeeds. */
        private Map<String, String> before;

        private Map<String, String> arrived;
        private Map<String, String> saved;
        private Set<String> instances = Set.of();
        private long flushedAt = System.nanoTime();
        private long settledAt = flushedAt;
        private long savedAt = flushedAt;
        private boolean others;
        private boolean worked;

        Connection(LogOutlet outlet, Map<String, String> from) {
            this.outlet = outlet;
            this.passed = new TreeMap<>(from);
            this.before = from;
            this.arrived = from;
            this.saved = from;
        }

        /** Follows the logs until the set of instances changes. */
        void follow() throws IOException, InterruptedException {
            flush();
            instances = store.instances();
            others = false;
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
            if (now - flushedAt >= SHORTEST.toNanos()) {
                try {
                    flush();
                    others = !store.instances().equals(instances);
                    settle(now);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return true;
                }
            }
            return others;
        }

        private void flush() throws IOException, InterruptedException {
            flushedAt = System.nanoTime();
            if (batch.isEmpty()) {
                return;
            }
            outlet.send(List.copyOf(batch));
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
            if (outlet.settled().isZero()) {
                arrived = Map.copyOf(passed);
                works();
            }
        }

        private void settle(long now) throws IOException {
            Duration settled = outlet.settled();
            if (!settled.isZero() && now - settledAt >= settled.toNanos()) {
                settledAt = now;
                outlet.check();
                works();
                arrived = before;
                before = Map.copyOf(passed);
            }
            if (now - savedAt >= SAVE.toNanos() && !arrived.equals(saved)) {
                savedAt = now;
                StateFiles.write(file, Json.bytes(new TreeMap<>(arrived)));
                saved = arrived;
            }
        }

        private void works() {
            worked = true;
            if (failing) {
                log.info("log forwarding resumed collector={}", name);
                failing = false;
            }
        }
    }
}
