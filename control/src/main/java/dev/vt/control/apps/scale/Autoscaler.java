package dev.vt.control.apps.scale;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.scale.AutoscalePlanner.Step;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import dev.vt.manifest.ProcessSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the autoscaled processes and applies the steps of {@link AutoscalePlanner}. Runs on its reconciler thread
 * only. Measurements are kept in memory, so a new leader waits a whole period before it removes instances.
 */
final class Autoscaler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Autoscaler.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    /** After a longer pause, such as another server's term as leader, the load in between is unknown. */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    private final ServerContext context;
    private final DesiredReleases desired;
    private final Scales scales;
    private final ProcessLoad.Source loads;
    /** By environment id. Manifests are read again only after a deploy. */
    private final Map<String, Deployed> deployed = new HashMap<>();

    private volatile boolean idle;

    private record Deployed(long revision, List<Watched> autoscaled) {}

    private static final class Watched {
        final ProcessSpec spec;
        final List<Demand> history = new ArrayList<>();
        int count;

        Watched(ProcessSpec spec) {
            this.spec = spec;
        }

        /** A count that a user has set starts a new history, so that it lasts for at least one period. */
        void add(int current, Demand demand) {
            if (current != count
                    || (!history.isEmpty()
                            && history.getLast().at().plus(MAX_GAP).isBefore(demand.at()))) {
                history.clear();
            }
            count = current;
            history.add(demand);
            Instant oldest = demand.at()
                    .minus(AutoscalePlanner.downAfter(spec.scaling()))
                    .minus(MAX_GAP);
            history.removeIf(each -> each.at().isBefore(oldest));
        }
    }

    Autoscaler(ServerContext context, DesiredReleases desired, Scales scales, ProcessLoad.Source loads) {
        this.context = context;
        this.desired = desired;
        this.scales = scales;
        this.loads = loads;
    }

    @Override
    public String name() {
        return "autoscaler";
    }

    @Override
    public Duration period() {
        return idle ? IDLE_PERIOD : PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(DesiredRelease.EVENT);
    }

    @Override
    public ReconcileReport reconcile() {
        followDeploys();
        List<String> problems = new ArrayList<>();
        int examined = 0;
        int changed = 0;
        for (Map.Entry<String, Deployed> entry : deployed.entrySet()) {
            for (Watched process : entry.getValue().autoscaled()) {
                examined++;
                changed += scale(entry.getKey(), process, problems) ? 1 : 0;
            }
        }
        idle = examined == 0;
        return new ReconcileReport(examined, changed, problems);
    }

    private void followDeploys() {
        Map<String, Long> revisions = desired.revisions();
        deployed.entrySet()
                .removeIf(entry -> !Objects.equals(
                        revisions.get(entry.getKey()), entry.getValue().revision()));
        revisions.forEach(
                (envId, revision) -> deployed.computeIfAbsent(envId, _ -> new Deployed(revision, autoscaled(envId))));
    }

    private List<Watched> autoscaled(String envId) {
        return env(envId).stream()
                .flatMap(env -> desired.processes(env).values().stream())
                .map(DesiredProcess::spec)
                .filter(spec -> spec.scaling().autoscales())
                .map(Watched::new)
                .toList();
    }

    private boolean scale(String envId, Watched process, List<String> problems) {
        ProcessSpec spec = process.spec;
        int current = count(envId, spec);
        process.add(
                current,
                Demand.of(
                        spec.scaling(),
                        spec.resources().cpuMillis(),
                        loads.of(envId, spec),
                        context.clock().instant()));
        Step step =
                AutoscalePlanner.plan(spec.scaling(), current, process.history).orElse(null);
        if (step == null) {
            return false;
        }
        switch (context.system()
                .asSystem(name(), draft -> env(envId).ifPresent(env -> append(draft, env, spec, current, step)))) {
            case SystemMutations.Outcome.Applied _ -> {
                log.info(
                        "process autoscaled env={} process={} from={} to={}",
                        envId,
                        spec.name(),
                        current,
                        step.desired());
                process.count = step.desired();
                return true;
            }
            case SystemMutations.Outcome.Unchanged _ -> {}
            case SystemMutations.Outcome.Refused(Problem problem) ->
                problems.add(envId + ": " + problem.code().code());
        }
        return false;
    }

    /** Appends nothing if a user has scaled or deployed the process since it was measured. */
    private void append(Draft draft, Env env, ProcessSpec spec, int current, Step step) {
        boolean sameLimits = desired.process(env, spec.name())
                .filter(now -> now.spec().scaling().equals(spec.scaling()))
                .isPresent();
        if (sameLimits && count(env.id(), spec) == current) {
            draft.expect(env.key(), env.row().resourceVersion());
            draft.append(ScaleEvent.CODEC.encode(
                    env.key(),
                    env.owner(),
                    new ScaleEvent.Autoscaled(spec.name(), current, step.desired(), step.reason())));
        }
    }

    private int count(String envId, ProcessSpec spec) {
        return scales.of(envId).getOrDefault(spec.name(), spec.scaling().min());
    }

    private Optional<Env> env(String envId) {
        return context.state().read(handle -> Envs.withIds(handle, List.of(envId))).stream()
                .filter(env -> !env.row().deleted())
                .findFirst();
    }
}
