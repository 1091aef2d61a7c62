package dev.vt.control.compute.workload;

import dev.vt.control.apps.release.PinnedImage;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.apps.release.Releases;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.ProcessSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Looks up a release's settings for one process type, with the overrides for an environment name applied. Releases are
 * immutable, so results are cached. Thread-safe; the cache is bounded.
 */
public final class EffectiveProcess {
    private static final int CACHED = 2048;

    private final Map<Key, Optional<Found>> cache = Collections.synchronizedMap(new LinkedHashMap<>(64, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Optional<Found>> eldest) {
            return size() > CACHED;
        }
    });

    private record Key(String releaseId, String envName, String processType) {}

    /**
     * The settings and image of a process.
     *
     * @param platforms the platforms for which the image has a manifest
     * @param manifestHash the hash of the release's manifest
     */
    public record Found(
            ProcessSpec process,
            String imageRef,
            String imageDigest,
            List<PlatformDigest> platforms,
            String manifestHash,
            ProcessPorts ports) {
        public Found {
            platforms = List.copyOf(platforms);
        }

        /** For a process that serves no port. */
        Found(
                ProcessSpec process,
                String imageRef,
                String imageDigest,
                List<PlatformDigest> platforms,
                String manifestHash) {
            this(process, imageRef, imageDigest, platforms, manifestHash, ProcessPorts.NONE);
        }

        Optional<PlatformDigest> platform(String arch) {
            return platforms.stream()
                    .filter(platform ->
                            platform.os().equals("linux") && platform.arch().equals(arch))
                    .findFirst();
        }
    }

    /** Returns empty if the release does not exist or has no such process type. */
    public Optional<Found> find(Handle handle, String releaseId, String envName, String processType) {
        Key key = new Key(releaseId, envName, processType);
        Optional<Found> known = cache.get(key);
        if (known == null) {
            known = read(handle, releaseId, envName, processType);
            if (known.isPresent()) {
                cache.put(key, known);
            }
        }
        return known;
    }

    /** Like {@link #find}, but bypasses the cache. For projections. */
    public static Optional<Found> read(Handle handle, String releaseId, String envName, String processType) {
        return Releases.find(handle, releaseId).flatMap(release -> {
            EffectiveManifest effective = release.manifest().effective(envName);
            PinnedImage image = release.images().of(processType);
            return effective
                    .process(processType)
                    .map(process -> new Found(
                            process,
                            image.imageRef(),
                            image.imageDigest(),
                            image.resolvedDigests(),
                            release.manifestHash(),
                            ProcessPorts.of(release.manifest(), effective, process)));
        });
    }
}
