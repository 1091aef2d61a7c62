package dev.vt.control.transport.machineapi;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.RegistryCredentialsRequest;
import dev.vt.api.proto.RegistryCredentialsResponse;
import dev.vt.api.proto.VmStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The interfaces through which higher domains supply data to the machine API and receive its reports. Implementations
 * must be thread-safe.
 */
public final class Sources {
    private Sources() {}

    /** Supplies the instances assigned to a node, and related plan settings. */
    public interface Assignments {
        /**
         * Returns the assignments ordered by instance id, from one snapshot of the views. Equal views give equal lists.
         */
        List<NodePlan.Assignment> of(String nodeId);

        /** Returns the log retention in days of the environments that override the default. */
        default Map<String, Integer> logDays() {
            return Map.of();
        }

        /** Returns the environments whose logs are not redacted. */
        default List<String> unredactedLogs() {
            return List.of();
        }

        /** Returns the memory that the node's instances with {@code sleep_after} share. */
        long sleepPoolBytes(String nodeId);

        /** Returns the kernel bundle for new guests, or empty if each node uses its own. */
        default Optional<String> kernelBundle() {
            return Optional.empty();
        }

        /** Returns the external destinations of workload logs. */
        default List<NodePlan.LogForwarder> logForwarders() {
            return List.of();
        }
    }

    /** Supplies a node's network configuration. */
    public interface Networks {
        /**
         * Reads from one snapshot of the views; equal views give equal results. Returns empty if there is no such node.
         */
        Optional<NodeNetwork> of(String nodeId);

        /** Returns the nodes whose network an event may change. Called for every event, so it must be cheap. */
        AffectedNodes affected(StoredEvent event);

        /**
         * A set of affected nodes.
         *
         * @param all whether every node is affected, regardless of {@code nodeIds}
         */
        record AffectedNodes(boolean all, Set<String> nodeIds) {
            public AffectedNodes {
                nodeIds = Set.copyOf(nodeIds);
            }
        }
    }

    /** Receives the instance statuses that nodes report. */
    @FunctionalInterface
    public interface StatusIntake {
        /** The outcome of a report. */
        enum Taken {
            /** The report is durable, or is known to change nothing. */
            YES,
            /** The report is left to another server. If none records it, the node resends it automatically. */
            LATER,
            /** The node must reconnect and resend the report. */
            FAILED
        }

        /** @param again whether this server received the report before and left it to another server */
        Taken report(String nodeId, InstanceStatus status, boolean again);
    }

    /** Supplies the volumes and storage jobs assigned to a node. */
    @FunctionalInterface
    public interface Storage {
        /** Reads from one snapshot of the views; equal views give equal plans. */
        Planned of(String nodeId);

        /** A node's volumes and jobs, each ordered by id. */
        record Planned(List<PlannedVolume> volumes, List<VolumeJob> jobs, PlannedPools pools) {
            public Planned {
                volumes = List.copyOf(volumes);
                jobs = List.copyOf(jobs);
            }
        }
    }

    /** Receives volume and job statuses, like {@link StatusIntake}. */
    public interface StorageIntake {
        StatusIntake.Taken volume(String nodeId, VolumeStatus status, boolean again);

        StatusIntake.Taken job(String nodeId, JobStatus status, boolean again);
    }

    /** Supplies the standalone VMs assigned to a node. */
    @FunctionalInterface
    public interface StandaloneVms {
        /** Returns the VMs ordered by id, from one snapshot of the views. Equal views give equal lists. */
        List<PlannedVm> of(String nodeId);
    }

    /** Receives the statuses of standalone VMs, like {@link StatusIntake}. */
    @FunctionalInterface
    public interface VmIntake {
        StatusIntake.Taken report(String nodeId, VmStatus status, boolean again);
    }

    /** Learns what the nodes have after the control plane was restored, and protects it. */
    public interface Recovery {
        /** Returns empty while the node must receive no plan, because the log may not describe what it has. */
        Optional<PlanOverrides> overrides(String nodeId);

        /** Whether the node receives no plan. Its statuses wait too, because the log would discard some as stale. */
        boolean withholds(String nodeId);

        /** Records the cursor of the plan that the node has applied. */
        void reportedCursor(String nodeId, long cursor);

        boolean wantsHoldings(String nodeId);

        /** @throws IllegalArgumentException if the report is invalid */
        void received(String nodeId, NodeHoldings holdings);

        /** Records that the node's agent is too old to report its holdings. */
        void cannotReport(String nodeId);
    }

    /** Supplies the credentials for backup and restore jobs. */
    @FunctionalInterface
    public interface JobKeys {
        /**
         * Returns empty unless the job is in the node's current plan.
         *
         * @throws ProblemException {@code master_key_unavailable}
         */
        Optional<JobKey> open(String nodeId, String jobId);
    }

    /**
     * The credentials of a job.
     *
     * @param password the receiver must wipe it
     */
    public record JobKey(byte[] password, BackupStore store) {
        @Override
        public String toString() {
            return "JobKey[redacted]";
        }
    }

    /** Supplies routes with their ready backends. */
    @FunctionalInterface
    public interface RouteBackends {
        /** Reads from one snapshot of the views; equal views give equal results. */
        EdgeContent current();
    }

    /**
     * The part of the routing table that all edges share.
     *
     * @param routes ordered by route id, their backends by instance id
     */
    public record EdgeContent(EdgeTable.Settings settings, List<EdgeTable.Route> routes) {
        public EdgeContent {
            routes = List.copyOf(routes);
        }
    }

    /** Supplies decrypted secrets to nodes. */
    @FunctionalInterface
    public interface SecretFiles {
        /**
         * Returns the canonical file. Returns empty unless the node currently runs an instance with this version, or
         * forwards logs with it.
         *
         * @throws ProblemException {@code master_key_unavailable}
         */
        Optional<byte[]> open(String nodeId, String instanceId, String versionId);
    }

    /** Supplies the credentials that nodes need to pull images. */
    @FunctionalInterface
    public interface PullTokens {
        /**
         * @throws ProblemException {@code forbidden} for an image in the built-in registry that is not currently
         *     assigned to this node
         */
        RegistryCredentialsResponse issue(String nodeId, RegistryCredentialsRequest request);
    }

    /** Supplies the certificates and ACME challenges that edges serve. */
    public interface Certificates {
        /** Returns a number that changes whenever {@link #current} does. */
        long revision();

        EdgeCertificates current();

        /** Records that an edge has installed a revision. */
        SystemMutations.Outcome acknowledge(String edgeId, long revision);
    }
}
