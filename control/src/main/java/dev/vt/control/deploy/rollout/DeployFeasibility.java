package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.compute.placement.SnapshotReader;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.deploy.Feasibility;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;

/** Refuses a deploy that no node of the cluster could ever run. Thread-safe. */
public final class DeployFeasibility {
    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SchedulerSettings settings;

    public DeployFeasibility(StateReader state, SnapshotReader snapshots, SchedulerSettings settings) {
        this.state = state;
        this.snapshots = snapshots;
        this.settings = settings;
    }

    /**
     * Checks that some node could run each process.
     *
     * @param processes the processes that will have instances
     * @throws ProblemException {@code node_not_eligible}, with the cause
     */
    public void require(List<ProcessSpec> processes, ReleaseImages images) {
        List<NodeView> nodes = state.read(
                handle -> snapshots.nodes(handle, LogHead.read(handle).logTime()));
        Policies policies = state.read(Policies::read);
        for (ProcessSpec process : processes) {
            Policy policy = policies.named(process.placement().policy());
            if (!policy.exists()) {
                throw new ProblemException(Problem.of(
                                ErrorCode.NODE_NOT_ELIGIBLE,
                                "process " + process.name() + " names placement policy " + policy.name()
                                        + ", which does not exist")
                        .withHint("change processes." + process.name()
                                + ".placement.policy in vt.toml, or ask an operator to create the policy")
                        .withDetails(Map.of("process_type", process.name(), "reason_code", Reasons.POLICY_MISSING)));
            }
            Feasibility.check(
                            demand(process, images.of(process.name()).image().architectures()),
                            process.regions(),
                            nodes,
                            settings.get())
                    .ifPresent(obstacle -> {
                        throw new ProblemException(Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, obstacle.cause())
                                .withHint(obstacle.fix())
                                .withDetails(Map.of("process_type", process.name(), "reason_code", obstacle.reason())));
                    });
        }
    }

    private static Feasibility.Demand demand(ProcessSpec process, List<String> architectures) {
        return new Feasibility.Demand(
                process.name(),
                architectures,
                process.placement().require().stream().map(LabelTerm::parse).toList(),
                new Resources(
                        process.resources().cpuMillis(),
                        process.resources().memoryBytes(),
                        process.resources().diskBytes()));
    }
}
