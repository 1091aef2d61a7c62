package dev.vt.cli.wait;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.deploy.DeployCli;
import dev.vt.cli.env.EnvCli;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.process.ProcessCli;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceTypes;
import dev.vt.cli.rollout.DeployWait;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.ProcessStatus;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.Waiter;
import dev.vt.cli.vm.VmCli;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt wait KIND ID}: waits until a resource is ready, is deleted, or has a given status. */
@Command(name = "wait", description = "Wait until a resource is ready, is deleted or has a given status")
@SuppressWarnings("NullAway.Init")
final class WaitCommand extends VtCommand {
    private static final Set<String> READY = Set.of("ready", "active", "online", "serving", "succeeded");
    /** The final statuses that count as {@code gone}, because instances and tokens remain readable after they end. */
    private static final Set<String> GONE = Set.of("stopped", "revoked", "ended");

    private static final Set<String> FAILED = Set.of("failed", "superseded", "cancelled", "stopped", "revoked");

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            description = "Resource type, for example deploy, env, instance or node")
    private String kind;

    @Parameters(index = "1", paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(
            names = "--for",
            paramLabel = "WHAT",
            description = "Condition to wait for: ready, gone or a status (default: ready)",
            defaultValue = "ready")
    private String what;

    @Mixin
    private FollowOptions options;

    @Option(names = "--wait", hidden = true, description = "No effect: this command always waits")
    @SuppressWarnings("UnusedVariable")
    private boolean wait;

    @Option(names = "--no-wait", hidden = true, description = "No effect: this command always waits")
    @SuppressWarnings("UnusedVariable")
    private boolean noWait;

    @Override
    protected int run(Session session) {
        ResourceType found = ResourceTypes.require(kind);
        boolean ready = what.equals("ready");
        Waiter.Result result;
        if (found.equals(EnvCli.ENV) && ready) {
            session.globals().env = id;
            result = EnvWait.follow(session, options, 0);
        } else if (found.equals(DeployCli.DEPLOY) && ready) {
            session.globals().env = DescribeCommand.find(session, found, id).str("env_id");
            result = DeployWait.follow(session, options, id, 0);
        } else {
            result = Waiter.poll(session, options, () -> observe(session, found));
        }
        return print(session, found, result);
    }

    private int print(Session session, ResourceType found, Waiter.Result result) {
        Outcome outcome = result.outcome();
        if (outcome == Outcome.INTERRUPTED) {
            session.err().println("interrupted: stopped waiting; the operation continues");
        }
        if (session.globals().isJson()) {
            Map<String, @Nullable Object> item = new LinkedHashMap<>();
            item.put("kind", found.schemaName());
            item.put("id", id);
            item.put("for", what);
            item.put("outcome", outcome.category());
            item.put("result", outcome.result());
            item.put("reasons", result.reasons());
            session.print("vt.wait/v1", "item", item);
        } else if (session.globals().isIds()) {
            if (outcome != Outcome.INTERRUPTED) {
                session.out().println(id);
            }
        } else {
            session.out().println(found.words() + " " + id + " " + outcome.describe(result.reasons()));
        }
        return outcome.exitCode();
    }

    private Waiter.Observation observe(Session session, ResourceType found) {
        Doc item = read(session, found);
        String status = item.isNull() ? "gone" : status(found, item);
        boolean vm = found.equals(VmCli.VM);
        boolean reached = status.equals(what)
                || what.equals("ready") && (vm ? status.equals("running") : READY.contains(status))
                || what.equals("gone") && !vm && GONE.contains(status);
        boolean failed = FAILED.contains(status) || status.equals("gone") || vm && status.equals("error");

        Outcome failure = status.equals("superseded") ? Outcome.SUPERSEDED : Outcome.FAILED;
        Outcome outcome = reached ? Outcome.SUCCEEDED : failed ? failure : null;
        return new Waiter.Observation(
                outcome,
                outcome == Outcome.SUCCEEDED ? List.of() : StatusWait.reasons(item, status),
                Map.of(id, found.words() + " " + id + " " + status),
                Map.of("kind", found.schemaName(), "id", id, "status", status));
    }

    private static String status(ResourceType found, Doc item) {
        if (found.equals(NodeCli.NODE) && item.str("state").equals("active")) {
            return item.str("health").equals("online") ? "ready" : item.str("health");
        }
        if (found.equals(ProcessCli.PROCESS)) {
            return ProcessStatus.converged(item) ? "ready" : ProcessStatus.failed(item) ? "failed" : "converging";
        }
        return item.str("status").isEmpty() ? item.str("state") : item.str("status");
    }

    /** Returns {@link Doc#NULL} if the resource does not exist. */
    private Doc read(Session session, ResourceType found) {
        try {
            return DescribeCommand.find(session, found, id);
        } catch (CliException e) {
            if (e.error().exitCode() == 4) {
                return Doc.NULL;
            }
            throw e;
        }
    }
}
