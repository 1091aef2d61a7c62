package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.state.FaultyDisk.Fault;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Cases;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.MortalNode;
import dev.vt.agent.testing.TransferRelay;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.DesiredState;
import dev.vt.api.node.PlannedVm.Operation;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.OpenTransfer;
import dev.vt.api.proto.ToNode;
import dev.vt.runtime.sim.GuestScript;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects a failure at each step of a live migration, on either node or between them. The VM must run exactly once, on
 * the node that the event log names, and leave nothing on the other.
 */
@Tag("roles")
@Tag("matrix")
class LiveMoveTest {
    private static final String VM = "vm_00000000000000000000000001";
    private static final String OPERATION = "op_1";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    /** Two nodes and a simulated server, which accepts the first migration result that it receives. */
    private static final class Move implements AutoCloseable {
        final MortalNode from;
        final MortalNode to;
        final TransferRelay relay = new TransferRelay();
        private final List<String> twins = new CopyOnWriteArrayList<>();
        private Boolean moved;
        private long cursor;

        Move(Path directory, boolean reboots) throws IOException {
            from = new MortalNode(directory.resolve("from"), reboots);
            to = new MortalNode(directory.resolve("to"), reboots);
            from.watcher = (call, arguments) -> lookForTwin(call, to);
            to.watcher = (call, arguments) -> lookForTwin(call, from);
            from.server.relay = relay;
            to.server.relay = relay;
        }

        private void lookForTwin(String call, MortalNode other) {
            if ((call.equals("start") || call.equals("resume")) && other.isRunning(VM)) {
                twins.add(call);
            }
        }

        void begin() throws IOException {
            from.start();
            to.start();
            from.server.send(plan(vm(1, DesiredState.RUNNING, null)));
            from.server.awaitVm(VM, 1, "running", PATIENCE);
        }

        /** Sends plans like a server until both nodes have converged. */
        void run() throws IOException {
            sendPlans();
            long asked = 0;
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            for (List<String> pending = pending(); !pending.isEmpty(); pending = pending()) {
                assertThat(System.nanoTime())
                        .as("moved: %s, still waiting for %s", moved, pending)
                        .isLessThan(deadline);
                boolean followed = from.follow();
                followed |= to.follow();
                if (followed) {
                    sendPlans();
                    asked = 0;
                }
                if (moved == null && decide()) {
                    sendPlans();
                }
                if (moved == null && System.nanoTime() - asked > 1_000_000_000L) {
                    asked = System.nanoTime();
                    ask(from);
                    ask(to);
                }
                if (from.isRunning(VM) && to.isRunning(VM)) {
                    twins.add("both run");
                }
                LockSupport.parkNanos(2_000_000);
            }
            assertThat(twins).isEmpty();
        }

        /** Runs the migration up to its first result, and tells neither node about it. */
        void runUntilDecided() {
            sendPlans();
            Await.until("the migration has a result", () -> {
                ask(from);
                ask(to);
                return decide();
            });
        }

        private boolean decide() {
            if (to.server.jobs.stream().anyMatch(Move::succeeded)) {
                moved = true;
            } else if (Stream.concat(from.server.jobs.stream(), to.server.jobs.stream())
                    .anyMatch(job -> job.getStatus().equals("failed"))) {
                moved = false;
            }
            return moved != null;
        }

        private static boolean succeeded(JobStatus job) {
            return job.getStatus().equals("succeeded");
        }

        /** Returns what has yet to happen before both nodes have converged. */
        private List<String> pending() throws IOException {
            if (moved == null) {
                return List.of("a result");
            }
            MortalNode home = moved ? to : from;
            MortalNode other = moved ? from : to;
            List<String> pending = new ArrayList<>();
            if (!home.isRunning(VM)) {
                pending.add("the VM to run");
            }
            String report = home.server.vmHistory(VM).stream().reduce("", (a, b) -> b);
            if (!report.equals("running@1")) {
                pending.add("a report after " + report);
            }
            other.leftovers().forEach(leftover -> pending.add("the removal of " + leftover));
            return pending;
        }

        private static void ask(MortalNode node) {
            node.server.send(ToNode.newBuilder()
                    .setOpenTransfer(OpenTransfer.newBuilder().setOperationId(OPERATION))
                    .build());
        }

        private void sendPlans() {
            from.server.send(plan(
                    moved == null
                            ? vm(2, DesiredState.RUNNING, Operation.Kind.SEND)
                            : vm(3, moved ? DesiredState.DELETED : DesiredState.RUNNING, null)));
            to.server.send(plan(
                    moved == null
                            ? vm(2, DesiredState.STOPPED, Operation.Kind.RECEIVE)
                            : vm(3, moved ? DesiredState.RUNNING : DesiredState.DELETED, null)));
        }

        private NodePlan plan(PlannedVm vm) {
            return Workloads.vms(Workloads.NODE, ++cursor, vm);
        }

