package dev.vt.control.compute.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.StreamSink;
import dev.vt.control.framework.http.StreamSlots;
import dev.vt.control.transport.machineapi.InstanceDirectory;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** HTTP endpoints to read the newest log lines, page through history, and follow logs. */
final class LogHandlers {
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/logs";
    private static final String VM = "/v1/vms/{vm_id}/logs";
    private static final Set<String> VM_PARAMETERS =
            Set.of("stream", "since", "until", "tail_lines", "contains", "limit", "cursor");
    private static final Duration NODE_LIMIT = Duration.ofSeconds(5);
    /** A node that searches for longer is omitted from the page, which marks it as partial. */
    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(30);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);
    private static final Duration MERGE_WINDOW = Duration.ofMillis(500);
    private static final Duration JOIN_PERIOD = Duration.ofSeconds(2);
    private static final Duration HEAD_PERIOD = Duration.ofSeconds(10);
    private static final int MAX_LIMIT = 10_000;
    /** Limits on the records and characters buffered for the merge window. Beyond them, nodes are not read. */
    private static final int MAX_HELD = 4096;

    private static final int MAX_HELD_CHARACTERS = 1 << 20;

    private final InstanceDirectory instances;
    private final LogQueries queries;
    private final BiPredicate<String, String> envExists;
    private final Function<String, Optional<String>> vmNodes;
    private final BiConsumer<Call, String> readAudit;
    private final StreamSlots ofOrgs;
    private final StreamSlots ofTokens;
    private final Clock clock;

    /**
     * @param envExists tests (org id, env id)
     * @param vmNodes returns the node of a VM by its id; an empty string if it has none yet
     * @param readAudit called before the logs of an environment are read; throws to refuse
     */
    LogHandlers(
            InstanceDirectory instances,
            LogQueries queries,
            BiPredicate<String, String> envExists,
            Function<String, Optional<String>> vmNodes,
            BiConsumer<Call, String> readAudit,
            Supplier<LimitsSection> limits,
            Clock clock) {
        this.instances = instances;
        this.queries = queries;
        this.envExists = envExists;
        this.vmNodes = vmNodes;
        this.readAudit = readAudit;
        this.ofOrgs =
                new StreamSlots("log streams of this org", () -> limits.get().logStreamsPerOrg());
        this.ofTokens =
                new StreamSlots("log streams of this token", () -> limits.get().logStreamsPerToken());
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("logs:read");
        Access operator = Access.operator("vms:read");
        return List.of(
                Endpoint.get("logs.list", PATH, read, call -> list(call, env(call)))
                        .auditedAs("log.read")
                        .withParameters(LogFilter.PARAMETERS),
                Endpoint.get(
                                "logs.stream",
                                PATH + "/stream",
                                read,
                                call -> stream(call, env(call), call.org().orgId()))
                        .auditedAs("log.read")
                        .withParameters(LogFilter.PARAMETERS),
                Endpoint.get("vm_logs.list", VM, operator, call -> list(call, vm(call)))
                        .withParameters(VM_PARAMETERS),
                Endpoint.get("vm_logs.stream", VM + "/stream", operator, call -> stream(call, vm(call), "cluster"))
                        .withParameters(VM_PARAMETERS));
    }

    /**
     * The environment or VM whose logs are read.
     *
     * @param byNode returns the instances that currently match the filter, by node
     * @param audit called before anything is read; throws to refuse
     */
    private record Source(String id, Function<LogFilter, Map<String, List<String>>> byNode, Runnable audit) {}

    private Source env(Call call) {
        String orgId = call.org().orgId();
        String envId = call.pathParameter("env_id");
        if (!envExists.test(orgId, envId)) {
            throw Refusals.notFound();
        }
        return new Source(envId, filter -> byNode(orgId, envId, filter), () -> readAudit.accept(call, envId));
    }

    private Source vm(Call call) {
        String vmId = call.pathParameter("vm_id");
        if (vmNodes.apply(vmId).isEmpty()) {
            throw Refusals.notFound();
        }
        return new Source(
                vmId,
                filter -> vmNodes.apply(vmId)
                        .filter(node -> !node.isEmpty())
                        .map(node -> Map.of(node, List.of(vmId)))
                        .orElse(Map.of()),
                () -> {});
    }

    private Reply list(Call call, Source source) {
        LogFilter filter = LogFilter.of(call);
        LogCursor cursor = cursor(call, filter, source.id());
        source.audit().run();
        int limit = (int) call.number("limit", filter.tailLines(), 1, MAX_LIMIT);
        List<ObjectNode> records = new ArrayList<>();
        List<ObjectNode> partial = new ArrayList<>();
        boolean newest = cursor.isStart() && filter.since() == null;
        source.byNode().apply(filter).forEach((nodeId, ids) -> {
            NodeLog node = queries.open(nodeId, filter.query(ids, cursor.after(), false))
                    .orElse(null);
            // A node sends records in time order, so none beyond the limit can be on this page.
            int enough = newest ? Integer.MAX_VALUE : limit + 1;
            if (node == null || !readHistory(node, records, enough)) {
                partial.add(partial(nodeId));
            }
            if (node != null) {
                queries.forget(node);
            }
        });
        records.sort(Comparator.comparing(record -> record.path("ts").asText()));
        List<ObjectNode> page = records.size() <= limit
                ? records
                : newest ? records.subList(records.size() - limit, records.size()) : records.subList(0, limit);
        page.forEach(cursor::passed);
        List<ObjectNode> items = new ArrayList<>(page);
        items.addAll(partial);
        return Reply.page(items, records.size() > limit && !newest ? cursor.text() : null);
    }

    /** Reads until the node is done or enough records have arrived. Returns false on a timeout. */
    private boolean readHistory(NodeLog node, List<ObjectNode> into, int enough) {
        try {
            Instant latest = clock.instant().plus(SEARCH_LIMIT);
            int wanted = into.size() > Integer.MAX_VALUE - enough ? Integer.MAX_VALUE : into.size() + enough;
            while (into.size() < wanted) {
                switch (node.next(NODE_LIMIT)) {
                    case null -> {
                        return false;
                    }
                    case NodeLog.Item.Line(ObjectNode record) -> into.add(record);
                    case NodeLog.Item.KeepAlive keepAlive -> {
                        if (clock.instant().isAfter(latest)) {
                            return false;
                        }
                    }
                    case NodeLog.Item.Head head -> {
                        return true;
                    }
                    case NodeLog.Item.End end -> {
                        return true;
                    }
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Reply stream(Call call, Source source, String owner) {
        LogFilter filter = LogFilter.ofStream(call);
        LogCursor cursor = cursor(call, filter, source.id());
        if (!queries.hasCapacity()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.TOO_MANY_STREAMS, "this server has too many open log streams"));
        }
        source.audit().run();
        return new Reply.Stream(
                sink -> {
                    try (Following following = new Following(source, filter, cursor)) {
                        following.run(sink);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                takeSlots(owner, call.caller().tokenId()));
    }

    /**
     * Takes a stream slot of the token and of the org, so that neither can use all of the server's streams. Returns the
     * action that releases them.
     */
    private Runnable takeSlots(String owner, String tokenId) {
        StreamSlots.Slot token = ofTokens.take(tokenId);
        try {
            StreamSlots.Slot org = ofOrgs.take(owner);
            return () -> {
                org.close();
                token.close();
            };
        } catch (ProblemException e) {
            token.close();
            throw e;
        }
    }

    private static LogCursor cursor(Call call, LogFilter filter, String of) {
        return call.parameter("cursor")
                .or(() -> call.header("last-event-id"))
                .map(text -> LogCursor.parse(text, filter.identity(of)))
                .orElseGet(() -> LogCursor.start(filter.identity(of)));
    }

    private Map<String, List<String>> byNode(String orgId, String envId, LogFilter filter) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (InstanceDirectory.Entry instance : instances.inEnv(orgId, envId)) {
            if (filter.wants(instance)) {
                nodes.computeIfAbsent(instance.nodeId(), id -> new ArrayList<>())
                        .add(instance.instanceId());
            }
        }
        return nodes;
    }

    private static ObjectNode partial(String nodeId) {
        return Json.object().put("type", "partial").put("node_id", nodeId);
    }

    /**
     * One following client. Polls its nodes in turn, buffers records for the merge window to sort them by time, and
     * adds new instances as they appear. Used by the connection's thread.
     */
    private final class Following implements AutoCloseable {
        private record Held(ObjectNode record, Instant arrived) {}

        private final Source source;
        private final LogFilter filter;
        /** The position of the records sent to the client. */
        private final LogCursor cursor;
        /** The position of the records read from nodes; ahead of {@link #cursor} by the buffered records. */
        private final LogCursor taken;

        private record Asked(List<String> instances, Instant since) {}

        /** The open queries, with the instances that each covers. */
        private final Map<NodeLog, Asked> nodes = new LinkedHashMap<>();

        private final Set<String> covered = new HashSet<>();
        private final Set<String> silent = new HashSet<>();
        /** Nodes that have answered since the last iteration. */
        private final Set<String> back = new HashSet<>();

        private final List<Held> held = new ArrayList<>();
        private int heldCharacters;
        private Instant nextJoin = Instant.MIN;
        private Instant nextHead;

        Following(Source source, LogFilter filter, LogCursor cursor) {
            this.source = source;
            this.filter = filter;
            this.cursor = cursor;
            this.taken = cursor.copy();
            this.nextHead = clock.instant().plus(HEAD_PERIOD);
        }

        void run(StreamSink sink) throws InterruptedException {
            while (!sink.ended()) {
                Instant now = clock.instant();
                if (!now.isBefore(nextJoin)) {
                    join(sink);
                    nextJoin = now.plus(JOIN_PERIOD);
                }
                boolean any = false;
                for (NodeLog node : List.copyOf(nodes.keySet())) {
                    any |= hasCapacity() && take(node, Duration.ZERO);
                }
                if (!any) {
                    waitForOne();
                }
                release(sink);
                back.stream()
                        .filter(silent::remove)
                        .forEach(nodeId -> sink.send(
                                "partial", cursor.text(), partial(nodeId).put("ended", true)));
                back.clear();
                if (!clock.instant().isBefore(nextHead)) {
                    sink.send("head", cursor.text(), Json.object());
                    nextHead = clock.instant().plus(HEAD_PERIOD);
                }
            }
        }

        private boolean hasCapacity() {
            return held.size() < MAX_HELD && heldCharacters < MAX_HELD_CHARACTERS;
        }

        private void waitForOne() throws InterruptedException {
            Duration pause = Duration.ofMillis(100);
            if (nodes.isEmpty() || !hasCapacity()) {
                Thread.sleep(pause);
            } else {
                take(nodes.keySet().iterator().next(), pause);
            }
        }

        private boolean take(NodeLog node, Duration limit) throws InterruptedException {
            return switch (node.next(limit)) {
                case null -> false;
                case NodeLog.Item.Line(ObjectNode record) -> {
                    held.add(new Held(record, clock.instant()));
                    heldCharacters += length(record);
                    taken.passed(record);
                    yield true;
                }
                case NodeLog.Item.Head head -> {
                    back.add(node.nodeId());
                    yield true;
                }
                case NodeLog.Item.KeepAlive keepAlive -> true;
                case NodeLog.Item.End end -> {
                    // The next join queries its instances again, from the last record read.
                    drop(node);
                    yield true;
                }
            };
        }

        private static int length(ObjectNode record) {
            return record.path("line").asText().length();
        }

        private void drop(NodeLog node) {
            Asked asked = nodes.remove(node);
            if (asked != null) {
                covered.removeAll(asked.instances());
            }
            queries.forget(node);
        }

        /**
         * Reports a connected node that does not answer as partial, like a disconnected one. It may still answer. After
         * a while it is queried again, because it may have lost the query in a reconnect.
         */
        private void lookForSilent(StreamSink sink) {
            Instant now = clock.instant();
            for (Map.Entry<NodeLog, Asked> each : List.copyOf(nodes.entrySet())) {
                Instant since = each.getValue().since();
                if (!each.getKey().attached() && since.isBefore(now.minus(NODE_LIMIT))) {
                    missing(sink, each.getKey().nodeId());
                    if (since.isBefore(now.minus(RETRY_AFTER))) {
                        drop(each.getKey());
                    }
                }
            }
        }

        private void missing(StreamSink sink, String nodeId) {
            if (silent.add(nodeId)) {
                sink.send("partial", cursor.text(), partial(nodeId));
            }
        }

        private void release(StreamSink sink) {
            Instant ripe = clock.instant().minus(MERGE_WINDOW);
            List<ObjectNode> ready = new ArrayList<>();
            held.removeIf(item -> {
                boolean out = item.arrived().isBefore(ripe);
                if (out) {
                    ready.add(item.record());
                    heldCharacters -= length(item.record());
                }
                return out;
            });
            ready.sort(Comparator.comparing(record -> record.path("ts").asText()));
            for (ObjectNode record : ready) {
                cursor.passed(record);
                sink.send(record.path("type").asText("log"), cursor.text(), record);
            }
        }

        private void join(StreamSink sink) {
            lookForSilent(sink);
            Map<String, List<String>> wanted = source.byNode().apply(filter);
            wanted.forEach((nodeId, ids) -> {
                List<String> fresh =
                        ids.stream().filter(id -> !covered.contains(id)).toList();
                if (fresh.isEmpty()) {
                    return;
                }
                NodeLog node = queries.open(nodeId, filter.query(fresh, taken.after(), true))
                        .orElse(null);
                if (node == null) {
                    missing(sink, nodeId);
                } else {
                    nodes.put(node, new Asked(fresh, clock.instant()));
                    covered.addAll(fresh);
                }
            });
        }

        @Override
        public void close() {
            nodes.keySet().forEach(queries::forget);
        }
    }
}
