package dev.vt.agent.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.boot.SnapshotStarts;
import dev.vt.agent.boot.StandbyVms;
import dev.vt.agent.bundle.NodeBundles;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.logforward.LogForwarders;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.plan.NodeConditions;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.vm.Vms;
import dev.vt.agent.volume.Volumes;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.SleepStatus;
import dev.vt.identity.MemberCredentials;
import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.Json;
import dev.vt.overlay.lan.HostLinks;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.VmStats;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the node's observed state from the agent's components. Called on the threads of links and scrapes. */
record ObservedState(
        Path dataDir,
        Instances instances,
        Vms vms,
        Volumes volumes,
        SnapshotStarts snapshots,
        StandbyVms standbys,
        NodeBundles bundles,
        LogStore logs,
        LogForwarders logForwarders,
        Optional<HostNetwork> hostNetwork,
        MemberCredentials credentials,
        NodeConditions conditions) {
    private static final Logger log = LoggerFactory.getLogger(ObservedState.class);

    ObjectNode json(Inventory inventory, List<DriverFacts> drivers) {
        ObjectNode json = Json.object();
        addGuests(json.putArray("instances"), instances.views(), instances::stats);
        addGuests(json.putArray("vms"), vms.views(), vms::stats);
        HostUsage.read().ifPresent(host -> json.set("host", Json.toTree(host)));
        json.set("disk", Json.toTree(disk()));
        json.set(GuestSetup.OBSERVED_AGENTS, vms.guestAgents());
        addStarts(json.putObject("starts"));
        problems().forEach(json.putObject("conditions")::put);
        json.set("identity", credentials.observed());
        json.set("kernel", bundles.observed());
        json.set("log_forwarders", logForwarders.observed());
        json.set("log_losses", logs.losses().observed());
        hostNetwork.flatMap(HostNetwork::observed).ifPresent(overlay -> json.set("overlay", overlay));
        hostNetwork.flatMap(HostNetwork::links).ifPresent(links -> json.set(HostLinks.OBSERVED, Json.toTree(links)));
        ObjectNode pools = json.putObject("pools");
        for (Pool pool : volumes.pools()) {
            pools.putObject(pool.name()).put("free_bytes", pool.facts().freeBytes());
        }
        json.set("inventory", Json.toTree(inventory));
        ObjectNode cpus = json.putObject(GuestCpus.OBSERVED);
        for (DriverFacts driver : drivers) {
            Optional.ofNullable(driver.cpus()).ifPresent(offered -> cpus.set(driver.driver(), Json.toTree(offered)));
        }
        return json;
    }

    DiskUsage disk() {
        return DiskUsage.measure(dataDir.toAbsolutePath());
    }

    NodeHoldings holdings() {
        List<String> unreadable = new ArrayList<>(instances.unreadable());
        unreadable.addAll(vms.unreadable());
        return new NodeHoldings(vms.held(), instances.held(), volumes.held(), heldDisks(), unreadable);
    }

    private List<NodeHoldings.HeldDisk> heldDisks() {
        List<NodeHoldings.HeldDisk> disks = new ArrayList<>();
        for (Pool pool : volumes.pools()) {
            try {
                pool.deviceIds().stream()
                        .filter(id -> id.startsWith("disk_"))
                        .forEach(id -> disks.add(new NodeHoldings.HeldDisk(id, pool.name(), pool.size(id))));
            } catch (PoolException e) {
                log.warn("could not list the disks of a pool pool={}", pool.name(), e);
            }
        }
        return disks;
    }

    /** Returns the details of the node's active conditions, by name. */
    Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>(conditions.active());
        problems.putAll(credentials.conditions());
        Set<String> waiting = logForwarders.failing();
        if (!waiting.isEmpty()) {
            problems.put(
                    "logs_not_forwarded",
                    "log lines for " + String.join(", ", waiting)
                            + " are not being delivered; they are queued until retention deletes them");
        }
        if (instances.views().stream()
                .flatMap(view -> view.sleep().stream())
                .anyMatch(sleep -> sleep.reason() == SleepStatus.Reason.SLEEP_POOL_FULL)) {
            problems.put(
                    "sleep_pool_full",
                    "an instance could not wake because busy ones use the whole pool; raise scheduler.sleep_pool_percent");
        }
        bundles.problem().ifPresent(why -> problems.put("kernel_bundle", why));
        instances.unreadable().forEach(id -> problems.put("state_unreadable", id));
        vms.unreadable().forEach(id -> problems.put("state_unreadable", id));
        DiskUsage disk = disk();
        if (disk.level() != DiskUsage.Level.OK) {
            problems.put("disk_" + disk.level().wire(), disk.problem() + "; " + disk.fix());
        }
        if (logs.isFailing()) {
            problems.put("log_disk_full", "new workload log lines cannot be stored");
        }
        for (Pool pool : volumes.pools()) {
            if (pool.facts().isLow()) {
                problems.put("pool_low_space", pool.name());
            }
        }
        return problems;
    }

    private static void addGuests(
            ArrayNode array, List<Instances.View> views, Function<String, Optional<VmStats>> measure) {
        for (Instances.View view : views) {
            ObjectNode instance = array.addObject();
            instance.put("instance_id", view.instanceId());
            instance.put("phase", view.phase().name().toLowerCase(Locale.ROOT));
            instance.put("boot_id", view.bootId());
            instance.put("spec_hash", view.specHash());
            view.sleep().ifPresent(sleep -> instance.set("sleep", Json.toTree(sleep)));
            measure.apply(view.instanceId())
                    .ifPresent(stats -> instance.put("host_cpu_ms", stats.cpuMicros() / 1000)
                            .put("host_memory_bytes", stats.residentBytes()));
            view.metrics()
                    .ifPresent(metrics -> instance.put(
                                    "memory_bytes", metrics.memoryTotalBytes() - metrics.memoryAvailableBytes())
                            .put("cpu_millis_used", metrics.cpuMillis())
                            .put("uptime_ms", metrics.uptimeMs()));
        }
    }

    private void addStarts(ObjectNode starts) {
        SnapshotStarts.Counts counts = snapshots.counts();
        StandbyVms.Counts ready = standbys.counts();
        starts.put("standby", ready.taken())
                .put("standby_failures", ready.failures())
                .put("standby_waiting", ready.waiting())
                .put("cold", counts.cold())
                .put("restored", counts.restored())
                .put("restore_failures", counts.restoreFailures());
    }
}
