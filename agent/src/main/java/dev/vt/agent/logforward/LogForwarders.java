package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.secret.SecretValues;
import dev.vt.api.node.LogDestination;
import dev.vt.api.node.NodePlan;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.SecretsUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one {@link LogForwarder} for each log destination in the plan. Thread-safe. */
public final class LogForwarders implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogForwarders.class);
    private static final Duration DELIVERY_DELAY = Duration.ofSeconds(5);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    private record Running(LogDestination to, LogForwarder forwarder, Thread thread) {}

    private final LogStore store;
    private final Path directory;
    private final BootResources.Secrets secrets;
    private final Supervisor supervisor;
    private final Map<NodePlan.LogForwarder, Running> running = new HashMap<>();
    private Set<String> unusable = Set.of();

    /** @param directory holds the checkpoints and the output of file destinations */
    public LogForwarders(LogStore store, Path directory, BootResources.Secrets secrets, Supervisor supervisor) {
        this.store = store;
        this.directory = directory;
        this.secrets = secrets;
        this.supervisor = supervisor;
    }

    /**
     * Starts and stops forwarders to match the plan. A destination that changes but keeps its name resumes from its
     * checkpoint.
     */
    public synchronized void desire(List<NodePlan.LogForwarder> wanted) {
        running.entrySet().removeIf(each -> {
            boolean gone = !wanted.contains(each.getKey());
            if (gone) {
                stop(each.getValue());
            }
            return gone;
        });
        Set<String> refused = new TreeSet<>();
        for (NodePlan.LogForwarder each : wanted) {
            if (!running.containsKey(each)) {
                try {
                    running.put(each, start(LogDestination.parse(each.destination()), each.secretsVersionId()));
                } catch (IllegalArgumentException e) {
                    log.error("unsupported log destination destination={}", each.destination());
                    refused.add(each.destination().replaceFirst("=.*", ""));
                }
            }
        }
        unusable = Set.copyOf(refused);
    }

    private Running start(LogDestination to, @Nullable String version) {
        LogForwarder forwarder = new LogForwarder(
                to.name(), store, losses -> open(to, version, losses), directory.resolve(to.name() + ".json"));
        log.info("log forwarding started collector={} protocol={} host={}", to.name(), to.protocol(), to.host());
        return new Running(to, forwarder, supervisor.start("log-forwarder/" + to.name(), forwarder::run, () -> {}));
    }

    private LogExporter open(LogDestination to, @Nullable String version, LogExporter.Losses losses)
            throws IOException {
        CollectorCredentials access = access(to.name(), version);
        return switch (to.protocol()) {
            case OTLP -> new OtlpExporter(to, access, SEND_TIMEOUT, losses);
            case SYSLOG -> new TcpExporter(to, access, SyslogMessages::of, DELIVERY_DELAY, SEND_TIMEOUT);
            case LINES -> new TcpExporter(to, access, LogForwarders::line, DELIVERY_DELAY, SEND_TIMEOUT);
            case FILE -> {
                Files.createDirectories(directory);
                yield new FileExporter(directory.resolve(to.name() + ".ndjson"), FileExporter.MAX_FILE_BYTES);
            }
        };
    }

    private CollectorCredentials access(String name, @Nullable String version) throws IOException {
        if (version == null) {
            return new CollectorCredentials(name, Map.of());
        }
        try {
            byte[] file = secrets.read(NodePlan.LogForwarder.holder(name), version);
            try {
                return new CollectorCredentials(name, SecretValues.of(file));
            } finally {
                Arrays.fill(file, (byte) 0);
            }
        } catch (SecretsUnavailableException e) {
            throw new IOException("could not get the credentials for the log collector " + name, e);
        }
    }

    /** Returns the secret versions that running forwarders use. */
    public synchronized Set<String> secretVersions() {
        return running.keySet().stream()
                .flatMap(each -> Stream.ofNullable(each.secretsVersionId()))
                .collect(Collectors.toSet());
    }

    static byte[] line(ObjectNode record) {
        byte[] json = Json.bytes(record);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    /** Returns the names of the destinations that are failing or that this agent does not support. */
    public synchronized Set<String> failing() {
        Set<String> out = running.values().stream()
                .map(Running::forwarder)
                .filter(LogForwarder::isFailing)
                .map(LogForwarder::name)
                .collect(Collectors.toCollection(TreeSet::new));
        out.addAll(unusable);
        return out;
    }

    /** Returns the sent and lost counts of each forwarder, for the heartbeat. */
    public synchronized ObjectNode observed() {
        ObjectNode out = Json.object();
        running.values()
                .forEach(each -> out.putObject(each.forwarder().name())
                        .put("sent", each.forwarder().sent())
                        .put("lost", each.forwarder().lost()));
        return out;
    }

    /**
     * Waits for the forwarder to exit, because its successor reads its checkpoint, and then releases its credentials.
     */
    private void stop(Running each) {
        end(each);
        secrets.release(NodePlan.LogForwarder.holder(each.to().name()));
    }

    private static void end(Running each) {
        each.thread().interrupt();
        try {
            each.thread().join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        running.values().forEach(LogForwarders::end);
        running.clear();
    }
}
