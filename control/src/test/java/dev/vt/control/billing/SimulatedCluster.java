package dev.vt.control.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Appends random changes to the log, and calculates their charges without the metering code: before each change it adds up
 * what the model holds, multiplied by the time since the previous change.
 */
final class SimulatedCluster {
    private static final long MIB = 1 << 20;
    private static final int NODES = 8;
    private static final int CHANGES_PER_BATCH = 5;

    private record Instance(String id, long spec, long cpuMillis, long memoryBytes) {}

    /** An environment with one process, and at most one volume, address, task and site. */
    private static final class Tenant {
        final Owner owner;
        final String node;
        final List<Instance> replicas = new ArrayList<>();
        long spec;

        @Nullable
        Instance surge;

        @Nullable
        Instance task;

        @Nullable
        String volume;

        long volumeBytes;
        boolean volumeDeleted;

        @Nullable
        String move;

        @Nullable
        String copy;

        boolean address;

        @Nullable
        String site;

        Tenant(Owner owner, String node) {
            this.owner = owner;
            this.node = node;
        }

        boolean rolling() {
            return replicas.stream().anyMatch(replica -> replica.spec() != spec);
        }
    }

    /** Millicores, bytes or items times milliseconds, by resource id and meter. */
    final Map<List<String>, BigInteger> used = new HashMap<>();

    private final TestServer server;
    private final Instant start;
    private final Instant end;
    private final Random random = new Random(7);
    private final List<Tenant> tenants = new ArrayList<>();
    private final Set<String> offline = new HashSet<>();
    private final Map<String, JsonNode> samples = new HashMap<>();
    private final List<NewEvent> pending = new ArrayList<>();

    private Instant now;
    private int ids;

    SimulatedCluster(TestServer server, List<Owner> environments, Instant start, Instant end) {
        this.server = server;
        this.start = start;
        this.end = end;
        this.now = start.minus(Duration.ofDays(1));
        List<String> nodes = Stream.generate(() -> id("node")).limit(NODES).toList();
        nodes.forEach(node ->
                event("node.enrolled", node, Owner.NONE).put("name", node).put("overlay_ipv6", address()));
        environments.forEach(owner -> tenants.add(new Tenant(owner, nodes.get(tenants.size() % NODES))));
        commit(now);
    }

    /** Makes changes in small batches, at random times up to {@code until}. */
    void run(int changes, Instant until) {
        for (long millis : random.longs(changes / CHANGES_PER_BATCH, now.toEpochMilli(), until.toEpochMilli())
                .sorted()
                .toArray()) {
            // A new leader's clock may be behind. The log then repeats its latest time.
            boolean behind = random.nextInt(50) == 0;
            if (!behind) {
                elapse(Instant.ofEpochMilli(millis));
            }
            for (int made = 0; made < CHANGES_PER_BATCH; ) {
                int before = pending.size();
                change(tenants.get(random.nextInt(tenants.size())));
                made += pending.size() > before ? 1 : 0;
            }
            commit(behind ? now.minusSeconds(90) : now);
        }
    }

    private void elapse(Instant until) {
        long millis =
                Math.min(until.toEpochMilli(), end.toEpochMilli()) - Math.max(now.toEpochMilli(), start.toEpochMilli());
        now = until;
        for (Tenant tenant : tenants) {
            String env = Objects.requireNonNull(tenant.owner.envId());
            if (!offline.contains(tenant.node)) {
                Stream.concat(tenant.replicas.stream(), Stream.ofNullable(tenant.task))
                        .forEach(instance -> {
                            add(env, "cpu", instance.cpuMillis(), millis);
                            add(env, "memory", instance.memoryBytes(), millis);
                        });
            }
            add(env, "volume", tenant.volumeDeleted ? 0 : tenant.volumeBytes, millis);
            add(env, "ipv4", tenant.address ? 1 : 0, millis);
            if (tenant.site != null) {
                add(tenant.site, "site", 1, millis);
            }
        }
    }

    private void add(String resource, String meter, long amount, long millis) {
        if (amount > 0 && millis > 0) {
            used.merge(
                    List.of(resource, meter),
                    BigInteger.valueOf(amount).multiply(BigInteger.valueOf(millis)),
                    BigInteger::add);
        }
    }

    private void change(Tenant tenant) {
        switch (random.nextInt(12)) {
            case 0 -> toggleNode(tenant.node);
            case 1 -> toggleAddress(tenant);
            case 2 -> toggleSite(tenant);
            case 3 -> toggleTask(tenant);
            case 4, 5, 6 -> changeVolume(tenant);
            default -> changeProcess(tenant);
        }
    }

    private void toggleNode(String node) {
        if (tenants.stream().noneMatch(tenant -> tenant.node.equals(node) && tenant.rolling())) {
            boolean down = !offline.remove(node) && offline.add(node);
            event("node.state_changed", node, Owner.NONE).put("health", down ? "offline" : "online");
        }
    }

    private void toggleAddress(Tenant tenant) {
        tenant.address = !tenant.address;
        event(
                        tenant.address ? "env.ipv4_enabled" : "env.ipv4_disabled",
                        Objects.requireNonNull(tenant.owner.envId()),
                        tenant.owner)
                .put("ipv4_address", "192.0.2." + tenants.indexOf(tenant));
    }

