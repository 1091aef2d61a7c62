package dev.vt.cli.cascade;

import dev.vt.cli.cascade.DeletePlan.Step;
import dev.vt.cli.core.Names;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code delete} command of projects, apps and environments. */
@Command(name = "delete", description = "Delete a resource")
@SuppressWarnings("NullAway.Init")
public final class CascadingDeleteCommand extends VtCommand {
    private final ResourceType type;

    @Parameters(paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(names = "--cascade", description = "Also delete everything in it, including routes, volumes and databases")
    private boolean cascade;

    @Option(names = "--dry-run", description = "Show what --cascade would delete without deleting anything")
    private boolean dryRun;

    public CascadingDeleteCommand(ResourceType type) {
        this.type = type;
    }

    @Override
    public Optional<String> summary() {
        return Optional.of("Delete " + type.withArticle());
    }

    @Override
    protected int run(Session session) {
        Doc item = DescribeCommand.find(session, type, id);
        if (dryRun) {
            printPlan(session, DeletePlan.read(session, path(session, item)).steps());
            return 0;
        }
        String subject = type.words() + " " + item.str("name");
        Doc response = cascade ? deleteAll(session, item, subject) : deleteEmpty(session, item, subject);
        new Receipt(
                        "deleted " + subject,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("list", type.command() + " list")))
                .print(session);
        return 0;
    }

    private Doc deleteEmpty(Session session, Doc item, String subject) {
        Confirm.byTyping(session, item.str("name"), "delete " + subject);
        try {
            return session.change("DELETE", path(session, item), null, "deleting " + subject);
        } catch (CliException e) {
            if (!e.error().code().equals("has_children")) {
                throw e;
            }
            throw new CliException(
                    withBlockers(session, item, e.error()).withFix(type.command() + " delete " + id + " --cascade"));
        }
    }

    private CliError withBlockers(Session session, Doc item, CliError error) {
        try {
            List<String> contents = DeletePlan.read(session, path(session, item)).steps().stream()
                    .filter(step -> !step.id().equals(item.str("id")))
                    .map(Step::label)
                    .toList();
            return contents.isEmpty() ? error : error.withWhy("it contains " + Names.some(contents.reversed()));
        } catch (CliException unreadable) {
            return error;
        }
    }

    private Doc deleteAll(Session session, Doc item, String subject) {
        DeletePlan plan = DeletePlan.read(session, path(session, item));
        plan.refusal().ifPresent(error -> {
            throw new CliException(error);
        });
        if (!session.globals().isJson()) {
            print(session.err(), plan.steps());
        }
        Confirm.byTyping(session, item.str("name"), "delete " + subject + " and everything in it");
        return session.change("POST", path(session, item) + "/deletion", plan.confirmation(), "deleting " + subject);
    }

    private String path(Session session, Doc item) {
        return type.itemBase().apply(session.target()) + "/" + item.str("id");
    }

    private static void printPlan(Session session, List<Step> steps) {
        List<Doc> items = steps.stream()
                .map(step -> new Doc(Map.of("kind", step.kind(), "id", step.id(), "name", step.name())))
                .toList();
        session.printList("deletion", items, () -> print(session.out(), steps));
    }

    private static void print(PrintStream out, List<Step> steps) {
        out.println("Plan: delete " + steps.size() + (steps.size() == 1 ? " resource" : " resources"));
        for (Step step : steps) {
            out.println(Text.safe("  - " + step.line()));
        }
    }
}
