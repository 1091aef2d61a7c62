package dev.vt.control.apps.scale;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.NearestName;
import dev.vt.kernel.Problem;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.ProcessSpec.Scaling;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides the events or the refusal for a scale or restart command. Pure. */
final class ScaleDecider {
    /**
     * @param limits the scaling limits of the deployed process types
     * @param stored the scales that have been set
     * @param restartId the id to use for a restart
     * @param single the process types with volumes, which have at most one instance
     * @param scheduled the process types that run as scheduled tasks
     */
    record Facts(
            SortedMap<String, Scaling> limits,
            Map<String, Integer> stored,
            String restartId,
            Set<String> single,
            Set<String> scheduled) {
        Facts {
            single = Set.copyOf(single);
            scheduled = Set.copyOf(scheduled);
        }
    }

    private ScaleDecider() {}

    static Decision<ScaleEvent> decide(ScaleCommand command, Facts facts) {
        return switch (command) {
            case ScaleCommand.Scale(SortedMap<String, Integer> desired) -> scale(desired, facts);
            case ScaleCommand.Restart(List<String> wanted) -> restart(wanted, facts);
        };
    }

    private static Decision<ScaleEvent> scale(SortedMap<String, Integer> desired, Facts facts) {
        SortedMap<String, Integer> changed = new TreeMap<>();
        for (Map.Entry<String, Integer> entry : desired.entrySet()) {
            String process = entry.getKey();
            int replicas = entry.getValue();
            Scaling limits = facts.limits().get(process);
            if (limits == null) {
                return Decision.refuse(unknown(process, facts));
            }
            if (facts.scheduled().contains(process)) {
                return Decision.refuse(Problem.of(
                                ErrorCode.INVALID_STATE,
                                process
                                        + " runs on a schedule and has no instances to scale; to stop it, remove it from vt.toml and deploy")
                        .withHint("to run it now: vt run --process " + process));
            }
            if (replicas > 1 && facts.single().contains(process)) {
                return Decision.refuse(
                        ErrorCode.VOLUME_REPLICA_LIMIT, process + " has a volume, so it can have at most one instance");
            }
            if (!limits.allows(replicas)) {
                return Decision.refuse(outOfRange(process, replicas, limits));
            }
            if (!Integer.valueOf(replicas).equals(facts.stored().get(process))) {
                changed.put(process, replicas);
            }
        }
        return changed.isEmpty() ? Decision.unchanged() : Decision.accept(ScaleEvent.ScaleSet.of(changed, "api"));
    }

    private static Decision<ScaleEvent> restart(List<String> wanted, Facts facts) {
        for (String process : wanted) {
            if (!facts.limits().containsKey(process)) {
                return Decision.refuse(unknown(process, facts));
            }
        }
        if (facts.limits().isEmpty()) {
            return Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "nothing is deployed in the environment")
                    .withHint("vt deploy"));
        }
        List<String> processes = wanted.isEmpty()
                ? restartedByDefault(facts.limits().keySet())
                : wanted.stream().distinct().sorted().toList();
        return Decision.accept(new ScaleEvent.RestartRequested(processes, facts.restartId()));
    }

    /** A restart of the server of shared volumes would stop all of its clients at the same time. */
    static List<String> restartedByDefault(Collection<String> processes) {
        return processes.stream()
                .filter(name -> processes.size() == 1 || !name.equals(SharedVolumes.SERVER))
                .toList();
    }

    private static Problem unknown(String process, Facts facts) {
        String near = NearestName.of(process, facts.limits().keySet())
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
        return Problem.of(ErrorCode.UNKNOWN_PROCESS_TYPE, "the environment runs no process type " + process + near)
                .withDetails(Map.of("process_types", List.copyOf(facts.limits().keySet())));
    }

    private static Problem outOfRange(String process, int replicas, Scaling limits) {
        return Problem.of(
                        ErrorCode.SCALE_OUT_OF_RANGE,
                        process + " may have 0 or " + limits.min() + " to " + limits.max() + " instances")
                .withHint("change processes." + process + ".scaling in vt.toml and deploy")
                .withDetails(Map.of(
                        "process_type", process, "requested", replicas, "min", limits.min(), "max", limits.max()));
    }
}
