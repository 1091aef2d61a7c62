package dev.vt.cli.launch.convert;

import dev.vt.images.ImageHealthCheck;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an image declares.
 *
 * @param ports the TCP ports of {@code EXPOSE}, sorted
 * @param volumes the paths of {@code VOLUME}
 * @param healthCheck null if it has no {@code HEALTHCHECK}
 */
public record ImageFacts(
        List<Integer> ports, List<String> volumes, @Nullable ImageHealthCheck healthCheck) {
    public static final ImageFacts NONE = new ImageFacts(List.of(), List.of(), null);

    public ImageFacts {
        ports = List.copyOf(ports);
        volumes = List.copyOf(volumes);
    }

    /** Returns the TCP ports among the arguments of {@code EXPOSE}, sorted. */
    public static List<Integer> tcpPorts(Stream<String> exposed) {
        return exposed.flatMap(port -> Values.port(port.replaceFirst("/tcp$", "")).stream())
                .sorted()
                .toList();
    }

    /** Looks up an image. */
    @FunctionalInterface
    public interface Source {
        /** @param reference null for the image that the Dockerfile builds */
        ImageFacts of(@Nullable String reference) throws IOException;
    }
}
