package dev.vt.edge.table;

import java.time.Duration;

/**
 * The policy for temporarily ejecting a backend whose connects fail.
 *
 * @param failures the number of failures within ten seconds that eject it, 1 to 100
 * @param first the duration of the first ejection, which doubles each time
 * @param longest the maximum duration of an ejection
 */
public record Ejection(int failures, Duration first, Duration longest) {
    public static final Ejection STANDARD = new Ejection(3, Duration.ofSeconds(5), Duration.ofSeconds(60));
}