        private static PlannedVm vm(long generation, DesiredState state, Operation.Kind kind) {
            PlannedVm vm = Workloads.of(VM).vm("db", 1);
            return new PlannedVm(
                    VM,
                    1,
                    generation,
                    state,
                    false,
                    5,
                    List.of(),
                    kind == null ? null : new Operation(OPERATION, kind, null, null, null),
                    state == DesiredState.DELETED ? null : vm.spec());
        }

        @Override
        public void close() {
            from.close();
            to.close();
        }
    }

    private static void add(Cases cases, String name, boolean reboots, Consumer<Move> fault) {
        cases.add(name + (reboots ? "-reboot" : ""), own -> {
            try (Move move = new Move(own, reboots)) {
                move.begin();
                fault.accept(move);
                move.run();
            }
        });
    }

    @Test
    void aCommandWaitsUntilTheArrivedVmResumes() throws IOException {
        try (Move move = new Move(directory, false)) {
            move.begin();
            move.runUntilDecided();
            OpenExec.Builder echo =
                    OpenExec.newBuilder().setExecId("exec_1").setInstanceId(VM).addAllArgv(List.of("echo", "hello"));
            move.to.server.send(ToNode.newBuilder().setOpenExec(echo).build());
            Await.until("the node has called back", () -> move.to.server.execs.containsKey("exec_1"));
            assertThat(move.to.isRunning(VM)).isFalse();

            move.run();

            FakeServer.ExecCall call = move.to.server.execs.get("exec_1");
            Await.until("the command has ended", () -> call.ended);
            assertThat(call.text(0x02)).isEqualTo("hello\n");
        }
    }

    @Test
    void aVmThatIsBootingAgainIsNotSentAndKeepsRunning() throws IOException {
        try (Move move = new Move(directory, true)) {
            move.begin();
            move.from.node.script.guests(id -> GuestScript.healthy().startingAfter(Duration.ofDays(1)));
            move.from.disk.kill();
            move.from.follow();
            Await.until("the VM boots again", () -> move.from.isRunning(VM));

            move.runUntilDecided();

            assertThat(move.moved).isFalse();
            assertThat(move.from.isRunning(VM)).isTrue();
            assertThat(move.from.server.jobs)
                    .extracting(JobStatus::getDetail)
                    .contains("on the source node: the VM is starting or stopping; migrate it when it is running");
        }
    }

    @Test
    void aVmResumesIfItsMigrationIsCancelledRightAfterTheSwitchover() throws IOException {
        try (Move move = new Move(directory, false)) {
            move.begin();
            move.from.afterCall = call -> {
                if (call.equals("migrateTo")) {
                    Thread.currentThread().interrupt();
                }
            };

            move.run();

            assertThat(move.from.node.script.count("migrateTo", VM)).isEqualTo(1);
            assertThat(move.from.node.script.count("create", VM))
                    .as("the guest was not booted again")
                    .isEqualTo(1);
        }
    }

    @Test
    void aVmRunsOnceWhateverFailsAtWhicheverStep() throws Exception {
        int pieces;
        int fromChanges;
        int toChanges;
        try (Move whole = new Move(directory.resolve("whole"), false)) {
            whole.begin();
            fromChanges = -whole.from.disk.changes().size();
            toChanges = -whole.to.disk.changes().size();
            whole.run();
            assertThat(whole.moved).isTrue();
            assertThat(whole.to.node.script.count("create", VM))
                    .as("the guest resumed and was not booted again")
                    .isZero();
            pieces = whole.relay.count();
            fromChanges += whole.from.disk.changes().size();
            toChanges += whole.to.disk.changes().size();
        }
        assertThat(List.of(pieces, fromChanges, toChanges)).allMatch(count -> count > 3);
        Cases cases = new Cases();
        for (int n = 1; n <= pieces; n++) {
            int at = n;
            add(cases, "cut-" + n, false, move -> move.relay.at(at, move.relay::cut));
            for (boolean reboots : new boolean[] {false, true}) {
                add(cases, "from-dies-" + n, reboots, move -> move.relay.at(at, move.from.disk::kill));
                add(cases, "to-dies-" + n, reboots, move -> move.relay.at(at, move.to.disk::kill));
            }
        }
        for (Fault fault : List.of(Fault.REFUSED, Fault.KILLED_BEFORE, Fault.KILLED_AFTER)) {
            for (int n = 1; n <= fromChanges; n++) {
                int at = n;
                add(cases, "from-" + fault + "-" + n, n % 2 == 0, move -> move.from.disk.failNext(at, fault));
            }
            for (int n = 1; n <= toChanges; n++) {
                int at = n;
                add(cases, "to-" + fault + "-" + n, n % 2 == 0, move -> move.to.disk.failNext(at, fault));
            }
        }
        cases.run(directory, 3);
    }
}
