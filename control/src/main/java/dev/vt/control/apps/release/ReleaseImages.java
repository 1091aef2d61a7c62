package dev.vt.control.apps.release;

import dev.vt.manifest.Manifest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The images of a release.
 *
 * @param app the image of every process that has none of its own
 * @param processes the own images, by process type
 */
public record ReleaseImages(PinnedImage app, Map<String, PinnedImage> processes) {
    public ReleaseImages {
        processes = Collections.unmodifiableMap(new TreeMap<>(processes));
    }

    /** Resolves each reference once, so that processes with the same tag get the same digest. */
    public static ReleaseImages resolve(String appReference, Manifest manifest, Function<String, ReleaseImage> lookup) {
        Map<String, PinnedImage> known = new HashMap<>();
        Function<String, PinnedImage> pin = reference -> PinnedImage.of(reference, lookup.apply(reference));
        PinnedImage app = known.computeIfAbsent(appReference, pin);
        Map<String, PinnedImage> processes = new HashMap<>();
        manifest.processImages()
                .forEach((process, reference) -> processes.put(process, known.computeIfAbsent(reference, pin)));
        return new ReleaseImages(app, processes);
    }

    public PinnedImage of(String processType) {
        return processes.getOrDefault(processType, app);
    }

    public List<PinnedImage> all() {
        return Stream.concat(Stream.of(app), processes.values().stream()).toList();
    }

    public SortedMap<String, String> processDigests() {
        SortedMap<String, String> digests = new TreeMap<>();
        processes.forEach((process, image) -> digests.put(process, image.imageDigest()));
        return digests;
    }
}
