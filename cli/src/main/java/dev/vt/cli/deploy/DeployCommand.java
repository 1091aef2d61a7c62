package dev.vt.cli.deploy;

import dev.vt.cli.billing.MonthlyCost;
import dev.vt.cli.compose.SecretChanges;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.json.Doc;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.release.ReleaseSource;
import dev.vt.cli.release.VariableChanges;
import dev.vt.cli.rollout.DeployWait;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.manifest.Manifest;
import java.io.IOException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code vt deploy}: validates the manifest, checks the secrets gate, creates a release, shows and confirms the plan,
 * and starts the deploy.
 */
@Command(name = "deploy", description = "Create a release from vt.toml and roll it out to an environment")
@SuppressWarnings("NullAway.Init")
class DeployCommand extends VtCommand {
    @Mixin
    private ReleaseSource source;

    @Mixin
    private ImageBuild build = new ImageBuild();

    @Option(names = "--process", paramLabel = "TYPE", description = "Only this process type; repeatable")
    private List<String> processes = List.of();

    @Option(names = "--dry-run", description = "Show the plan without creating anything")
    boolean dryRun;

    @Option(names = "--plan-hash", paramLabel = "HASH", description = "Fail unless the plan still has this hash")
    private @Nullable String planHash;

    @Option(names = "--allow-destructive", description = "Allow the deploy to remove routes or process types")
    private boolean allowDestructive;

    @Option(names = "--show-values", description = "Show variable values in the plan")
    private boolean showValues;

    @Mixin
    WaitOptions wait;

    /** The body of the last attempt to start the deploy, with the hash of the plan that the user confirmed. */
    private Map<String, Object> lastRequest = Map.of();

    /** The response to the last change of secrets that the files of a Compose stack caused. */
    private Optional<Doc> storedSecrets = Optional.empty();

    DeployCommand() {}

    /** {@code vt releases promote}: deploys an existing release. */
    @Command(name = "promote", description = "Deploy an existing release to an environment")
    @SuppressWarnings("NullAway.Init")
    static final class Promote extends VtCommand {
        @picocli.CommandLine.Parameters(paramLabel = "RELEASE", description = "Release ID or number")
        private String release;

