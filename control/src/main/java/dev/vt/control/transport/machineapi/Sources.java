package dev.vt.control.transport.machineapi;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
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

/** What the planes need of the nouns; {@code ControlPlane} hands it in. All thread-safe. */
public final class Sources {
    private Sources() {}

    /** The instances a node should have. */
    @FunctionalInterface
    public interface Assignments {
        /** By instance id, from one snapshot of the views; equal views give equal lists. */
        List<NodePlan.Assignment> of(String nodeId);

        /** How long lines of environments are kept, for those that do not want the usual time. */
        default Map<String, Integer> logDays() {
            return Map.of();
        }

        /** Environments whose lines keep the values of their secrets. */
        default List<String> unredactedLogs() {
            return List.of();
        }

        /** What new guests boot; empty: what each node has as its own. */
        default Optional<String> kernelBundle() {
            return Optional.empty();
        }

        /** Where lines of workloads go besides the nodes. */
        default List<NodePlan.LogForwarder> logForwarders() {
            return List.of();
        }
    }

    /** What a node needs of the network. */
    public interface Networks {
        /** From one snapshot of the views; equal views give equal networks. Empty if there is no such node. */
        Optional<NodeNetwork> of(String nodeId);

        /** Whose network an event may change; called by the tail, so it reads little. */
        Concerned concerned(StoredEvent event);

        /** @param all every node's; otherwise those of these nodes */
        record Concerned(boolean all, Set<String> nodeIds) {
            public Concerned {
                nodeIds = Set.copyOf(nodeIds);
            }
        }
    }

    /** What nodes report of instances. */
    @FunctionalInterface
    public interface StatusIntake {
        /** What became of a report. */
        enum Taken {
            /** It is durable, or is known to change nothing. */
            YES,
            /** Another server takes it; if none does, the node sends it again by itself. */
            LATER,
            /** The node shall dial and send it again. */
            FAILED
        }

        /** @param again whether this server was told before, and left it to another */
        Taken report(String nodeId, InstanceStatus status, boolean again);
    }

    /** What a node should have of storage. */
    @FunctionalInterface
    public interface Storage {
        /** From one snapshot of the views; equal views give equal plans. */
        Planned of(String nodeId);

        /** Both by id. */
        record Planned(List<PlannedVolume> volumes, List<VolumeJob> jobs) {
            public Planned {
                volumes = List.copyOf(volumes);
                jobs = List.copyOf(jobs);
            }
        }
    }

    /** What nodes report of storage; as {@link StatusIntake}. */
    public interface StorageIntake {
        StatusIntake.Taken volume(String nodeId, VolumeStatus status, boolean again);

        StatusIntake.Taken job(String nodeId, JobStatus status, boolean again);
    }

    /** What a node should have of VMs that people own. */
    @FunctionalInterface
    public interface Machines {
        /** By id, from one snapshot of the views; equal views give equal lists. */
        List<PlannedVm> of(String nodeId);
    }

    /** What nodes report of such VMs; as {@link StatusIntake}. */
    @FunctionalInterface
    public interface VmIntake {
        StatusIntake.Taken report(String nodeId, VmStatus status, boolean again);
    }

    /** Keys of backups. */
    @FunctionalInterface
    public interface JobKeys {
        /**
         * Empty unless the node's plan has the job now (ST12).
         *
         * @throws ProblemException {@code master_key_unavailable}
         */
        Optional<JobKey> open(String nodeId, String jobId);
    }

    /** @param password the receiver's to wipe */
    public record JobKey(byte[] password, BackupStore store) {
        @Override
        public String toString() {
            return "JobKey[redacted]";
        }
    }

    /** Routes with their ready backends. */
    @FunctionalInterface
    public interface RouteBackends {
        /** From one snapshot of the views; equal views give equal contents. */
        EdgeContent current();
    }

    /**
     * What is in every edge's table.
     *
     * @param routes by route id, backends by instance id
     */
    public record EdgeContent(EdgeTable.Settings settings, List<EdgeTable.Route> routes) {
        public EdgeContent {
            routes = List.copyOf(routes);
        }
    }

    /** Secret material for a node. */
    @FunctionalInterface
    public interface SecretFiles {
        /**
         * The canonical file; empty unless this node holds an instance of this version now (SE4), or forwards logs with it.
         *
         * @throws ProblemException {@code master_key_unavailable}
         */
        Optional<byte[]> open(String nodeId, String instanceId, String versionId);
    }

    /** What nodes need to pull images. */
    @FunctionalInterface
    public interface PullTokens {
        /** @throws ProblemException {@code forbidden} for a built-in image that this node is not assigned now (SC-10) */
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
