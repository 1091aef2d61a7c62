package dev.vt.control.apps.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.manifest.Manifest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleaseDeciderTest {
    private static final ReleaseEvent.Created EVENT = ReleaseEventCodecTest.created();
    private static final ReleaseCommand.Create COMMAND = new ReleaseCommand.Create(
            new ReleaseImages(
                    new PinnedImage(
                            EVENT.imageRef(), EVENT.imageDigest(), EVENT.resolvedDigests(), EVENT.imageConfig()),
                    Map.of()),
            Manifest.ofNormalized(EVENT.manifest()));
    private static final ReleaseState ABSENT = new ReleaseState.Absent();

    private static Decision<ReleaseEvent> decide(ReleaseState state, ReleaseDecider.Facts facts) {
        return ReleaseDecider.decide(state, COMMAND, facts);
    }

    @Test
    void aNewContentGetsTheNextNumber() {
        assertThat(decide(ABSENT, new ReleaseDecider.Facts(ABSENT, 12, 100))).isEqualTo(Decision.accept(EVENT));
    }

    @Test
    void aKnownContentIsUnchanged() {
        ReleaseState known = new ReleaseState.Released(12, EVENT.imageDigest(), EVENT.manifestHash());
        assertThat(decide(ABSENT, new ReleaseDecider.Facts(known, 13, 100))).isEqualTo(Decision.unchanged());
    }

    @Test
    void aHugeImageConfigurationIsRefused() {
        Decision<ReleaseEvent> decision = decide(ABSENT, new ReleaseDecider.Facts(ABSENT, 1, 70_000));
        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.problem().code()).isEqualTo(ErrorCode.IMAGE_UNSUPPORTED));
    }
}
