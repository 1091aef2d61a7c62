package dev.vt.control;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.control.audit.Audit;
import dev.vt.control.config.ClusterConfig;
import dev.vt.control.config.ConfigWatch;
import dev.vt.control.env.Envs;
import dev.vt.control.exec.ExecTarget;
import dev.vt.control.feature.StateReader;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.ipv4.Ipv4Addresses;
import dev.vt.control.key.MasterKeyUnavailableException;
import dev.vt.control.log.LogForwarding;
import dev.vt.control.metric.Families;
import dev.vt.control.metric.ServerMetrics;
import dev.vt.control.placement.Backends;
import dev.vt.control.placement.Instances;
import dev.vt.control.placement.NodePlans;
import dev.vt.control.plane.Sources;
import dev.vt.control.route.Route;
import dev.vt.control.secret.SecretDelivery;
import dev.vt.control.vm.Vm;
import dev.vt.control.vm.VmPlace;
import dev.vt.control.vm.VmPlans;
import dev.vt.control.vm.VmReports;
import dev.vt.control.vm.VmStatus;
import dev.vt.control.vmnetwork.VmNetworks;
import dev.vt.control.volume.VolumePlans;
import dev.vt.control.volume.VolumeReports;
import dev.vt.control.volumejob.JobReports;
import dev.vt.control.volumejob.VolumeJobs;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Ties the node and edge planes to the nouns: each record here is one of the plane's sources, and nothing else. */
final class Planes {
    private Planes() {}

    /** Plans out of placement. */
    record Assignments(NodePlans plans, Envs envs, LogForwarding forwarding, StateReader state)
            implements Sources.Assignments {
        @Override
        public List<NodePlan.Assignment> of(String nodeId) {
            return plans.of(nodeId);
        }

        @Override
        public Map<String, Integer> logDays() {
            return envs.logDays();
        }

        @Override
        public List<String> unredactedLogs() {
            return envs.unredacted();
        }

        @Override
        public List<NodePlan.LogForwarder> logForwarders() {
            return forwarding.plan();
        }

        @Override
        public Optional<String> kernelBundle() {
            return Optional.of(state.read(ConfigWatch::asOf).kernel().bundle())
                    .filter(name -> !name.equals(ClusterConfig.Kernel.OWN));
        }
    }

    /** Volumes of a node and the jobs on them, read at one moment. */
    record Storage(StateReader state, VolumeJobs jobs) implements Sources.Storage {
        @Override
        public Planned of(String nodeId) {
            return state.read(handle -> new Planned(
                    VolumePlans.of(handle, nodeId, VolumeJobs.staying(handle, nodeId)), jobs.of(handle, nodeId)));
        }
    }

    /** VMs that people own. */
    record Machines(StateReader state) implements Sources.Machines {
        @Override
        public List<PlannedVm> of(String nodeId) {
            return state.read(handle -> VmPlans.of(handle, nodeId, VmNetworks.interfaces(handle)));
        }
    }

    /** The key of a volume's backups for the node that has the job now (ST12); what cannot be audited is not handed out. */
    record JobKeys(VolumeJobs jobs, SystemMutations mutations) implements Sources.JobKeys {
        @Override
        public Optional<Sources.JobKey> open(String nodeId, String jobId) {
            Optional<VolumeJobs.Credentials> found;
            try {
                found = jobs.credentials(nodeId, jobId);
            } catch (MasterKeyUnavailableException e) {
                throw new ProblemException(
                        Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
            }
            Owner owner = found.map(VolumeJobs.Credentials::owner).orElse(Owner.NONE);
            SystemMutations.Outcome audited = mutations.run(
                    new Actor("node", nodeId),
                    draft -> Audit.byMember(
                            draft,
                            owner,
                            "backup_key.deliver",
                            jobId.substring(0, Math.min(64, jobId.length())),
                            found.isPresent()));
            if (audited instanceof SystemMutations.Outcome.Refused(Problem problem)) {
                throw new ProblemException(problem);
            }
            return found.map(key -> new Sources.JobKey(key.password(), key.store()));
        }
    }

    /** What nodes say of volumes, of jobs on them, and of operations on disks of VMs. */
    record StorageReports(VolumeReports volumes, JobReports jobs, VmReports vms) implements Sources.StorageIntake {
        @Override
        public Sources.StatusIntake.Taken volume(String nodeId, VolumeStatus status, boolean again) {
            return volumes.report(
                    nodeId,
                    status.getVolumeId(),
                    status.getStatus(),
                    status.getReasonCode(),
                    status.getDetail(),
                    again);
        }

        @Override
        public Sources.StatusIntake.Taken job(String nodeId, JobStatus status, boolean again) {
            return status.getJobId().startsWith("op_")
                    ? vms.operation(nodeId, status, again)
                    : jobs.report(nodeId, status, again);
        }
    }

    /** Routes and backends, read at one moment. */
    record RouteTable(StateReader state) implements Sources.RouteBackends {
        @Override
        public Sources.EdgeContent current() {
            return state.read(handle ->
                    new Sources.EdgeContent(settings(ConfigWatch.asOf(handle).edge()), routes(handle)));
        }

        /** Those that await a proof of their hostname are no edge's yet (R2). */
        private static List<EdgeTable.Route> routes(Handle handle) {
            Map<String, List<Backends.Backend>> backends = Backends.byRoute(handle);
            Map<String, String> ipv4 = Ipv4Addresses.byEnv(handle);
            List<EdgeTable.Route> routes = new ArrayList<>();
            handle.createQuery("SELECT * FROM routes WHERE deleted_at IS NULL AND challenge IS NULL")
                    .map((row, context) -> Route.of(row))
                    .forEach(route -> routes.add(route(
                            route,
                            ipv4.get(Objects.requireNonNull(route.row().envId())),
                            backends.getOrDefault(route.id(), List.of()))));
            // As edges sort them, whatever a database's collation is.
            routes.sort(Comparator.comparing(EdgeTable.Route::routeId));
            return routes;
        }

