package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.compute.workload.RunSettings;
import dev.vt.control.framework.resource.Change;
import dev.vt.kernel.Digests;
import dev.vt.manifest.ProcessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Describes what a deploy does to one process. Pure. */
final class ProcessChange {
    private final RunSettings target;
    private final ProcessSpec spec;
    private final int replicas;

    ProcessChange(RunSettings target, int replicas) {
        this.target = target;
        this.spec = target.process();
        this.replicas = replicas;
    }

    Change created() {
        return line(
                "create",
                schedule().orElse("starts " + replicas) + " (" + ProcessDiff.size(spec.resources()) + ")" + where());
    }

    /**
     * Returns the line of a selective deploy.
     *
     * @param otherReasons reasons to replace the instances even if their settings stay the same
     */
    Change selective(RunSettings current, List<String> otherReasons) {
        List<String> differences = differences(current.imageDigest(), current.process());
        if (current.runsLike(target) && otherReasons.isEmpty()) {
            boolean runs =
                    replicas > 0 && spec.schedule() == null && current.process().schedule() == null;
            if (differences.isEmpty()) {
                return line("same", runs ? "keeps running" : "");
            }
            String effect = runs ? "keeps running" : schedule().orElse("runs " + replicas);
            return line("update", String.join(", ", differences) + "; " + effect + where());
        }
        if (current.port() != null && target.port() != null && !Objects.equals(current.port(), target.port())) {
            differences.add("PORT " + current.port() + " -> " + target.port());
        }
        if (current.process().stopSignalFromImage() != spec.stopSignalFromImage()
                && current.process().stop().equals(spec.stop())) {
            differences.add("stop");
        }
        otherReasons.stream().filter(reason -> !differences.contains(reason)).forEach(differences::add);
        if (differences.isEmpty() && target.runsOncePerRelease()) {
            differences.add("runs once for each release");
        }
        return replaced(differences);
    }

    /** Returns the line of a deploy that is not selective. The plan hash of every deploy uses it, so do not reword it. */
    Change byRelease(DesiredProcess running, String effectiveHash) {
        if (running.release().id().equals(target.releaseId())
                && running.desired().effectiveHash().equals(effectiveHash)) {
            return line("same", "");
        }
        String image = running.release().images().of(spec.name()).imageDigest();
        List<String> differences = differences(image, running.spec());
        if (image.equals(target.imageDigest()) && outlivesRelease(running.spec())) {
            return differences.isEmpty() ? line("same", "") : line("update", String.join(", ", differences) + where());
        }
        return replaced(differences);
    }

    private boolean outlivesRelease(ProcessSpec from) {
        return from.outlivesRelease()
                && spec.outlivesRelease()
                && from.mounts().equals(spec.mounts())
                && Digests.ofJson(from.settings().groupDocument())
                        .equals(Digests.ofJson(spec.settings().groupDocument()));
    }

    private List<String> differences(String imageDigest, ProcessSpec from) {
        List<String> differences = new ArrayList<>();
        if (!imageDigest.equals(target.imageDigest())) {
            differences.add("image");
        }
        String settings = ProcessDiff.of(from, spec);
        if (!settings.isEmpty()) {
            differences.add(settings);
        }
        return differences;
    }

    private Change replaced(List<String> differences) {
        String what = differences.isEmpty() ? "release only" : String.join(", ", differences);
        String how = spec.strategy().equals("rolling")
                ? "rolling, surge " + spec.deploy().maxSurge()
                : "in place";
        return line("update", what + "; " + schedule().orElse("replaces " + replicas + " (" + how + ")") + where());
    }

    private Optional<String> schedule() {
        return Optional.ofNullable(spec.schedule())
                .map(schedule -> "runs at \"" + schedule.expression() + "\" " + schedule.zone());
    }

    private String where() {
        return spec.regions().namesRegions() && spec.schedule() == null
                ? "; " + spec.regions().describe(replicas)
                : "";
    }

    private Change line(String op, String summary) {
        return new Change(op, "process", null, spec.name(), summary, false);
    }
}
