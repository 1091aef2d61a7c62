package dev.vt.control.compute.vm.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.vm.state.VmState.Live;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VmDeciderTest {
    private static final VmState NEW = after(new VmState.Absent(), new VmCommand.Create(VmSamples.definition(false)));
    private static final VmState STARTING =
            after(after(NEW, new VmCommand.Start()), new VmCommand.Place(VmSamples.PLACE));
    private static final VmState RUNNING = after(STARTING, reported(1, VmStatus.RUNNING));

    private static VmState after(VmState state, VmCommand command) {
        VmState next = state;
        for (VmEvent event : events(state, command)) {
            next = VmDecider.evolve(next, event);
        }
        return next;
    }

    private static List<VmEvent> events(VmState state, VmCommand command) {
        return switch (VmDecider.decide(state, command)) {
            case Decision.Accepted<VmEvent>(List<VmEvent> accepted) -> accepted;
            case Decision.Refused<VmEvent>(Problem problem) -> throw new AssertionError(problem.toString());
        };
    }

    private static Problem problem(VmState state, VmCommand command) {
        if (VmDecider.decide(state, command) instanceof Decision.Refused<VmEvent>(Problem problem)) {
            return problem;
        }
        throw new AssertionError(command + " is not refused in " + state);
    }

    private static VmCommand.Report reported(int runEpoch, VmStatus status) {
        return new VmCommand.Report(runEpoch, status, null, null, null);
    }

    private static VmStatus status(VmState state) {
        return ((Live) state).status();
    }

    @Test
    void eachStartHasAHigherEpoch() {
        VmState stopped = after(after(RUNNING, new VmCommand.Stop(null)), reported(1, VmStatus.STOPPED));
        VmState again = after(after(stopped, new VmCommand.Start()), new VmCommand.Place(VmSamples.PLACE));
        assertThat(((Live) again).runEpoch()).isEqualTo(2);
        assertThat(events(after(again, reported(2, VmStatus.RUNNING)), new VmCommand.Reboot()))
                .containsExactly(new VmEvent.Placed(VmSamples.PLACE, 3, "reboot"));
        // A report on the previous run does not apply to this one.
        assertThat(events(again, reported(1, VmStatus.ERROR))).isEmpty();
    }

    @Test
    void aRefusalSaysWhatIsAllowed() {
        Problem refused = problem(NEW, new VmCommand.Pause());
        assertThat(refused.code()).isEqualTo(ErrorCode.VM_STATE);
        assertThat(refused.detail()).isEqualTo("a VM that is stopped cannot pause; it can: start, update, delete");
        assertThat(problem(RUNNING, new VmCommand.Delete(false)).code()).isEqualTo(ErrorCode.VM_STATE);
        assertThat(problem(STARTING, new VmCommand.Reboot()).code()).isEqualTo(ErrorCode.VM_STATE);
    }

    /** The decider agrees with the table of allowed commands. */
    @Test
    void theCommandsListedAsAllowedAreAccepted() {
        Map<String, VmCommand> commands = new HashMap<>(Map.of(
                "start", new VmCommand.Start(),
                "stop", new VmCommand.Stop(null),
                "reboot", new VmCommand.Reboot(),
                "pause", new VmCommand.Pause(),
                "resume", new VmCommand.Resume(),
                "delete", new VmCommand.Delete(false),
                "update", new VmCommand.Update(new VmEvent.Updated(null, List.of("sh"), null, null, null)),
                "snapshot", new VmCommand.Begin(VmOperation.snapshot("op_1", "snap_1"), null),
                "revert", new VmCommand.Begin(VmOperation.revert("op_1", "snap_1"), null),
                "clone", new VmCommand.Begin(VmOperation.clone("op_1", null, "vm_2"), null)));
        commands.put("migrate", new VmCommand.Begin(VmOperation.migrate("op_1", "node_2"), null));
        for (VmStatus status : VmStatus.values()) {
            if (status == VmStatus.CREATING || status == VmStatus.DELETING || status == VmStatus.DELETED) {
                continue;
            }
            VmDesired desired = switch (status) {
                case STOPPED, STOPPING -> VmDesired.STOPPED;
                case PAUSED -> VmDesired.PAUSED;
                default -> VmDesired.RUNNING;
            };
            VmState state = new Live(VmSamples.definition(false), desired, 30, status, null, 1, VmSamples.PLACE, null);
            for (String command : status.commands()) {
                assertThat(VmDecider.decide(state, Objects.requireNonNull(commands.get(command))))
                        .as("%s while %s", command, status)
                        .isInstanceOf(Decision.Accepted.class);
            }
        }
    }

    @Test
    void onlyOneDiskOperationRunsAtATime() {
        VmState busy = after(RUNNING, new VmCommand.Begin(VmOperation.snapshot("op_1", "snap_1"), "before"));
        for (VmCommand command : List.of(
                new VmCommand.Stop(null),
                new VmCommand.Reboot(),
                new VmCommand.Pause(),
                new VmCommand.Delete(true),
                new VmCommand.DeleteSnapshot("snap_1"),
                new VmCommand.Begin(VmOperation.clone("op_2", null, "vm_2"), null))) {
            Problem refused = problem(busy, command);
            assertThat(refused.code()).as(command.toString()).isEqualTo(ErrorCode.VM_BUSY);
            assertThat(refused.details()).containsEntry("operation_id", "op_1");
        }
        assertThat(events(busy, new VmCommand.Start())).isEmpty();
        assertThat(events(busy, new VmCommand.DeleteSnapshot("snap_0"))).hasSize(1);
        assertThat(events(busy, new VmCommand.Update(new VmEvent.Updated("db2", null, null, null, null))))
                .hasSize(1);
        // Node reports are still accepted.
        assertThat(status(after(busy, reported(1, VmStatus.STOPPED)))).isEqualTo(VmStatus.STOPPED);
        assertThat(events(busy, new VmCommand.End(ended("op_0")))).isEmpty();
        assertThat(after(busy, new VmCommand.End(ended("op_1")))).isEqualTo(RUNNING);
    }

    private static VmEvent.OperationEnded ended(String operation) {
        return new VmEvent.OperationEnded(operation, null, null, 1, "crash");
    }

    @Test
    void aDiskIsRevertedWhileNothingRuns() {
        VmCommand revert = new VmCommand.Begin(VmOperation.revert("op_1", "snap_1"), null);
        assertThat(problem(RUNNING, revert).code()).isEqualTo(ErrorCode.VM_MUST_STOP);
        assertThat(problem(NEW, revert).detail()).as("it has no disk yet").endsWith("it can: start, update, delete");
        assertThat(events(after(RUNNING, reported(1, VmStatus.STOPPED)), revert))
                .hasSize(1);
    }

    /** A migrated VM retains its status, epoch and address. */
    @Test
    void aVmMovesWithItsAddressAndItsRun() {
        for (VmState before : List.of(RUNNING, after(RUNNING, reported(1, VmStatus.STOPPED)))) {
            VmState moving = after(before, new VmCommand.Begin(VmOperation.migrate("op_1", "node_2"), null));
            Live moved = (Live) after(moving, new VmCommand.End(ended("op_1")));
            assertThat(moved.place())
                    .isEqualTo(new VmLocation(
                            "node_2",
                            VmSamples.PLACE.driver(),
                            VmSamples.PLACE.overlayIpv6(),
                            VmSamples.PLACE.overheadBytes()));
            assertThat(moved.status()).isEqualTo(status(before));
            assertThat(moved.runEpoch()).isEqualTo(1);
            VmCommand failed = new VmCommand.End(VmEvent.OperationEnded.failed("op_1", "transfer_failed", null));
            assertThat(after(moving, failed)).isEqualTo(before);
        }
    }

    /** A failed copy leaves no VM behind. */
    @Test
    void aCopyIsStoppedOrRunsOnceItIsMade() {
        VmOperation made = VmOperation.create("op_1", "vm_1");
        VmState off = after(NEW, new VmCommand.Copy(VmSamples.PLACE, made, false));
        assertThat(status(off)).isEqualTo(VmStatus.CREATING);
        assertThat(problem(off, new VmCommand.Start()).code()).isEqualTo(ErrorCode.VM_BUSY);
        assertThat(events(off, reported(1, VmStatus.STOPPED))).isEmpty();
        assertThat(status(after(off, new VmCommand.End(ended("op_1"))))).isEqualTo(VmStatus.STOPPED);
        VmState on = after(NEW, new VmCommand.Copy(VmSamples.PLACE, made, true));
        VmState starting = after(on, new VmCommand.End(ended("op_1")));
        assertThat(status(starting)).isEqualTo(VmStatus.SCHEDULING);
        assertThat(((Live) after(starting, new VmCommand.Place(VmSamples.PLACE))).runEpoch())
                .isEqualTo(2);
        VmCommand failed = new VmCommand.End(VmEvent.OperationEnded.failed("op_1", "pool_low_space", null));
        assertThat(after(on, failed)).isInstanceOf(VmState.Deleting.class);
    }

    @Test
    void aGuestThatShutsDownStaysOff() {
        VmState off = after(RUNNING, new VmCommand.Report(1, VmStatus.STOPPED, "exited", "code_0", 0));
        assertThat(((Live) off).desired()).isEqualTo(VmDesired.STOPPED);
        assertThat(status(after(off, new VmCommand.Start()))).isEqualTo(VmStatus.SCHEDULING);
    }

    @Test
    void aProtectedVmIsNotDeletedByForceEither() {
        VmState kept = after(new VmState.Absent(), new VmCommand.Create(VmSamples.definition(true)));
        assertThat(problem(kept, new VmCommand.Delete(true)).code()).isEqualTo(ErrorCode.VM_PROTECTED);
        VmState free = after(kept, new VmCommand.Update(new VmEvent.Updated(null, null, null, null, false)));
        assertThat(after(free, new VmCommand.Delete(false))).isEqualTo(new VmState.Gone());
    }

    @Test
    void sizeChangesWhileItIsOffAndTheDiskOnlyGrows() {
        VmCommand less = sized(new Resources(2000, VmSamples.GIB, VmSamples.GIB));
        VmCommand more = sized(new Resources(2000, 2 * VmSamples.GIB, 30 * VmSamples.GIB));
        assertThat(problem(RUNNING, more).code()).isEqualTo(ErrorCode.VM_MUST_STOP);
        assertThat(problem(NEW, less).code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(events(NEW, more)).hasSize(1);
    }

    @Test
    void deletionCompletesOnlyAfterTheNodeHasFreedTheDisk() {
        VmState deleting = after(RUNNING, new VmCommand.Delete(true));
        assertThat(deleting).isInstanceOf(VmState.Deleting.class);
        assertThat(events(deleting, reported(1, VmStatus.STOPPED))).isEmpty();
        assertThat(after(deleting, reported(1, VmStatus.DELETED))).isEqualTo(new VmState.Gone());
        // A node report alone cannot delete a VM.
        assertThat(events(RUNNING, reported(1, VmStatus.DELETED))).isEmpty();
    }

    @Test
    void aVmWhoseNodeIsGoneCanOnlyBeDeleted() {
        VmState lost = after(RUNNING, new VmCommand.Lose());
        assertThat(problem(lost, new VmCommand.Start()).details()).containsEntry("allowed", List.of("delete"));
        assertThat(after(lost, new VmCommand.Delete(false))).isEqualTo(new VmState.Gone());
    }

    /**
     * For any order of commands, with late and duplicate reports, the invariants hold and the VM converges to its
     * desired state.
     */
    @Test
    void anyOrderOfCommandsEndsAsWanted() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            VmState state = NEW;
            for (int step = 0; step < 60; step++) {
                VmState before = state;
                state = afterIfAllowed(state, random.nextInt(3) == 0 ? settling(state, random) : asked(random));
                check(seed, before, state);
            }
            for (int step = 0; step < 5; step++) {
                VmCommand next = settling(state, null);
                state = next == null ? state : afterIfAllowed(state, next);
            }
            if (state instanceof Live live) {
                assertThat(live.status().word())
                        .as("seed %d", seed)
                        .isEqualTo(live.desired().word());
            } else {
                assertThat(state).as("seed %d", seed).isEqualTo(new VmState.Gone());
            }
        }
    }

    private static void check(long seed, VmState before, VmState after) {
        if (before instanceof VmState.Gone) {
            assertThat(after).as("seed %d", seed).isEqualTo(before);
        }
        if (before instanceof Live was && after instanceof Live is) {
            assertThat(is.runEpoch() - was.runEpoch()).as("seed %d", seed).isBetween(0, 1);
            assertThat(is.vm().resources().diskBytes())
                    .as("seed %d", seed)
                    .isGreaterThanOrEqualTo(was.vm().resources().diskBytes());
            if (was.place() != null) {
                assertThat(is.place())
                        .as("seed %d: its disk does not move", seed)
                        .isEqualTo(was.place());
            }
            if (is.desired() == VmDesired.STOPPED) {
                assertThat(is.status()).as("seed %d", seed).isIn(VmStatus.STOPPED, VmStatus.STOPPING, VmStatus.ERROR);
            }
        }
        if (before instanceof Live was && was.vm().isProtected()) {
            assertThat(after).as("seed %d", seed).isInstanceOf(Live.class);
        }
    }

    private static VmState afterIfAllowed(VmState state, @Nullable VmCommand command) {
        return command == null || VmDecider.decide(state, command) instanceof Decision.Refused
                ? state
                : after(state, command);
    }

    /**
     * Returns the next command of a scheduler with free capacity or of a healthy node. With a random source, it may be
     * about an earlier run.
     */
    private static @Nullable VmCommand settling(VmState state, @Nullable Random random) {
        return switch (state) {
            case Live live when live.status() == VmStatus.SCHEDULING -> new VmCommand.Place(VmSamples.PLACE);
            case Live live
            when live.runEpoch() > 0 -> {
                int late = random == null ? 0 : random.nextInt(2);
                yield reported(
                        live.runEpoch() - late,
                        VmStatus.of(live.desired().word()).orElseThrow());
            }
            case VmState.Deleting deleting -> reported(deleting.runEpoch(), VmStatus.DELETED);
            default -> null;
        };
    }

    private static VmCommand asked(Random random) {
        return switch (random.nextInt(24)) {
            case 0 -> new VmCommand.Delete(random.nextBoolean());
            case 1, 2, 3 -> new VmCommand.Stop(random.nextBoolean() ? 5 : null);
            case 4, 5 -> new VmCommand.Reboot();
            case 6, 7, 8 -> new VmCommand.Pause();
            case 9, 10, 11 -> new VmCommand.Resume();
            case 12 -> sized(new Resources(1000, VmSamples.GIB, (10 + random.nextInt(40)) * VmSamples.GIB));
            case 13, 14 -> new VmCommand.Update(new VmEvent.Updated(null, null, null, null, random.nextBoolean()));
            case 15 -> new VmCommand.Wait("no_node", "none");
            default -> new VmCommand.Start();
        };
    }

    private static VmCommand sized(Resources resources) {
        return new VmCommand.Update(new VmEvent.Updated(null, null, resources, null, null));
    }
}
