package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.ProjectReader.Scale;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.billing.ReservationChange;
import dev.vt.manifest.ProcessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the number of instances of the processes that {@code scale} names. */
final class ScalePlanner implements ResourcePlanner {
    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        state.declared.stream().filter(env -> !env.settings().scale().isEmpty()).forEach(env -> plan(state, plan, env));
    }

    private static void plan(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        List<Scale> actual = state.actual(env).scales();
        List<Map<String, Object>> scales = new ArrayList<>();
        List<String> summary = new ArrayList<>();
        env.settings().scale().forEach((process, wanted) -> {
            Optional<Integer> count = afterDeploy(
                    env,
                    process,
                    actual.stream()
                            .filter(scale -> scale.processType().equals(process))
                            .findFirst());
            if (!count.equals(Optional.of(wanted))) {
                scales.add(Map.of("process_type", process, "desired", wanted));
                summary.add(process + " " + count.map(old -> old + " -> ").orElse("") + wanted);
                env.effective()
                        .flatMap(manifest -> manifest.process(process))
                        .ifPresentOrElse(
                                spec -> plan.cost.add(ReservationChange.ofInstances(spec, wanted - count.orElse(0))),
                                () -> plan.cost.exclude("the scale of " + env.reference()));
            }
        });
        if (!scales.isEmpty()) {
            plan.add(
                    Phase.PROCESSES,
                    state.existing(env),
                    new Step(
                            Change.update("scale", env.reference(), String.join(", ", summary)),
                            () -> state.send("PATCH", state.envPath(env) + "/scale", Map.of("scales", scales))));
        }
    }

    /** A deploy can change the count: it starts the manifest's minimum, and applies its bounds to a stored count. */
    private static Optional<Integer> afterDeploy(DeclaredEnv env, String process, Optional<Scale> actual) {
        return env.effective()
                .flatMap(manifest -> manifest.process(process))
                .map(ProcessSpec::scaling)
                .map(bounds -> bounds.clamp(actual.map(Scale::desired).orElse(bounds.min())))
                .or(() -> actual.map(Scale::wanted));
    }
}
