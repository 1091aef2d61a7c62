package dev.vt.control.apps.release;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Map;
import java.util.Set;

/** Maps a failed registry request to an API error; {@code details.cause} has the same code as an instance's detail. */
public final class ImageProblems {
    /** Causes of {@code registry_unavailable} that clients should not retry. */
    private static final Set<ImageFailure> PERMANENT =
            Set.of(ImageFailure.PRIVATE_ADDRESS, ImageFailure.UNTRUSTED_CERTIFICATE, ImageFailure.TLS);

    private ImageProblems() {}

    static Problem of(ImageException e) {
        return switch (e.failure()) {
            case NOT_FOUND -> of(ErrorCode.IMAGE_NOT_FOUND, e).withHint("push the image, or correct its name and tag");
            case AUTH -> of(ErrorCode.IMAGE_NOT_FOUND, e);
            case UNSUPPORTED,
                    DIGEST_MISMATCH,
                    TOO_LARGE_COMPRESSED,
                    TOO_LARGE_UNCOMPRESSED,
                    TOO_MANY_LAYERS,
                    TOO_MANY_ENTRIES,
                    LAYER_INVALID -> of(ErrorCode.IMAGE_UNSUPPORTED, e);
            case NETWORK,
                    TIMEOUT,
                    UNKNOWN_HOST,
                    CONNECTION_REFUSED,
                    PRIVATE_ADDRESS,
                    UNTRUSTED_CERTIFICATE,
                    TLS,
                    RATE_LIMITED,
                    BUILDER,
                    DISK_FULL -> of(ErrorCode.REGISTRY_UNAVAILABLE, e);
        };
    }

    public static Problem of(ErrorCode code, ImageException e) {
        String cause = e.failure().detail();
        Problem problem = Problem.of(code, String.valueOf(e.getMessage()))
                .withDetails(
                        PERMANENT.contains(e.failure())
                                ? Map.of("cause", cause, "permanent", true)
                                : Map.of("cause", cause));
        return e.fix().map(problem::withHint).orElse(problem);
    }
}