    private void toggleSite(Tenant tenant) {
        Owner org = Owner.org(Objects.requireNonNull(tenant.owner.orgId()));
        if (tenant.site == null) {
            tenant.site = id("site");
            event("site.created", tenant.site, org).put("name", "site-" + ids);
        } else {
            event("site.deleted", tenant.site, org);
            tenant.site = null;
        }
    }

    private void toggleTask(Tenant tenant) {
        if (tenant.task == null) {
            tenant.task = allocate(tenant, random.nextInt(1000));
            pending.getLast().payload().putObject("task").put("id", id("task")).put("env_name", "prod");
        } else {
            event("instance.status_changed", tenant.task.id(), tenant.owner).put("status", "stopped");
            tenant.task = null;
        }
    }

    private void changeProcess(Tenant tenant) {
        if (offline.contains(tenant.node)) {
            return;
        }
        if (tenant.surge != null) {
            event(
                    "instance.desired_state_changed",
                    tenant.replicas.removeFirst().id(),
                    tenant.owner);
            tenant.replicas.add(tenant.surge);
            tenant.surge = null;
        } else if (tenant.rolling()) {
            tenant.surge = allocate(tenant, tenant.spec);
        } else if (random.nextInt(5) == 0) {
            tenant.spec++;
        } else if (tenant.replicas.size() <= random.nextInt(5)) {
            tenant.replicas.add(allocate(tenant, tenant.spec));
        } else {
            event("instance.desired_state_changed", tenant.replicas.removeLast().id(), tenant.owner);
        }
    }

    private Instance allocate(Tenant tenant, long spec) {
        Instance instance = new Instance(id("inst"), spec, 100 + spec * 370 % 4000, (128 + spec * 1111 % 8000) * MIB);
        event("instance.allocated", instance.id(), tenant.owner)
                .put("node_id", tenant.node)
                .put("overlay_ipv6", address())
                .put("group_spec_hash", "sha256:%064x".formatted(spec))
                .withObjectProperty("resources")
                .put("cpu_millis", instance.cpuMillis())
                .put("memory_bytes", instance.memoryBytes());
        return instance;
    }

    private void changeVolume(Tenant tenant) {
        if (tenant.volume == null) {
            tenant.volumeBytes = random.nextInt(1024, 900_000) * MIB;
            tenant.volume = createVolume(tenant);
        } else if (tenant.move != null) {
            boolean succeeded = random.nextBoolean();
            event("volume_move.ended", tenant.move, tenant.owner).put("status", succeeded ? "succeeded" : "failed");
            event("volume.deleted", succeeded ? tenant.volume : Objects.requireNonNull(tenant.copy), tenant.owner);
            tenant.volume = succeeded ? tenant.copy : tenant.volume;
            tenant.move = null;
        } else if (random.nextInt(3) == 0) {
            tenant.volumeDeleted = !tenant.volumeDeleted;
            event(tenant.volumeDeleted ? "volume.deleted" : "volume.undeleted", tenant.volume, tenant.owner);
        } else if (tenant.volumeDeleted) {
            event("volume.status_changed", tenant.volume, tenant.owner).put("status", "deleted");
            tenant.volume = null;
            tenant.volumeBytes = 0;
            tenant.volumeDeleted = false;
        } else if (random.nextBoolean()) {
            tenant.volumeBytes += random.nextInt(1, 50_000) * MIB;
            event("volume.resized", tenant.volume, tenant.owner).put("size_bytes", tenant.volumeBytes);
        } else {
            tenant.move = id("mov");
            event("volume_move.created", tenant.move, tenant.owner).put("volume_id", tenant.volume);
            tenant.copy = createVolume(tenant);
            event("volume_move.advanced", tenant.move, tenant.owner)
                    .put("step", "restoring")
                    .put("new_volume_id", tenant.copy);
        }
    }

    private String createVolume(Tenant tenant) {
        String id = id("vol");
        event("volume.created", id, tenant.owner)
                .put("size_bytes", tenant.volumeBytes)
                .put("home_node_id", tenant.node);
        return id;
    }

    /** Adds the golden sample of an event to the next batch, and returns its payload for changes. */
    private ObjectNode event(String type, String id, Owner owner) {
        String aggregate = type.substring(0, type.indexOf('.'));
        ObjectNode payload =
                samples.computeIfAbsent(type, SimulatedCluster::sample).deepCopy();
        pending.add(new NewEvent(new AggregateKey(aggregate, id), type, owner, payload));
        return payload;
    }

    private static JsonNode sample(String type) {
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/golden/event"))) {
            return Json.parse(Files.readAllBytes(files.filter(file -> file.endsWith(type + "@1.json"))
                    .findFirst()
                    .orElseThrow()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void commit(Instant time) {
        Batch batch = new Batch(id("bat"), time, Actor.system("test"), id("req"), null, List.of(), pending, List.of());
        assertThat(server.control().store().append(batch)).isInstanceOf(AppendResult.Applied.class);
        pending.clear();
    }

    private String id(String prefix) {
        return "%s_%026d".formatted(prefix, ++ids);
    }

    private String address() {
        return "fd00:%x::1".formatted(++ids);
    }
}
