package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.manifest.Manifest;
import java.util.List;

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

        static Created of(int number, String imageRef, ReleaseImage image, Manifest manifest) {
            return new Created(
                    number,
                    imageRef,
                    image.digest(),
                    image.platforms(),
                    image.config(),
                    manifest.schemaVersion(),
                    manifest.hash(),
                    manifest.normalized());
        }
    }
}
