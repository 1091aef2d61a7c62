package dev.vt.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Optional;

/**
 * The {@code HEALTHCHECK} of an image. A number is 0 where the image does not set it.
 *
 * @param command the words of the command; never empty
 */
@JsonNaming(SnakeCaseStrategy.class)
public record ImageHealthCheck(
        List<String> command, int intervalSeconds, int timeoutSeconds, int startPeriodSeconds, int retries) {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    public ImageHealthCheck {
        command = List.copyOf(command);
    }

    /** Reads the member {@code Healthcheck} of Docker's image configuration; empty if it is absent or off. */
    static Optional<ImageHealthCheck> ofDocker(JsonNode check) {
        List<String> command =
                command(check.path("Test").valueStream().map(JsonNode::asText).toList());
        return command.isEmpty()
                ? Optional.empty()
                : Optional.of(new ImageHealthCheck(
                        command,
                        seconds(check.path("Interval")),
                        seconds(check.path("Timeout")),
                        seconds(check.path("StartPeriod")),
                        Math.max(0, check.path("Retries").asInt())));
    }

    /** Returns the command of a test that starts with {@code CMD} or {@code CMD-SHELL}; empty for any other. */
    public static List<String> command(List<String> test) {
        if (test.size() < 2) {
            return List.of();
        }
        List<String> rest = test.subList(1, test.size());
        return switch (test.getFirst()) {
            case "CMD" -> rest;
            case "CMD-SHELL" -> List.of("/bin/sh", "-c", String.join(" ", rest));
            default -> List.of();
        };
    }

    private static int seconds(JsonNode nanos) {
        return Math.clamp(Math.ceilDiv(nanos.asLong(), NANOS_PER_SECOND), 0, Integer.MAX_VALUE);
    }
}
