package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.manifest.Manifest;
import java.util.List;
import java.util.Map;

/** The events of a release. */
sealed interface ReleaseEvent {
    EventCodec<ReleaseEvent> CODEC = EventCodec.of(ReleaseEvent.class, "release");

    /** @param number consecutive within the app, from 1 */
    @EventType(value = "release.created", handWrittenSchema = true)
    record Created(
            int number,
            String imageRef,
            String imageDigest,
            List<ReleaseImage.PlatformDigest> resolvedDigests,
            JsonNode imageConfig,
            String manifestSchemaVersion,
            String manifestHash,
            JsonNode manifest)
            implements ReleaseEvent {
        public Created {
            resolvedDigests = List.copyOf(resolvedDigests);
        }

        static Created of(int number, PinnedImage image, Manifest manifest) {
            return new Created(
                    number,
                    image.imageRef(),
                    image.imageDigest(),
                    image.resolvedDigests(),
                    image.imageConfig(),
                    manifest.schemaVersion(),
                    manifest.hash(),
                    manifest.normalized());
        }
    }

    /**
     * Follows {@link Created} in its batch. It is not a field of that event, so that it is refused while a server runs a version that would start
     * every process from the image of the app.
     */
    @EventType(value = "release.process_images_pinned", handWrittenSchema = true)
    record ProcessImagesPinned(Map<String, PinnedImage> images) implements ReleaseEvent {
        public ProcessImagesPinned {
            images = Map.copyOf(images);
        }
    }
}
