package dev.vt.agent.instance;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.sleep.SavedStates;
import dev.vt.agent.sleep.SleepNetwork;
import dev.vt.agent.sleep.SleepPool;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.IdSource;
import dev.vt.runtime.channel.GuestChannel;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The node's services that instances use. All of them are thread-safe.
 *
 * @param host the resources that VMs are built from
 * @param hostBootId the boot id of the host
 */
public record NodeServices(
        BootResources host,
        Probe probe,
        Sleep sleep,
        LogStore logs,
        Outbox outbox,
        InstanceStore store,
        Timeline timeline,
        RandomGenerator random,
        IdSource ids,
        String nodeId,
        String hostBootId) {

    /**
     * Returns a copy for standalone VMs, which have persistent disks, their own status reports and their own state
     * files.
     */
    public NodeServices forVms(BootResources.Scratch disks, Outbox statuses, InstanceStore runs) {
        return new NodeServices(
                host.withScratch(disks), probe, sleep, logs, statuses, runs, timeline, random, ids, nodeId, hostBootId);
    }

    /**
     * The services for instances that may sleep.
     *
     * @param probe connects through the guest's init, so that it is neither held nor counted as activity
     */
    public record Sleep(SleepNetwork network, SavedStates states, SleepPool pool, Probe probe) {}

    /** Runs one health probe, blocking for at most the check's timeout. */
    public interface Probe {
        /** Results for a port that the workload has bound to loopback only. */
        String IPV4_LOOPBACK = "ipv4_loopback";

        String IPV6_LOOPBACK = "ipv6_loopback";

        /** @return the detail code of the failure, or empty if the probe passed */
        Optional<String> check(WorkloadSpec spec, WorkloadSpec.Health health, Optional<GuestChannel> channel)
                throws InterruptedException;
    }

    /** Delivers statuses to the servers, resending until one acknowledges. */
    public interface Outbox {
        /** @param onAcknowledged called once when a server has stored this status or a newer one of the instance */
        void report(InstanceReport report, Runnable onAcknowledged);
    }
}
