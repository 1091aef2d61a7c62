package dev.vt.cli.apply;

import dev.vt.cli.core.Globals;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.DeployWait;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.RouteUrls;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Runs {@code vt plan FILE} and {@code vt apply FILE}. */
public final class ProjectApply {
    /** A rollout, or other work that a step waits for, did not succeed, so the remaining steps do not run. */
    private static final class RolloutException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Waiter.Result result;

        RolloutException(String subject, Waiter.Result result) {
            super(subject, null, false, false);
            this.result = result;
        }
    }

    private record Started(String id, String releaseTaskId) {}

    private final Session session;
    private final WaitOptions wait;
    private final ProjectState state;
    private final ProjectPlan plan;

    private ProjectApply(Session session, ProjectSource source, boolean prune, WaitOptions wait) throws IOException {
        this.session = session;
        this.wait = wait;
        Globals globals = session.globals();
        String project = source.file().project().name();
        String flag = session.target().flag("project");
        if (globals.app != null || globals.env != null || (flag != null && !flag.equals(project))) {
            throw ProjectSource.invalid(
                    "the project file selects the project " + project + " with all its apps",
                    "remove --project, --app and --env");
        }
        this.state = new ProjectState(session, source, prune);
        this.plan = new ProjectPlan(prune);
        List.of(
                        new StructurePlanner(),
                        new DatabasePlanner(wait),
                        new SecretPlanner(),
                        new NetworkPlanner(),
                        new DeployPlanner(this::follow, new VolumeFiller(state, wait)),
                        new ScalePlanner(),
                        new RoutePlanner())
                .forEach(planner -> planner.plan(state, plan));
        plan.cost.estimate(session);
    }

    /** Prints the plan, and returns whether the project differs from the file. */
    public static boolean plan(Session session, String file, boolean prune) throws IOException {
        try (ProjectSource source = new ProjectSource(session, file)) {
            ProjectApply run = new ProjectApply(session, source, prune, new WaitOptions());
            if (session.globals().isJson()) {
                session.print("vt.project_plan/v1", "plan", run.plan.json(run.state.projectName()));
            } else {
                run.plan.print(run.label(), session.out());
                run.plan
                        .refusal()
                        .ifPresent(error -> session.out()
                                .println(Text.safe("warning: this plan cannot be applied: "
                                        + error.message().replace("; nothing was changed", "") + "; " + error.fix())));
            }
            return !run.plan.steps().isEmpty();
        }
    }

    /** @return the exit code */
    public static int apply(Session session, String file, boolean prune, WaitOptions wait)
            throws IOException, InterruptedException {
        try (ProjectSource source = new ProjectSource(session, file)) {
            return new ProjectApply(session, source, prune, wait).apply();
        }
    }

    private int apply() throws IOException, InterruptedException {
        if (!session.globals().isJson()) {
            plan.print(label(), session.err());
        }
        plan.refusal().ifPresent(error -> {
            throw new CliException(error);
        });
        if (plan.needsConfirmation()) {
            Confirm.byTyping(session, state.projectName(), "apply this plan to " + label());
        }
        List<Step> done = new ArrayList<>();
        try {
            for (Step step : plan.steps()) {
                run(step, done);
            }
            if (wait.isRequested()) {
                state.declared.stream().filter(this::hasProcesses).forEach(this::awaitConvergence);
            }
        } catch (RolloutException e) {
            return report(done, e.result, e.getMessage() + " has not succeeded; ");
        }
        return report(done, new Waiter.Result(Outcome.SUCCEEDED, List.of()), "");
    }

    private void run(Step step, List<Step> done) throws IOException, InterruptedException {
        Step.Change change = step.change();
        String progress = "[" + (done.size() + 1) + "/" + plan.steps().size() + "] ";
        session.note(progress + change.line());
        try {
            // A deploy has been made even if its rollout fails.
            done.add(step);
            step.action().run();
        } catch (CliException e) {
            throw new CliException(e.error()
                    .during("applying " + progress + change.kind() + " " + change.name()
                            + "; the earlier changes remain, and the same command continues from here"));
        }
    }

    /** Until its release command has succeeded, a deploy has changed nothing that later steps could refer to. */
    private void follow(DeclaredEnv env, Doc response) {
        Started deploy = response.get("resource").as(Started.class);
        boolean gated = !deploy.releaseTaskId().isEmpty() && !wait.noWait;
        if (!deploy.id().isEmpty() && (wait.isRequested() || gated)) {
            session.target().select(state.id(env.reference()));
            require(env, DeployWait.follow(session, wait, deploy.id(), response.number("receipt.event_id")));
        }
    }

    /** A change of scale or secrets starts instances, whether or not the file manages the manifest. */
    private boolean hasProcesses(DeclaredEnv env) {
        return !state.reader.scales(state.id(env.reference())).isEmpty();
    }

    /** Also covers an environment without changes, whose last deploy may have failed. */
    private void awaitConvergence(DeclaredEnv env) {
        session.target().select(state.id(env.reference()));
        require(env, EnvWait.follow(session, wait, session.api().lastEventId()));
    }

    private static void require(DeclaredEnv env, Waiter.Result result) {
        require("the rollout of " + env.reference(), result);
    }

    /** Ends the apply unless the result is a success. */
    static void require(String subject, Waiter.Result result) {
        if (result.outcome() != Outcome.SUCCEEDED) {
            throw new RolloutException(subject, result);
        }
    }

    private int report(List<Step> done, Waiter.Result result, String problem) {
        boolean succeeded = result.outcome() == Outcome.SUCCEEDED;
        List<Receipt.Url> urls = succeeded ? urls() : List.of();
        if (session.globals().isJson()) {
            Map<String, Object> json = new TreeMap<>(plan.json(state.projectName()));
            json.put("applied", done.size());
            json.put(
                    "result",
                    succeeded && !wait.isRequested()
                            ? "accepted"
                            : result.outcome().name().toLowerCase(Locale.ROOT));
            json.put("reasons", result.reasons());
            json.put("urls", urls.stream().map(Receipt.Url::url).toList());
            session.print("vt.project_apply/v1", "apply", json);
            return result.outcome().exitCode();
        }
        String made = plan.steps().isEmpty()
                ? label() + " already matches the file"
                : "applied " + (succeeded ? "" : done.size() + " of ")
                        + ProjectPlan.count(plan.steps().size()) + " to " + label();
        session.out()
                .println(result.outcome().name().replace("SUCCEEDED", "OK").replace('_', ' ') + "  " + problem + made);
        result.reasons().forEach(reason -> session.out().println("  reason  " + Text.safe(reason)));
        urls.forEach(url -> session.out().println("  url     " + Text.safe(url.text())));
        if (!succeeded) {
            String next =
                    problem.startsWith("the rollout") ? session.hint("vt status") : "repeat the command to continue";
            session.out().println("  next    " + next);
        } else if (!wait.isRequested()
                && done.stream().anyMatch(step -> step.change().kind().equals("deploy"))) {
            session.out().println("  The rollouts continue. To follow them, repeat the command with --wait.");
        }
        return result.outcome().exitCode();
    }

    private List<Receipt.Url> urls() {
        return state.declared.stream()
                .flatMap(env -> RouteUrls.read(session, state.envPath(env)).stream())
                .toList();
    }

    private String label() {
        return session.target().org().as(ProjectReader.Named.class).name() + "/" + state.projectName();
    }
}
