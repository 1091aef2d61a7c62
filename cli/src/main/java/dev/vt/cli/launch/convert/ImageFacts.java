package dev.vt.cli.launch.convert;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an image declares.
 *
 * @param ports the TCP ports of {@code EXPOSE}, sorted
 * @param volumes the paths of {@code VOLUME}
 */
public record ImageFacts(List<Integer> ports, List<String> volumes) {
    public static final ImageFacts NONE = new ImageFacts(List.of(), List.of());

    public ImageFacts {
        ports = List.copyOf(ports);
        volumes = List.copyOf(volumes);
    }

    /** Looks up an image. */
    @FunctionalInterface
    public interface Source {
        /** @param reference null for the image that the Dockerfile builds */
        ImageFacts of(@Nullable String reference) throws IOException;
    }
}
