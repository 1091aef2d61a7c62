package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeDeciderTest {
    private static final VolumeDefinition DATA = VolumeSamples.definition("data", 20 * VolumeSamples.GIB);
    private static final VolumeState LIVE = new VolumeState.Live(DATA, VolumeStatus.AVAILABLE, null);
    private static final VolumeState HELD = new VolumeState.Held(DATA, VolumeStatus.AVAILABLE, null);
    private static final VolumeState DELETING = new VolumeState.Deleting(DATA);
    private static final VolumeState GONE = new VolumeState.Gone();

    private static List<VolumeEvent> events(VolumeState state, VolumeCommand command) {
        return events(VolumeDecider.decide(state, command, VolumeDecider.Facts.NONE));
    }

    private static List<VolumeEvent> events(Decision<VolumeEvent> decision) {
        return switch (decision) {
            case Decision.Accepted<VolumeEvent>(List<VolumeEvent> accepted) -> accepted;
            case Decision.Refused<VolumeEvent>(var problem) -> throw new AssertionError(problem.toString());
        };
    }

    private static ErrorCode code(Decision<VolumeEvent> decision) {
        return decision instanceof Decision.Refused<VolumeEvent>(var problem) ? problem.code() : ErrorCode.INTERNAL;
    }

    private static ErrorCode code(VolumeState state, VolumeCommand command) {
        return code(VolumeDecider.decide(state, command, VolumeDecider.Facts.NONE));
    }

    private static VolumeEvent status(VolumeStatus status) {
        return new VolumeEvent.StatusChanged(status, null, null);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1 << 20, (1L << 30) - (1 << 20), (1L << 30) + 1, (64L << 40) + (1 << 20)})
    void aSizeIsAtLeastOneGibAndAWholeNumberOfMib(long bytes) {
        assertThat(code(new VolumeState.Absent(), new VolumeCommand.Create(VolumeSamples.definition("data", bytes))))
                .isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void aVolumeGrowsAndNeverShrinks_M3() {
        assertThat(events(LIVE, new VolumeCommand.Resize(30 * VolumeSamples.GIB)))
                .containsExactly(new VolumeEvent.Resized(30 * VolumeSamples.GIB));
        assertThat(events(LIVE, new VolumeCommand.Resize(20 * VolumeSamples.GIB)))
                .isEmpty();
        assertThat(code(LIVE, new VolumeCommand.Resize(19 * VolumeSamples.GIB))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(code(HELD, new VolumeCommand.Resize(30 * VolumeSamples.GIB))).isEqualTo(ErrorCode.RESOURCE_DELETED);
    }

    @Test
    void anAttachedVolumeIsNotDeleted_ST8() {
        assertThat(code(VolumeDecider.decide(LIVE, new VolumeCommand.Delete(true), new VolumeDecider.Facts("att_1"))))
                .isEqualTo(ErrorCode.VOLUME_IN_USE);
    }

    @Test
    void aVolumeWhoseNodeIsGoneKeepsItsPlaceAndIsDeletedAtOnce_D5() {
        VolumeEvent lost = events(LIVE, new VolumeCommand.Lose()).getFirst();
        VolumeState after = VolumeDecider.evolve(LIVE, lost);
        assertThat(after).isEqualTo(new VolumeState.Live(DATA, VolumeStatus.ERROR, VolumeDecider.NODE_DELETED));
        assertThat(events(after, new VolumeCommand.Lose())).isEmpty();
        VolumeState end = after;
        for (VolumeEvent event : events(after, new VolumeCommand.Delete(false))) {
            end = VolumeDecider.evolve(end, event);
        }
        assertThat(end).isEqualTo(GONE);
        end = HELD;
        for (VolumeEvent event : events(HELD, new VolumeCommand.Lose())) {
            end = VolumeDecider.evolve(end, event);
        }
        assertThat(end).isEqualTo(GONE);
        assertThat(VolumeDecider.evolve(
                        DELETING, events(DELETING, new VolumeCommand.Lose()).getFirst()))
                .isEqualTo(GONE);
        assertThat(events(GONE, new VolumeCommand.Lose())).isEmpty();
    }

    @Test
    void deletedBytesAreHeldUntilTheHoldEndsOrNobodyWantsThem_ST8() {
        assertThat(events(LIVE, new VolumeCommand.Delete(false))).containsExactly(new VolumeEvent.Deleted());
        assertThat(events(HELD, new VolumeCommand.Undelete())).containsExactly(new VolumeEvent.Undeleted());
        assertThat(events(HELD, new VolumeCommand.EndHold())).containsExactly(status(VolumeStatus.DELETING));
        VolumeEvent withBackups =
                new VolumeEvent.StatusChanged(VolumeStatus.DELETING, VolumeDecider.WITH_BACKUPS, null);
        assertThat(events(LIVE, new VolumeCommand.Delete(true)))
                .containsExactly(new VolumeEvent.Deleted(), withBackups);
        assertThat(events(HELD, new VolumeCommand.Delete(true))).containsExactly(withBackups);
        assertThat(events(LIVE, new VolumeCommand.EndHold())).isEmpty();
        for (VolumeState late : List.of(DELETING, GONE)) {
            assertThat(code(late, new VolumeCommand.Undelete())).isEqualTo(ErrorCode.RESOURCE_DELETED);
            assertThat(events(late, new VolumeCommand.Delete(false))).isEmpty();
        }
    }

    @Test
    void aNodeFreesNothingByItself_ST8() {
        VolumeCommand freed = new VolumeCommand.Report(VolumeStatus.DELETED, null, null);
        assertThat(events(LIVE, freed)).isEmpty();
        assertThat(events(HELD, freed)).isEmpty();
        assertThat(events(DELETING, freed)).containsExactly(status(VolumeStatus.DELETED));
    }

    @Test
    void aReportIsAnEventOnlyIfItIsNews() {
        assertThat(events(LIVE, new VolumeCommand.Report(VolumeStatus.AVAILABLE, null, null)))
                .isEmpty();
        assertThat(events(LIVE, new VolumeCommand.Report(VolumeStatus.ERROR, "io_error", "x")))
                .containsExactly(new VolumeEvent.StatusChanged(VolumeStatus.ERROR, "io_error", "x"));
        assertThat(events(DELETING, new VolumeCommand.Report(VolumeStatus.IN_USE, null, null)))
                .isEmpty();
    }

    /** For any order of commands, a freed volume never returns and a size never decreases. */
    @Test
    void anyOrderOfCommandsKeepsTheInvariants() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            VolumeState state = new VolumeState.Live(DATA, VolumeStatus.CREATING, null);
            long size = DATA.sizeBytes();
            for (int step = 0; step < 50; step++) {
                VolumeState before = state;
                for (VolumeEvent event : accepted(VolumeDecider.decide(
                        state, command(random), random.nextBoolean() ? VolumeDecider.Facts.NONE : attached()))) {
                    state = VolumeDecider.evolve(state, event);
                }
                if (before instanceof VolumeState.Gone) {
                    assertThat(state).as("seed %d", seed).isEqualTo(before);
                }
                if (before instanceof VolumeState.Deleting) {
                    assertThat(state).as("seed %d", seed).isNotInstanceOf(VolumeState.Live.class);
                }
                if (state instanceof VolumeState.Live(VolumeDefinition now, var status, var reason)) {
                    assertThat(now.sizeBytes()).as("seed %d", seed).isGreaterThanOrEqualTo(size);
                    size = now.sizeBytes();
                }
            }
        }
    }

    private static VolumeDecider.Facts attached() {
        return new VolumeDecider.Facts("att_1");
    }

    private static List<VolumeEvent> accepted(Decision<VolumeEvent> decision) {
        return decision instanceof Decision.Accepted<VolumeEvent>(List<VolumeEvent> events)
                ? events
                : new ArrayList<>();
    }

    private static VolumeCommand command(Random random) {
        VolumeStatus[] all = VolumeStatus.values();
        return switch (random.nextInt(6)) {
            case 0 -> new VolumeCommand.Resize((15 + random.nextInt(40)) * VolumeSamples.GIB);
            case 1 -> new VolumeCommand.Delete(random.nextInt(4) == 0);
            case 2 -> new VolumeCommand.Undelete();
            case 3 -> random.nextInt(4) == 0 ? new VolumeCommand.EndHold() : new VolumeCommand.Undelete();
            case 4 -> new VolumeCommand.Update("name" + random.nextInt(3), random.nextBoolean());
            default -> new VolumeCommand.Report(all[random.nextInt(all.length)], null, null);
        };
    }
}
