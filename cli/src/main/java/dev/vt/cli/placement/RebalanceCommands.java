package dev.vt.cli.placement;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code vt placement rebalance plan} and {@code vt placement rebalance run}. */
final class RebalanceCommands {
    private static final String PLAN = "/v1/rebalance/plan";
    private static final String RUN = "/v1/rebalance/run";

    private RebalanceCommands() {}

    private static String whyNoMoves(Doc plan) {
        if (!plan.str("paused_because").isEmpty()) {
            return "rebalancing is paused: " + plan.str("paused_because");
        }
        String sentence = "no VM that can move would gain " + plan.number("min_gain_percent") + "% or more";
        long resting = plan.number("resting_vms");
        return resting == 0
                ? sentence
                : sentence + "; VMs left alone after a recent migration: " + resting
                        + "; to include them: vt config set scheduler.rebalance_rest_hours=0";
    }

    @Command(name = "plan", description = "List the migrations that would improve the placement of VMs")
    static final class Plan extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc plan = session.api().get(PLAN, "planning the rebalancing");
            if (session.globals().isJson()) {
                session.print("vt.rebalance_plan/v1", "item", plan);
            } else if (plan.list("moves").isEmpty()) {
                session.out().println(Text.safe(whyNoMoves(plan)));
            } else {
                Table table = new Table("VM", "FROM", "TO", "GAIN", "CAUSE");
                plan.list("moves")
                        .forEach(move -> table.row(
                                move.str("vm_name"),
                                move.str("from_node_id"),
                                move.str("to_node_id"),
                                move.number("gain_percent") + "%",
                                move.str("cause")));
                table.print(session);
            }
            return 0;
        }
    }

    @Command(name = "run", description = "Start the first planned migrations; with --wait, run all of them")
    @SuppressWarnings("NullAway.Init")
    static final class Run extends VtCommand {
        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", RUN, null, "rebalancing");
            Rounds rounds = new Rounds(session, response);
            Doc plan = response.get("resource");
            int started = response.list("receipt.changes").size();
            String sentence = started > 0
                    ? "started migrations: " + started + "; further moves planned: "
                            + plan.list("moves").size()
                    : plan.list("moves").isEmpty()
                            ? whyNoMoves(plan)
                            : "no migration can start until a running one has finished";
            Receipt receipt = new Receipt(
                    sentence,
                    "",
                    response,
                    session.idempotencyKey(),
                    List.of(new Receipt.Next("plan", "vt placement rebalance plan")));
            if (!wait.isRequested()) {
                receipt.print(session);
                return 0;
            }
            Waiter.Result result = Waiter.poll(session, wait, rounds);
            (result.outcome() == Outcome.SUCCEEDED && !rounds.vmNames.isEmpty()
                            ? receipt.withSentence("migrated VMs: " + rounds.vmNames.size())
                            : receipt)
                    .withOutcome(result.outcome(), result.reasons())
                    .print(session);
            return result.outcome().exitCode();
        }
    }

    /** Watches the migrations of one round, and starts the next round when they have succeeded. */
    private static final class Rounds implements Waiter.Watched {
        private final Session session;

        /** By operation id. */
        private final Map<String, String> vmNames = new LinkedHashMap<>();

        private int round = 1;

        Rounds(Session session, Doc response) {
            this.session = session;
            add(response);
        }

        private void add(Doc response) {
            response.list("receipt.changes").forEach(change -> vmNames.put(change.str("id"), change.str("name")));
        }

        @Override
        public Waiter.Observation observe() {
            Map<String, String> lines = new LinkedHashMap<>();
            List<String> running = new ArrayList<>();
            List<String> failed = new ArrayList<>();
            vmNames.forEach((id, name) -> {
                Doc operation = session.api().get("/v1/operations/" + id, "reading operation " + id);
                String status = operation.str("status");
                String line = "migration of VM " + name + ": " + status
                        + (status.equals("failed") ? " (" + operation.str("reason_code") + ")" : "");
                lines.put(id, line);
                if (!status.equals("succeeded")) {
                    (status.equals("failed") ? failed : running).add(line);
                }
            });
            Map<String, Object> data = Map.of("migrations", List.copyOf(lines.values()));
            if (!running.isEmpty() || !failed.isEmpty()) {
                return new Waiter.Observation(
                        running.isEmpty() ? Outcome.FAILED : null, running.isEmpty() ? failed : running, lines, data);
            }
            Doc plan = session.api().get(PLAN, "planning the rebalancing");
            if (plan.list("moves").isEmpty()) {
                boolean paused = !plan.str("paused_because").isEmpty();
                return new Waiter.Observation(
                        paused ? Outcome.FAILED : Outcome.SUCCEEDED,
                        paused ? List.of(whyNoMoves(plan)) : List.of(),
                        lines,
                        data);
            }
            if (plan.number("free_slots") > 0) {
                // The round advances only after a response, so a repeated request is replayed.
                add(session.api().mutate("POST", RUN, null, session.idempotencyKey("round-" + round), "rebalancing"));
                round++;
            }
            return new Waiter.Observation(
                    null, List.of("moves left: " + plan.list("moves").size()), lines, data);
        }
    }
}
