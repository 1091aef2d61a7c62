package dev.vt.scheduler;

import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;

/**
 * An instance that should currently run, as its group's pass has classified it.
 *
 * @param ready whether it counts as ready
 * @param evicted whether it matches the spec but its node is draining
 */
record Member(InstanceView instance, boolean matching, boolean ready, boolean evicted) {

    String id() {
        return instance.id();
    }

    /** Whether its node is inactive or unhealthy. Such instances are preferred when a surplus is removed. */
    boolean onTroubledNode(Pass pass) {
        return pass.node(instance).map(Member::troubled).orElse(true);
    }

    private static boolean troubled(NodeView node) {
        return node.state() != NodeState.ACTIVE || node.health() != NodeHealth.ONLINE;
    }
}
