package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.ArrayList;
import java.util.List;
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
    void aVolumeGrowsAndNeverShrinks() {
        assertThat(events(LIVE, new VolumeCommand.Resize(30 * VolumeSamples.GIB)))
                .containsExactly(new VolumeEvent.Resized(30 * VolumeSamples.GIB));
        assertThat(events(LIVE, new VolumeCommand.Resize(20 * VolumeSamples.GIB)))
                .isEmpty();
        assertThat(code(LIVE, new VolumeCommand.Resize(19 * VolumeSamples.GIB))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(code(HELD, new VolumeCommand.Resize(30 * VolumeSamples.GIB))).isEqualTo(ErrorCode.RESOURCE_DELETED);
    }

    @Test
    void growthInUseIsPendingUntilTheNodeReportsTheNewSizeOrAReason() {
        VolumeState used = new VolumeState.Live(DATA, VolumeStatus.IN_USE, null);
        assertThat(events(used, new VolumeCommand.Resize(30 * VolumeSamples.GIB))
                        .getLast())
                .hasFieldOrPropertyWithValue("reasonCode", Volume.GROWTH_PENDING);

        VolumeState pending = new VolumeState.Live(DATA, VolumeStatus.IN_USE, Volume.GROWTH_PENDING);
        long old = DATA.sizeBytes() / 2;
        assertThat(events(pending, new VolumeCommand.Report(VolumeStatus.IN_USE, null, null, old)))
                .isEmpty();
        assertThat(events(pending, new VolumeCommand.Report(VolumeStatus.IN_USE, null, null, DATA.sizeBytes())))
                .containsExactly(status(VolumeStatus.IN_USE));
        assertThat(events(
                        pending, new VolumeCommand.Report(VolumeStatus.IN_USE, "volume_restart_required", "why", old)))
                .containsExactly(new VolumeEvent.StatusChanged(VolumeStatus.IN_USE, "volume_restart_required", "why"));
        assertThat(events(pending, new VolumeCommand.Report(VolumeStatus.AVAILABLE, null, null, old)))
                .containsExactly(status(VolumeStatus.AVAILABLE));
    }

    @Test
    void anAttachedVolumeIsNotDeleted() {
        assertThat(code(VolumeDecider.decide(LIVE, new VolumeCommand.Delete(true), new VolumeDecider.Facts("att_1"))))
                .isEqualTo(ErrorCode.VOLUME_IN_USE);
    }

    @Test
    void aVolumeWhoseNodeIsGoneKeepsItsPlaceAndIsDeletedAtOnce() {
        assertThat(events(LIVE, new VolumeCommand.Lose()))
                .singleElement()
                .isInstanceOfSatisfying(VolumeEvent.StatusChanged.class, changed -> {
                    assertThat(changed.status()).isEqualTo(VolumeStatus.ERROR);
                    assertThat(changed.reasonCode()).isEqualTo(VolumeDecider.NODE_DELETED);
                });

        VolumeState lost = new VolumeState.Live(DATA, VolumeStatus.ERROR, VolumeDecider.NODE_DELETED);
        VolumeEvent freed = new VolumeEvent.StatusChanged(VolumeStatus.DELETED, VolumeDecider.NODE_DELETED, null);
        assertThat(events(lost, new VolumeCommand.Lose())).isEmpty();
        assertThat(events(lost, new VolumeCommand.Delete(false)))
                .containsExactly(new VolumeEvent.Deleted(), status(VolumeStatus.DELETING), freed);
        assertThat(events(HELD, new VolumeCommand.Lose())).containsExactly(status(VolumeStatus.DELETING), freed);
        assertThat(events(DELETING, new VolumeCommand.Lose())).containsExactly(freed);
        assertThat(events(GONE, new VolumeCommand.Lose())).isEmpty();
    }

    @Test
    void deletedDataIsRetainedUntilTheHoldEndsOrIsSkipped() {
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
    void aNodeReportCannotDeleteALiveVolume() {
        VolumeCommand freed = new VolumeCommand.Report(VolumeStatus.DELETED, null, null);
        assertThat(events(LIVE, freed)).isEmpty();
        assertThat(events(HELD, freed)).isEmpty();
        assertThat(events(DELETING, freed)).containsExactly(status(VolumeStatus.DELETED));
    }

    @Test
    void aReportIsAnEventOnlyIfItChangesTheStatus() {
        assertThat(events(LIVE, new VolumeCommand.Report(VolumeStatus.AVAILABLE, null, null)))
                .isEmpty();
        assertThat(events(LIVE, new VolumeCommand.Report(VolumeStatus.ERROR, "io_error", "x")))
                .containsExactly(new VolumeEvent.StatusChanged(VolumeStatus.ERROR, "io_error", "x"));
        assertThat(events(DELETING, new VolumeCommand.Report(VolumeStatus.IN_USE, null, null)))
                .isEmpty();
    }

    /** Each step preserves these invariants, so any sequence of commands does. */
    @Test
    void noCommandRevivesAFreedVolumeOrShrinksOne() {
        for (VolumeCommand command : commands()) {
            assertThat(possibleEvents(GONE, command)).as("%s", command).isEmpty();
            assertThat(possibleEvents(DELETING, command))
                    .as("%s", command)
                    .allMatch(event -> event instanceof VolumeEvent.StatusChanged changed
                            && changed.status() == VolumeStatus.DELETED);
            for (VolumeStatus status : VolumeStatus.values()) {
                for (VolumeState state :
                        List.of(new VolumeState.Live(DATA, status, null), new VolumeState.Held(DATA, status, null))) {
                    assertThat(possibleEvents(state, command))
                            .as("%s in %s", command, state)
                            .noneMatch(event -> event instanceof VolumeEvent.Created
                                    || (event instanceof VolumeEvent.Resized(long size) && size < DATA.sizeBytes()));
                }
            }
        }
    }

    /** Returns the events for an attached and for an unattached volume. */
    private static List<VolumeEvent> possibleEvents(VolumeState state, VolumeCommand command) {
        List<VolumeEvent> all = new ArrayList<>();
        for (VolumeDecider.Facts facts : List.of(VolumeDecider.Facts.NONE, new VolumeDecider.Facts("att_1"))) {
            if (VolumeDecider.decide(state, command, facts)
                    instanceof Decision.Accepted<VolumeEvent>(List<VolumeEvent> events)) {
                all.addAll(events);
            }
        }
        return all;
    }

    private static List<VolumeCommand> commands() {
        List<VolumeCommand> all = new ArrayList<>(List.of(
                new VolumeCommand.Create(VolumeSamples.definition("data", VolumeSamples.GIB)),
                new VolumeCommand.Update("other", true),
                new VolumeCommand.Update("data", false),
                new VolumeCommand.Adopt("node_2", "default"),
                new VolumeCommand.Delete(true),
                new VolumeCommand.Delete(false),
                new VolumeCommand.Undelete(),
                new VolumeCommand.EndHold(),
                new VolumeCommand.Lose()));
        for (long gib = 15; gib < 55; gib++) {
            all.add(new VolumeCommand.Resize(gib * VolumeSamples.GIB));
        }
        for (VolumeStatus status : VolumeStatus.values()) {
            all.add(new VolumeCommand.Report(status, null, null));
        }
        return all;
    }
}
