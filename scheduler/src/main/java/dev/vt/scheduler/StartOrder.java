package dev.vt.scheduler;

import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.RestartPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds back the first instance of a group's spec until the groups that it depends on are up. Later instances do not wait, so a dependency
 * that is down never delays a replacement or scaling.
 */
final class StartOrder {
    private StartOrder() {}

    static void hold(List<GroupPass> groups) {
        List<GroupPass> dependents = groups.stream().filter(StartOrder::mayWait).toList();
        if (dependents.isEmpty()) {
            return;
        }
        Map<GroupKey, GroupPass> byKey = new HashMap<>();
        groups.forEach(group -> byKey.put(group.group.key(), group));
        for (GroupPass dependent : dependents) {
            for (String name : dependent.group.dependsOn()) {
                GroupPass dependency =
                        byKey.get(new GroupKey(dependent.group.key().envId(), name));
                if (dependency != null && !isUp(dependency)) {
                    dependent.held = GroupPass.Missing.progress(
                            Reasons.WAITING_FOR_DEPENDENCY,
                            "starts when " + name + (runsOnce(dependency) ? " has completed" : " is ready"));
                    break;
                }
            }
        }
    }

    private static boolean mayWait(GroupPass group) {
        return !group.group.dependsOn().isEmpty()
                && group.wanted > 0
                && group.group.failures().isEmpty()
                && group.instances.stream().noneMatch(group::matches);
    }

    private static boolean isUp(GroupPass group) {
        return group.wanted == 0 || group.instances.stream().anyMatch(instance -> isUp(group, instance));
    }

    private static boolean isUp(GroupPass group, InstanceView instance) {
        return instance.desired() == DesiredState.RUNNING
                && group.matches(instance)
                && group.countsAsReady(instance)
                && (group.completed(instance) || !runsOnce(group));
    }

    private static boolean runsOnce(GroupPass group) {
        return group.spec != null && group.spec.restart() == RestartPolicy.NEVER;
    }
}
