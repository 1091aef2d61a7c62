package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttachmentDeciderTest {
    private static final VolumeState LIVE =
            new VolumeState.Live(VolumeSamples.definition("data", VolumeSamples.GIB), VolumeStatus.AVAILABLE, null);
    private static final AttachmentDecider.Facts FREE = new AttachmentDecider.Facts(true, 1, LIVE, null, List.of());

    private static AttachmentDefinition at(String path) {
        return new AttachmentDefinition("vol_data", "db", path, false, VolumeDefinition.API, null);
    }

    private static ErrorCode refused(AttachmentDefinition wanted, AttachmentDecider.Facts facts) {
        return AttachmentDecider.create(wanted, facts) instanceof Decision.Refused<AttachmentEvent>(Problem problem)
                ? problem.code()
                : ErrorCode.INTERNAL;
    }

    private static AttachmentDecider.Facts others(String home, String fsUuid) {
        return new AttachmentDecider.Facts(
                true, 1, LIVE, null, List.of(new AttachmentDecider.Neighbour("vol_other", home, fsUuid, "/other")));
    }

    @Test
    void aFreeVolumeGoesToAProcessWithOneInstance() {
        assertThat(AttachmentDecider.create(at("/data"), FREE))
                .isEqualTo(Decision.accept(new AttachmentEvent.Created(at("/data"))));
        assertThat(refused(at("/data"), new AttachmentDecider.Facts(true, 2, LIVE, null, List.of())))
                .isEqualTo(ErrorCode.VOLUME_REPLICA_LIMIT);
        assertThat(refused(at("/data"), new AttachmentDecider.Facts(true, 1, LIVE, "att_1", List.of())))
                .isEqualTo(ErrorCode.VOLUME_IN_USE);
        assertThat(refused(at("/data"), new AttachmentDecider.Facts(false, 0, LIVE, null, List.of())))
                .isEqualTo(ErrorCode.UNKNOWN_PROCESS_TYPE);
        assertThat(refused(at("/data"), new AttachmentDecider.Facts(true, 1, new VolumeState.Gone(), null, List.of())))
                .isEqualTo(ErrorCode.RESOURCE_DELETED);
    }

    @Test
    void allVolumesOfAProcessHaveOneHome() {
        assertThat(refused(at("/data"), others("node_b", "x"))).isEqualTo(ErrorCode.VOLUME_CONSTRAINTS_INVALID);
        assertThat(refused(at("/data"), others("node_a", VolumeWriter.fsUuid("vol_data"))))
                .as("a clone beside its origin")
                .isEqualTo(ErrorCode.VOLUME_CONSTRAINTS_INVALID);
        assertThat(AttachmentDecider.create(at("/data"), others("node_a", "x"))).isInstanceOf(Decision.Accepted.class);
    }

    @Test
    void aProcessMountsAtMostEight() {
        List<AttachmentDecider.Neighbour> eight =
                Collections.nCopies(8, new AttachmentDecider.Neighbour("vol_other", "node_a", "x", "/other"));
        assertThat(refused(at("/data"), new AttachmentDecider.Facts(true, 1, LIVE, null, eight)))
                .isEqualTo(ErrorCode.VOLUME_CONSTRAINTS_INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "/", "/proc/x", "/run", "/a/../b", "/other", "/other/below"})
    void aMountPathMustBeOneThatInitAccepts(String path) {
        assertThat(refused(at(path), others("node_a", "x"))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void aVolumeInUseIsDetachedOnlyWithDrain() {
        assertThat(AttachmentDecider.delete(false, "inst_1", false)).isInstanceOf(Decision.Refused.class);
        assertThat(AttachmentDecider.delete(false, "inst_1", true))
                .isEqualTo(Decision.accept(new AttachmentEvent.Deleted()));
        assertThat(AttachmentDecider.delete(false, null, false))
                .isEqualTo(Decision.accept(new AttachmentEvent.Deleted()));
        assertThat(AttachmentDecider.delete(true, null, false)).isEqualTo(Decision.unchanged());
    }

    @Test
    void nothingIsReplacedUnderARunningInstance() {
        assertThat(AttachmentDecider.replacing("db", "inst_1"))
                .hasValueSatisfying(problem -> assertThat(problem.code()).isEqualTo(ErrorCode.VOLUME_IN_USE));
        assertThat(AttachmentDecider.replacing("db", null)).isEmpty();
    }
}
