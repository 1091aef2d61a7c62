package dev.vt.agent.instance;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles an instance's record with the actual state of its VM when the actor starts. The VM is adopted, removed or
 * booted again.
 */
final class InstanceRecovery {
    private static final Logger log = LoggerFactory.getLogger(InstanceRecovery.class);

    private final String id;
    private final NodeServices node;
    private final InstanceState state;
    private final BootLifecycle boots;

    InstanceRecovery(NodeServices node, InstanceState state, BootLifecycle boots) {
        this.id = state.record().id();
        this.node = node;
        this.state = state;
        this.boots = boots;
    }

    void run() {
        boots.reset();
        state.reportAgain();
        InstanceRecord known = state.record();
        if (known.phase() != Phase.STOPPED) {
            boots.resources().acquire(known.workload());
        }
        VmState vm = driver().state(id);
        if (known.phase().hasVm()) {
            resumeBoot(known, vm);
        } else if (known.phase() == Phase.SLEEPING && vm.phase() != VmState.Phase.ABSENT) {
            // The previous agent process exited during a suspend or a wake. The guest has not run since it was saved.
            boots.removeSuspended();
        } else if (vm.phase() == VmState.Phase.RUNNING && known.boot() == null && known.wantsToRun()) {
            // The state file was lost but the plan contains the instance. Workloads are immutable, so the running VM is
            // the desired one.
            BootRecord running = BootRecord.create(
                    vm.bootId(), 1, node.hostBootId(), node.timeline().instant().toEpochMilli());
            state.save(known.withBoot(running).withPhase(Phase.BOOTING));
            boots.adopt(running);
        } else if (vm.phase() != VmState.Phase.ABSENT) {
            log.warn("removing vm that has no boot record instance={} phase={}", id, known.phase());
            boots.cleanUp();
        } else {
            // The previous agent process may have been killed before the volumes processed the release.
            node.host().volumes().release(id);
        }
    }

    private void resumeBoot(InstanceRecord known, VmState vm) {
        BootRecord boot = known.requireBoot();
        boolean same = vm.phase() != VmState.Phase.ABSENT && vm.bootId().equals(boot.bootId());
        if (known.phase() == Phase.MOVING) {
            if (same) {
                boots.adopt(boot);
            }
        } else if (same && vm.phase() == VmState.Phase.PAUSED && known.phase() != Phase.BOOTING) {
            if (known.phase() != Phase.PAUSED) {
                // The previous agent process crashed while it had the VM paused to copy a volume.
                driver().resume(id);
            }
            boots.adopt(boot);
        } else if (same && vm.phase() == VmState.Phase.RUNNING) {
            if (known.phase() == Phase.PAUSED) {
                state.save(known.withPhase(Phase.READY));
            }
            boots.adopt(boot);
        } else {
            log.info("vm of instance no longer exists instance={} boot={} phase={}", id, boot.bootId(), known.phase());
            boolean rebooted = !boot.hostBootId().equals(node.hostBootId());
            if (rebooted && !known.phase().isEnding()) {
                boots.cleanUp();
                state.save(known.withPhase(Phase.ALLOCATED));
            } else {
                boots.end();
            }
        }
    }

    private VmDriver driver() {
        return node.host().driver(id, state.record().desired().workload());
    }
}
