package dev.vt.cli.apply;

import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.error.CliError;
import dev.vt.cli.output.Text;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that bring a project to what its file declares. */
final class ProjectPlan {
    /** Steps run in the order of their phases, and within a phase in the order in which they were added. */
    enum Phase {
        /** Projects, apps and environments. */
        STRUCTURE,
        /** Before the secrets, which may be copies of a database's URL. */
        DATABASES,
        /** What instances need when they start, such as secrets and network policies. */
        PREREQUISITES,
        IMAGES,
        DEPLOYS,
        /** What refers to deployed processes, such as routes. */
        PROCESSES,
        /** Deletions come last, so that a failure before them loses nothing. */
        CLEANUP,
        /** Apps and environments, whose deletion also removes the policies that refer to them. */
        CASCADES
    }

    final PlanCost cost = new PlanCost();

    private final boolean prune;
    private final Map<Phase, List<Step>> steps = new EnumMap<>(Phase.class);
    private final List<Change> undeclared = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<CliError> refusals = new ArrayList<>();
    private boolean changesProtectedEnv;

    ProjectPlan(boolean prune) {
        this.prune = prune;
    }

    /** @param env the existing environment that the step changes, if any */
    void add(Phase phase, Optional<ProjectReader.Env> env, Step step) {
        steps.computeIfAbsent(phase, first -> new ArrayList<>()).add(step);
        changesProtectedEnv |= env.filter(ProjectReader.Env::guarded).isPresent();
        if (step.isDestructive() && !prune) {
            refuse(CliError.usage(
                    "confirmation_required",
                    "the " + step.change().kind() + " of " + step.change().name()
                            + " deletes something; nothing was changed",
                    "review the plan, then add --prune"));
        }
    }

    /** Adds the deletion of a resource that the file does not declare. Without {@code --prune}, it is only reported. */
    void addUndeclared(Phase phase, Step deletion) {
        if (prune) {
            add(phase, Optional.empty(), deletion);
        } else {
            undeclared.add(deletion.change());
        }
    }

    /** For a change that interrupts a database. */
    void requireConfirmation() {
        changesProtectedEnv = true;
    }

    boolean prunes() {
        return prune;
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** Records why the plan can be shown but not applied. */
    void refuse(CliError error) {
        refusals.add(error);
    }

    Optional<CliError> refusal() {
        return refusals.stream().findFirst();
    }

    List<Step> steps() {
        return steps.values().stream().flatMap(List::stream).toList();
    }

    boolean needsConfirmation() {
        return changesProtectedEnv || steps().stream().anyMatch(Step::isDestructive);
    }

    Map<String, Object> json(String project) {
        Map<String, Object> json = new TreeMap<>(Map.of(
                "project", project,
                "changes", steps().stream().map(Step::json).toList(),
                "undeclared", undeclared.stream().map(Change::json).toList(),
                "refusals", refusals.stream().map(CliError::message).toList(),
                "warnings", warnings));
        cost.json().ifPresent(value -> json.put("monthly_cost", value));
        return json;
    }

    void print(String label, PrintStream out) {
        out.println("Plan for " + label);
        for (Step step : steps()) {
            out.println("  " + step.change().line());
            step.details().forEach(detail -> out.println("      " + detail.line()));
        }
        long destructive = steps().stream().filter(Step::isDestructive).count();
        out.println(
                steps().isEmpty()
                        ? "No changes."
                        : count(steps().size()) + (destructive == 0 ? "." : ", " + destructive + " destructive."));
        cost.line().ifPresent(out::println);
        if (!undeclared.isEmpty()) {
            out.println("Not in the file; --prune deletes:");
            undeclared.forEach(change -> out.println(Text.safe("  " + change.kind() + " " + change.name())));
        }
        warnings.forEach(warning -> out.println("warning: " + Text.safe(warning)));
    }

    static String count(int changes) {
        return changes + (changes == 1 ? " change" : " changes");
    }
}
