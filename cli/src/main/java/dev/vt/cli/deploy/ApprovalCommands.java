package dev.vt.cli.deploy;

import dev.vt.cli.command.CommandSet;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.rollout.WaitOptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt deploys approvals}. */
final class ApprovalCommands {
    private ApprovalCommands() {}

    static void addTo(CommandSet approvals) {
        approvals
                .add("list", () -> new ListCommand.ByStatus(Approval.TYPE))
                .example("List the open requests", "vt deploys approvals list --env prod --status pending");
        approvals.add("describe", () -> new DescribeCommand(Approval.TYPE));
        approvals.add("approve", Approve::new);
        approvals.add("reject", Reject::new);
    }

    private static Doc decide(Session session, Approval approval, String verb, @Nullable String reason) {
        String path = Approval.TYPE.itemBase().apply(session.target()) + "/" + approval.id() + "/" + verb;
        return session.change(
                "POST", path, reason == null ? Map.of() : Map.of("reason", reason), "deciding on " + approval.id());
    }

    @Command(name = "approve", description = "Approve another person's deploy, which starts it")
    @SuppressWarnings("NullAway.Init")
    static final class Approve extends VtCommand {
        private record Env(String name) {}

        @Parameters(paramLabel = "APPROVAL", description = "Approval ID")
        private String id;

        @Option(
                names = "--override",
                paramLabel = "REASON",
                description = "In an emergency, start your own deploy; this raises an alert")
        private @Nullable String overrideReason;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Approval approval = Approval.find(session, id);
            session.target().select(approval.envId());
            if (!session.globals().isJson()) {
                session.err().println(Text.safe(approval.request().by().name()) + " requests:");
                approval.request().changes().forEach(line -> session.err().println("  " + Text.safe(line)));
            }
            Confirm.byTyping(
                    session,
                    session.target().env().as(Env.class).name(),
                    "deploy to " + session.target().label());
            Doc response = decide(session, approval, overrideReason == null ? "approve" : "override", overrideReason);
            return Approval.inResponse(response).follow(session, wait, response);
        }
    }

    @Command(name = "reject", description = "Reject a request to deploy, or withdraw your own")
    @SuppressWarnings("NullAway.Init")
    static final class Reject extends VtCommand {
        @Parameters(paramLabel = "APPROVAL", description = "Approval ID")
        private String id;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Explanation for the requester")
        private @Nullable String reason;

        @Override
        protected int run(Session session) {
            Approval approval = Approval.find(session, id);
            return Receipt.done(
                    session,
                    "rejected the deploy by " + approval.request().by().name(),
                    decide(session, approval, "reject", reason));
        }
    }
}
