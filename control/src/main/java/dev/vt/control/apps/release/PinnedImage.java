package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * An image of a release, in the form of its events and responses.
 *
 * @param imageRef the reference as the user wrote it
 */
@JsonNaming(SnakeCaseStrategy.class)
public record PinnedImage(
        String imageRef, String imageDigest, List<ReleaseImage.PlatformDigest> resolvedDigests, JsonNode imageConfig) {
    public PinnedImage {
        resolvedDigests = List.copyOf(resolvedDigests);
    }

    static PinnedImage of(String reference, ReleaseImage image) {
        return new PinnedImage(reference, image.digest(), image.platforms(), image.config());
    }

    public ReleaseImage image() {
        return new ReleaseImage(imageDigest, resolvedDigests, imageConfig);
    }
}
