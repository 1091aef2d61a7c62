package dev.vt.control.storage.vmbackup;

import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.compute.vm.DrillVms;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupAdapter;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.Drill;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.StoredDrills;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Connects VMs to the backup policy. The interval and the count are the VM's own backup schedule. A drill is a restore
 * to a temporary VM. Thread-safe.
 */
public final class VmBackupAdapter implements BackupAdapter {
    private final StateReader state;
    private final Vms vms;
    private final VmBackups backups;
    private final Supplier<ClusterConfig> config;
    private final StoredPolicies policies;
    private final StoredDrills drills;
    private final DrillVms drillVms;

    public VmBackupAdapter(StateReader state, Vms vms, VmBackups backups, Supplier<ClusterConfig> config) {
        this.state = state;
        this.vms = vms;
        this.backups = backups;
        this.config = config;
        this.policies = new StoredPolicies(state);
        this.drills = new StoredDrills(state);
        this.drillVms = new DrillVms(state, vms);
    }

    @Override
    public BackupKind kind() {
        return BackupKind.VM;
    }

    @Override
    public List<BackupSubject> all() {
        return subjects(state.read(VmBackupQueries::byVm));
    }

    List<BackupSubject> subjects(Map<String, List<VmBackup>> histories) {
        Function<String, PolicySettings> stored = policies.all();
        Function<String, List<Drill>> drilled = drills.all();
        Set<String> drilling = drills.running().stream().map(Drill::workId).collect(Collectors.toSet());
        BackupPolicy defaults = defaults();
        Function<String, MissingBackups.Content> missing = new MissingBackups(state).lookup();
        return state.read(Vms::existing).stream()
                .filter(vm -> vm.operation() == null
                        || !drilling.contains(vm.operation().id()))
                .map(vm -> subject(
                        vm,
                        defaults,
                        stored.apply(vm.id()),
                        histories.getOrDefault(vm.id(), List.of()),
                        drilled.apply(vm.id())))
                .map(subject -> subject.without(missing))
                .toList();
    }

    @Override
    public BackupSubject require(Call call) {
        Vm vm = vms.find(call.pathParameter("vm_id"))
                .filter(found -> !found.definition().isTemplate())
                .orElseThrow(Refusals::notFound);
        if (vm.row().deleted()) {
            throw Refusals.deleted();
        }
        List<VmBackup> history = state.read(handle -> VmBackupQueries.of(handle, vm.id()));
        return subject(vm, defaults(), policies.of(vm.id()), history, drills.of(vm.id()))
                .without(new MissingBackups(state).lookup());
    }

    private BackupSubject subject(
            Vm vm, BackupPolicy defaults, PolicySettings stored, List<VmBackup> history, List<Drill> ownDrills) {
        PolicySettings settings = settings(vm, stored);
        BackupPolicy policy = defaults.with(settings);
        boolean idle = !vm.diskExists();
        Instant dueAt = null;
        if (policy.hasSchedule() && !idle) {
            BackupSource source = backups.source(vm);
            Instant restoredAt =
                    vm.restoredFrom() == null ? null : vm.restoredFrom().restoredAt();
            idle = history.stream()
                    .anyMatch(backup -> backup.isUsable()
                            && source.hasDisksOf(backup)
                            && !vm.mayHaveChangedSince(backup.dataTime()));
            dueAt = idle
                    ? null
                    : VmBackupPlanner.dueAt(vm.id(), policy, source, restoredAt, history)
                            .orElse(null);
        }
        List<Attempt> attempts = history.stream()
                .filter(backup -> !backup.row().deleted())
                .map(VmBackup::attempt)
                .toList();
        return new BackupSubject(
                BackupKind.VM,
                vm.id(),
                vm.name(),
                Owner.NONE,
                vm.row().createdAt(),
                settings,
                policy,
                attempts,
                ownDrills,
                idle,
                dueAt);
    }

    private static PolicySettings settings(Vm vm, PolicySettings stored) {
        BackupSchedule schedule = vm.backupSchedule();
        return schedule == null
                ? stored
                : stored.withEvery(schedule.everySeconds()).withKeepLast(schedule.keepLast());
    }

    private BackupPolicy defaults() {
        return BackupPolicy.defaults(config.get().backup());
    }

    /** Reads the settings of all VMs once, and returns a function from a VM, which may be deleted, to its policy. */
    Function<Vm, BackupPolicy> policies() {
        Function<String, PolicySettings> stored = policies.all();
        BackupPolicy defaults = defaults();
        return vm -> defaults.with(settings(vm, stored.apply(vm.id())));
    }

    @Override
    public void configure(Draft draft, Call call, BackupSubject subject, PolicySettings wanted) {
        Vm vm = vms.find(subject.id()).orElseThrow();
        Integer every = wanted.everySeconds();
        boolean scheduled = every == null ? vm.haFencing() != null : every > 0;
        new Checks()
                .that(
                        scheduled
                                || wanted.keepLast() == null
                                || wanted.keepLast().equals(subject.settings().keepLast()),
                        "/keep_last",
                        "requires a backup interval")
                .done();
        vms.rescheduleBackups(draft, vm, every, wanted.keepLast());
        policies.set(draft, vm.id(), Owner.NONE, wanted.withEvery(null).withKeepLast(null));
    }

    @Override
    public String startDrill(Draft draft, BackupSubject subject, String backupId) {
        VmBackup backup = backups.find(backupId)
                .filter(found -> found.vmId().equals(subject.id()))
                .orElseThrow(Refusals::notFound);
        backups.unusable(backup).ifPresent(draft::refuse);
        if (!backup.isUsable()) {
            return backupId;
        }
        draft.expect(VmBackup.key(backupId), backup.row().resourceVersion());
        String operationId = drillVms.start(draft, vms.find(subject.id()).orElseThrow(), backup.restorePoint());
        draft.id("operation", operationId);
        return drills.start(draft, subject, backupId, operationId);
    }

    List<Drill> runningDrills() {
        return drills.running().stream()
                .filter(drill -> VmBackups.isBackupId(drill.backupId()))
                .toList();
    }

    /** Records the result of a drill whose restore has ended, and deletes its VM. */
    void finishDrill(Draft draft, Drill drill) {
        drillVms.finish(draft, drill.workId()).ifPresent(result -> {
            if (result.reasonCode() == null) {
                drills.succeed(draft, drill.workId());
            } else {
                drills.fail(draft, drill.workId(), result.reasonCode(), result.detail());
            }
        });
    }
}