        private static EdgeTable.Settings settings(ClusterConfig.Edge edge) {
            return new EdgeTable.Settings(
                    millis(edge.sniffTimeout()),
                    Math.toIntExact(edge.maxSniff().bytes()),
                    millis(edge.connectTimeout()),
                    edge.connectRetries(),
                    millis(edge.connectWithin()),
                    edge.ejectFailures(),
                    seconds(edge.ejectFor()),
                    seconds(edge.ejectMax()),
                    seconds(edge.staleAfter()),
                    seconds(edge.tlsIdle()),
                    seconds(edge.halfClosedIdle()),
                    edge.maxConnections(),
                    edge.maxConnectionsPerRoute(),
                    edge.maxConnectionsPerClient(),
                    edge.newConnectionsPerClient(),
                    seconds(edge.drain()),
                    edge.httpPort());
        }

        private static int millis(Duration time) {
            return Math.toIntExact(time.toMillis());
        }

        private static int seconds(Duration time) {
            return Math.toIntExact(time.toSeconds());
        }

        private static EdgeTable.Route route(Route route, @Nullable String ipv4, List<Backends.Backend> backends) {
            return new EdgeTable.Route(
                    route.id(),
                    Objects.requireNonNull(route.row().orgId()),
                    Objects.requireNonNull(route.row().envId()),
                    route.definition().kind(),
                    route.definition().hostname(),
                    route.definition().listenPort(),
                    route.definition().proxyProtocol(),
                    route.definition().proxyTlvs(),
                    route.definition().allowNoSni(),
                    route.definition().balance(),
                    route.definition().maxConnections() == 0
                            ? null
                            : route.definition().maxConnections(),
                    route.definition().terminateOnDelete() ? true : null,
                    route.definition().ipv4().equals("off") ? null : ipv4,
                    route.definition().pathPrefix(),
                    backends.stream()
                            .map(backend ->
                                    new EdgeTable.Backend(backend.instanceId(), backend.address(), backend.port()))
                            .toList());
        }
    }

    /** Material for a node that holds the instance now (SE4); what cannot be audited is not delivered. */
    record SecretFiles(
            Instances instances,
            SecretDelivery delivery,
            LogForwarding forwarding,
            SystemMutations mutations,
            ServerMetrics metrics)
            implements Sources.SecretFiles {
        @Override
        public Optional<byte[]> open(String nodeId, String instanceId, String versionId) {
            long begun = System.nanoTime();
            String reason = "failed";
            try {
                Optional<byte[]> file = deliver(nodeId, instanceId, versionId);
                reason = file.isPresent() ? "none" : "not_held";
                return file;
            } catch (ProblemException e) {
                reason = e.problem().code().code();
                throw e;
            } finally {
                metrics.time(
                        Families.SECRET_DELIVERY,
                        Duration.ofNanos(System.nanoTime() - begun),
                        reason.equals("none") ? "delivered" : "refused",
                        reason);
            }
        }

        private Optional<byte[]> deliver(String nodeId, String instanceId, String versionId) {
            Optional<String> forwarder = NodePlan.LogForwarder.name(instanceId);
            boolean holds = forwarder
                    .map(name -> forwarding.uses(name, versionId))
                    .orElseGet(() -> instances.holdsSecrets(nodeId, instanceId, versionId));
            Owner owner = instances
                    .find(instanceId)
                    .map(instance ->
                            Owner.org(Objects.requireNonNull(instance.row().orgId())))
                    .orElse(Owner.NONE);
            SystemMutations.Outcome audited = mutations.run(
                    new Actor("node", nodeId),
                    draft -> Audit.byMember(draft, owner, "secret.deliver", shortened(versionId), holds));
            if (audited instanceof SystemMutations.Outcome.Refused(Problem problem)) {
                throw new ProblemException(problem);
            }
            if (!holds) {
                return Optional.empty();
            }
            try {
                Optional<SecretBytes> opened =
                        forwarder.isPresent() ? forwarding.open(forwarder.get(), versionId) : delivery.open(versionId);
                return opened.map(file -> {
                    try (SecretBytes bytes = file) {
                        // What is revealed is wiped with the bytes.
                        return bytes.reveal().clone();
                    }
                });
            } catch (MasterKeyUnavailableException e) {
                throw new ProblemException(
                        Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
            }
        }

        private static String shortened(String id) {
            return id.substring(0, Math.min(64, id.length()));
        }
    }

    /** The instances and VMs that a node is assigned now. */
    static Stream<WorkloadSpec> workloads(NodePlans plans, Machines machines, String nodeId) {
        return Stream.concat(
                plans.of(nodeId).stream().flatMap(assignment -> Stream.ofNullable(assignment.workload())),
                machines.of(nodeId).stream().flatMap(vm -> Stream.ofNullable(vm.spec())));
    }

    /** Where a command can run in a VM that a person owns. */
    static ExecTarget execTarget(Vm vm) {
        VmPlace place = vm.place();
        return new ExecTarget(
                vm.id(),
                Owner.NONE,
                place == null ? "" : place.nodeId(),
                vm.status() == VmStatus.RUNNING,
                vm.status().word());
    }
}