        @Option(names = "--allow-destructive", description = "Allow the deploy to remove routes or process types")
        private boolean allowDestructive;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException, InterruptedException {
            DeployCommand deploy = new DeployCommand();
            deploy.source = ReleaseSource.ofRelease(release);
            deploy.allowDestructive = allowDestructive;
            deploy.wait = wait;
            return deploy.run(session);
        }
    }

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        source.buildWith(build);
        source.check(session);
        Doc env = session.target().env();
        SecretChanges secrets = source.secretChanges(session);
        if (dryRun) {
            show(
                    session,
                    source,
                    secrets.addTo(plan(session, body(source.planBody(session), processes))),
                    showValues,
                    session.out());
            return 0;
        }
        if (secrets.isEmpty()) {
            requireSecrets(session);
        } else if (planHash != null) {
            throw usage("--plan-hash does not cover the secrets that the Compose files change; deploy without it");
        }
        Doc release = source.release(session);
        storedSecrets = secrets.storeAdded(session);
        Map<String, Object> body = body(Map.of("release_id", release.str("id")), processes);
        Doc plan = plan(session, body);
        if (!session.globals().isJson()) {
            show(session, source, secrets.addTo(plan), showValues, session.err());
        }
        confirm(session, env, secrets.addTo(plan));
        Optional<Doc> changed = secrets.storeChanged(session);
        if (changed.isPresent()) {
            storedSecrets = changed;
            plan = planAfterSecrets(session, env, body, plan);
        }
        try {
            return finish(session, env, release, deploy(session, env, body, plan));
        } catch (CliException e) {
            if (!e.error().code().equals("approval_required")) {
                throw e;
            }
            return Approval.request(session, wait, lastRequest);
        }
    }

    /** New secrets make a plan stale. The user has confirmed them, so only a new destructive change is confirmed again. */
    private Doc planAfterSecrets(Session session, Doc env, Map<String, Object> body, Doc confirmed) {
        Doc plan = plan(session, body);
        if (!Plans.destructive(confirmed).containsAll(Plans.destructive(plan))) {
            Plans.print(session, plan, Map.of(), session.err());
            confirm(session, env, plan);
        }
        return plan;
    }

    static Map<String, Object> body(Map<String, Object> source, List<String> processes) {
        Map<String, Object> body = new LinkedHashMap<>(source);
        if (!processes.isEmpty()) {
            body.put("process_types", processes);
        }
        return body;
    }

    static Doc plan(Session session, Map<String, Object> body) {
        return session.api()
                .query(
                        session.target().envPath() + "/plan",
                        body,
                        "planning for " + session.target().label());
    }

    /** Prints the plan in the requested format. JSON output is the server's whole response and the monthly cost. */
    static void show(Session session, ReleaseSource source, Doc plan, boolean values, PrintStream out)
            throws IOException {
        if (session.globals().isJson()) {
            Map<String, Object> json = new LinkedHashMap<>(plan.members());
            MonthlyCost.of(session, plan).ifPresent(cost -> json.put("monthly_cost", cost.json()));
            session.print("vt.plan/v1", "plan", json);
            return;
        }
        Map<String, List<String>> variables = Map.of();
        if (values) {
            ManifestFile file = source.file(session);
            Manifest next = file == null ? VariableChanges.ofRelease(session, plan.str("release_id")) : file.manifest();
            variables = VariableChanges.of(session, next);
        }
        Plans.print(session, plan, variables, out);
    }

    /** Checks the secrets gate before the release is created, so that a blocked deploy leaves nothing behind. */
    private static void requireSecrets(Session session) {
        Doc bundle = session.api()
                .get(
                        session.target().envPath() + "/secrets",
                        "reading the secrets gate of " + session.target().label());
        if (bundle.number("number") == 0) {
            String env = session.target().env().str("name");
            throw new CliException(CliError.of(
                            "conflict",
                            5,
                            "secrets_unconfirmed",
                            "secrets for " + session.target().label() + " are neither set nor confirmed",
                            "vt secrets set KEY --env " + env + ", or: vt secrets confirm --none --env " + env)
                    .during("deploying to " + session.target().label()));
        }
    }

    /** Destructive plans need {@code --allow-destructive} and a confirmation, protected environments a confirmation. */
    private void confirm(Session session, Doc env, Doc plan) {
        boolean destructive = Plans.isDestructive(plan);
        if (destructive && !allowDestructive && (session.globals().yes || !session.interactive())) {
            throw new CliException(CliError.usage(
                    "confirmation_required",
                    "the plan contains destructive changes",
                    "review the plan, then add --allow-destructive --yes"));
        }
        if ((destructive || env.flag("protected")) && !Plans.isEmpty(plan)) {
            Confirm.byTyping(
                    session, env.str("name"), "deploy to " + session.target().label());
            allowDestructive |= destructive;
        }
    }

    /**
     * Starts the deploy. If the plan is stale, plans once more and asks for confirmation again if the changes differ.
     */
    private Doc deploy(Session session, Doc env, Map<String, Object> body, Doc plan) {
        try {
            return start(session, body, planHash == null ? plan.str("plan_hash") : planHash, "");
        } catch (CliException e) {
            if (!e.error().code().equals("plan_stale") || planHash != null) {
                throw e;
            }
        }
        Doc again = plan(session, body);
        if (!again.get("changes").equals(plan.get("changes"))) {
            if (!session.globals().isJson()) {
                session.err().println("The plan has changed:");
                Plans.print(session, again, Map.of(), session.err());
            }
            confirm(session, env, again);
            if (!session.globals().yes && !Plans.isDestructive(again) && !env.flag("protected")) {
                Confirm.byTyping(
                        session,
                        env.str("name"),
                        "deploy the changed plan to " + session.target().label());
            }
        }
        return start(session, body, again.str("plan_hash"), ".again");
    }

    private Doc start(Session session, Map<String, Object> planBody, String hash, String part) {
        Map<String, Object> body = new LinkedHashMap<>(planBody);
        body.put("plan_hash", hash);
        body.put("allow_destructive", allowDestructive);
        lastRequest = body;
        return session.api()
                .mutate(
                        "POST",
                        session.target().envPath() + "/deploys",
                        body,
                        session.idempotencyKey() + part,
                        "deploying to " + session.target().label());
    }

    private int finish(Session session, Doc env, Doc release, Doc response) {
        String app = session.target().app().str("name");
        String name = env.str("name");
        String deployId = Optional.of(response.str("resource.id"))
                .filter(id -> !id.isEmpty())
                .orElseGet(() -> response.str("receipt.ids.deploy"));
        boolean unchanged = response.str("receipt.status").equals("unchanged");
        List<Receipt.Next> next = unchanged
                ? List.of(new Receipt.Next("status", "vt status --env " + name))
                : List.of(
                        new Receipt.Next("wait", "vt wait deploy " + deployId),
                        new Receipt.Next(
                                "events",
                                "vt events tail --env " + name + " --after "
                                        + (response.number("receipt.event_id") - 1)),
                        new Receipt.Next("rollback", "vt rollback --env " + name));
        Receipt receipt = new Receipt(
                "deployed " + app + " v" + release.str("number") + " to " + name,
                session.target().label(),
                response,
                session.idempotencyKey(),
                next);
        if (unchanged && storedSecrets.isPresent()) {
            String sentence = "changed the secrets of " + app + " in " + name;
            return EnvWait.finish(
                    session,
                    wait,
                    new Receipt(sentence, receipt.target(), storedSecrets.get(), session.idempotencyKey(), next));
        }
        return DeployWait.finish(
                session, wait, receipt, deployId, "deploy of " + app + " v" + release.str("number") + " to " + name);
    }
}
