package dev.vt.control.apps.release;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Map;

/** Decides the events or the refusal for a release command. Pure. */
final class ReleaseDecider {
    /** The whole event must stay below the event log's limit of 256 KiB. */
    private static final int MAX_CONFIG_BYTES = 64 << 10;

    /**
     * @param known the app's release with the same content, or {@link ReleaseState.Absent}
     * @param nextNumber the app's next release number
     * @param configBytes the total size of the image configurations
     */
    record Facts(ReleaseState known, int nextNumber, int configBytes) {}

    private ReleaseDecider() {}

    static Decision<ReleaseEvent> decide(ReleaseState state, ReleaseCommand command, Facts facts) {
        return switch (command) {
            case ReleaseCommand.Create create -> {
                if (facts.known() instanceof ReleaseState.Released) {
                    yield Decision.unchanged();
                }
                if (!(state instanceof ReleaseState.Absent)) {
                    yield Decision.refuse(ErrorCode.INVALID_STATE, "the release already exists");
                }
                if (facts.configBytes() > MAX_CONFIG_BYTES) {
                    yield Decision.refuse(
                            ErrorCode.IMAGE_UNSUPPORTED, "the configuration of the image is larger than 64 KiB");
                }
                ReleaseEvent created = ReleaseEvent.Created.of(
                        facts.nextNumber(), create.images().app(), create.manifest());
                Map<String, PinnedImage> own = create.images().processes();
                yield Decision.accept(
                        own.isEmpty() ? List.of(created) : List.of(created, new ReleaseEvent.ProcessImagesPinned(own)));
            }
        };
    }
}
