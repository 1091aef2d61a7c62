package dev.vt.agent.instance;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an actor does first: it brings its record and what is there of a VM together, by the table of RT10. */
final class Recovery {
    private static final Logger log = LoggerFactory.getLogger(Recovery.class);

    private final String id;
    private final NodeServices node;
    private final InstanceState state;
    private final Boots boots;

    Recovery(NodeServices node, InstanceState state, Boots boots) {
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
            boots.holdings().take(known.workload());
        }
        VmState vm = driver().state(id);
        if (known.phase().hasVm()) {
            resumeBoot(known, vm);
        } else if (vm.phase() == VmState.Phase.RUNNING && known.boot() == null && known.wantsToRun()) {
            // The plan names it and its file is lost: what runs is what is wanted, for workloads never change (K2).
            Boot running = Boot.begun(
                    vm.bootId(), 1, node.hostBootId(), node.timeline().instant().toEpochMilli());
            state.save(known.withBoot(running).withPhase(Phase.BOOTING));
            boots.adopt(running);
        } else if (vm.phase() != VmState.Phase.ABSENT) {
            log.warn("vm without a boot is removed instance={} phase={}", id, known.phase());
            boots.cleanUp();
        } else {
            // Volumes are told, and an agent that was killed then may not have let them hear it.
            node.volumes().release(id);
        }
    }

    private void resumeBoot(InstanceRecord known, VmState vm) {
        Boot boot = known.requireBoot();
        boolean same = vm.phase() != VmState.Phase.ABSENT && vm.bootId().equals(boot.bootId());
        if (known.phase() == Phase.MOVING) {
            if (same) {
                boots.adopt(boot);
            }
        } else if (same && vm.phase() == VmState.Phase.PAUSED && known.phase() != Phase.BOOTING) {
            if (known.phase() != Phase.PAUSED) {
                // An agent that died while it copied a volume left it so.
                driver().resume(id);
            }
            boots.adopt(boot);
        } else if (same && vm.phase() == VmState.Phase.RUNNING) {
            if (known.phase() == Phase.PAUSED) {
                state.save(known.withPhase(Phase.READY));
            }
            boots.adopt(boot);
        } else {
            log.info("vm of instance is gone instance={} boot={} phase={}", id, boot.bootId(), known.phase());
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
        return node.driver(id, state.record().desired().workload());
    }
}
