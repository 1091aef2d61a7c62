package dev.vt.control.compute;

import dev.vt.api.node.NodePlan;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.cluster.config.section.KernelSection;
import dev.vt.control.compute.instance.NodePlans;
import dev.vt.control.compute.log.LogForwarding;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.transport.machineapi.Sources;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Supplies the instances and the log and kernel settings of a node plan. */
record NodeAssignments(NodePlans plans, Envs envs, LogForwarding forwarding, StateReader state)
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
                .filter(name -> !name.equals(KernelSection.OWN));
    }

    @Override
    public long sleepPoolBytes(String nodeId) {
        return plans.sleepPoolBytes(nodeId);
    }
}
