package dev.vt.control.storage.vmbackup;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.DrillScheduler;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts scheduled backups and drills of VMs, gives up those that cannot finish, and applies retention. Runs on its reconciler
 * thread only.
 */
final class VmBackupReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(VmBackupReconciler.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Set<String> WAKE_ON = Set.of(
            "vm.backup_schedule_set",
            "vm.status_changed",
            "vm.operation_started",
            "vm.operation_ended",
            "vm.deleted",
            "vm_backup.succeeded");

    private final ServerContext context;
    private final VmBackups backups;
    private final VmBackupAdapter adapter;
    private final Vms vms;
    private final Supplier<ClusterConfig> config;
    private final ServerMetrics metrics;

    VmBackupReconciler(
            ServerContext context,
            VmBackups backups,
            VmBackupAdapter adapter,
            Vms vms,
            Supplier<ClusterConfig> config,
            ServerMetrics metrics) {
        this.adapter = adapter;
        this.context = context;
        this.backups = backups;
        this.vms = vms;
        this.config = config;
        this.metrics = metrics;
    }

    @Override
    public String name() {
        return "vm-backups";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return WAKE_ON.contains(eventType) || eventType.startsWith("config.") || eventType.startsWith("backup_policy.");
    }

    @Override
    public ReconcileReport reconcile() {
        Pass pass = new Pass();
        Map<String, List<VmBackup>> histories = context.state().read(VmBackupQueries::byVm);
        histories.forEach((vmId, history) -> vms.find(vmId).ifPresent(vm -> {
            pass.abandon(vm, history);
            pass.expire(vm, history);
        }));
        adapter.runningDrills().forEach(drill -> pass.change(drill.id(), draft -> adapter.finishDrill(draft, drill)));
        List<BackupSubject> subjects =
                adapter.subjects(pass.changed == 0 ? histories : context.state().read(VmBackupQueries::byVm));
        pass.startDue(subjects);
        DrillScheduler.startDue(adapter, subjects, context.system(), pass.now)
                .forEach(outcome -> pass.count("drill", outcome));
        return new ReconcileReport(histories.size(), pass.changed, pass.problems);
    }

    /** One run of the reconciler. */
    private final class Pass {
        private final Instant now = context.clock().instant();
        private final Instant retention = RetentionTime.now(context);
        private final Function<Vm, BackupPolicy> policies = adapter.policies();
        private final List<BackupPlanner.Candidate> candidates = new ArrayList<>();
        private final List<String> problems = new ArrayList<>();
        private int changed;

        void abandon(Vm vm, List<VmBackup> history) {
            for (VmBackup backup : history) {
                if (backup.status() != VmBackup.Status.RUNNING) {
                    continue;
                }
                String nodeId = backup.created().nodeId();
                VmBackupPlanner.abandoned(backup, backups.source(vm), backups.isReachable(nodeId), now)
                        .ifPresentOrElse(
                                failure -> fail(backup, failure),
                                () -> candidates.add(new BackupPlanner.Candidate(vm.id(), nodeId, null, true)));
            }
        }

        private void fail(VmBackup backup, VmBackupEvent.Failed failure) {
            if (change(backup.id(), draft -> VmBackups.append(draft, backup, failure))) {
                backups.find(backup.id()).ifPresent(ended -> VmBackupReports.record(ended, metrics));
            }
        }

        void expire(Vm vm, List<VmBackup> history) {
            Instant deletedAt = vm.row().deletedAt();
            if (deletedAt != null
                    && history.stream().allMatch(backup -> backup.row().deleted())) {
                erase(vm, history);
                return;
            }
            boolean all = deletedAt != null
                    && retention.isAfter(deletedAt.plus(config.get().retention().deletedBackups()));
            List<VmBackup> expired = all
                    ? history.stream()
                            .filter(backup -> !backup.row().deleted() && backup.status() != VmBackup.Status.RUNNING)
                            .toList()
                    : VmBackupPlanner.expired(policies.apply(vm), history, retention);
            if (expired.isEmpty()) {
                return;
            }
            change(vm.id(), draft -> {
                Set<String> inUse = backups.inUse();
                expired.stream()
                        .filter(backup -> !inUse.contains(backup.id()))
                        .limit(VmBackupPlanner.MAX_PER_BATCH)
                        .forEach(backup -> VmBackups.append(draft, backup, new VmBackupEvent.Deleted()));
            });
        }

        /** No node will purge the backups of a deleted VM, so their key is destroyed instead. */
        private void erase(Vm vm, List<VmBackup> history) {
            if (change(vm.id(), draft -> {
                backups.destroyKey(draft, vm.id());
                history.stream()
                        .limit(VmBackupPlanner.MAX_PER_BATCH)
                        .forEach(backup -> VmBackups.append(draft, backup, new VmBackupEvent.Purged()));
            })) {
                log.info("backup key of a deleted vm destroyed vm={}", vm.id());
            }
        }

        void startDue(List<BackupSubject> subjects) {
            Map<String, Vm> ready = new HashMap<>();
            for (BackupSubject subject : subjects) {
                Instant dueAt = subject.dueAt();
                if (dueAt != null && !dueAt.isAfter(now)) {
                    vms.find(subject.id())
                            .filter(vm -> backups.obstacle(vm).isEmpty())
                            .ifPresent(vm -> {
                                ready.put(vm.id(), vm);
                                candidates.add(new BackupPlanner.Candidate(vm.id(), nodeId(vm), dueAt, false));
                            });
                }
            }
            BackupPlanner.toStart(candidates, config.get().backup().volumesAtOncePerNode(), now)
                    .forEach(vmId -> start(Objects.requireNonNull(ready.get(vmId))));
        }

        private void start(Vm vm) {
            if (change(
                    vm.id(),
                    draft -> backups.start(draft, draft.newId(VmBackup.ID_PREFIX), vm, VmBackup.Trigger.SCHEDULE))) {
                log.info("scheduled vm backup started vm={} node={}", vm.id(), nodeId(vm));
            }
        }

        private static String nodeId(Vm vm) {
            return Objects.requireNonNull(vm.place()).nodeId();
        }

        private boolean change(String id, Consumer<Draft> attempt) {
            return count(id, context.system().asSystem("storage", attempt));
        }

        private boolean count(String id, SystemMutations.Outcome outcome) {
            switch (outcome) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed++;
                    return true;
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
            return false;
        }
    }
}
