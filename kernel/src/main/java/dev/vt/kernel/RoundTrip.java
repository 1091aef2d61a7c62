package dev.vt.kernel;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The smoothed round-trip time of one path: the median of its latest samples. Unlike an average, it ignores the samples that a
 * retransmission or a handshake has delayed. Immutable.
 *
 * @param samples oldest first
 */
public record RoundTrip(List<Duration> samples) {
    public static final RoundTrip UNKNOWN = new RoundTrip(List.of());

    private static final int MAX_SAMPLES = 7;

    public RoundTrip {
        samples = List.copyOf(samples);
    }

    public RoundTrip with(Duration sample) {
        Stream<Duration> retained = samples.stream().skip(Math.max(0, samples.size() + 1 - MAX_SAMPLES));
        return new RoundTrip(Stream.concat(retained, Stream.of(sample)).toList());
    }

    public Optional<Duration> smoothed() {
        return median(samples);
    }

    /** Returns the lower of the two middle values of an even number, because errors only ever add time. */
    public static Optional<Duration> median(Collection<Duration> times) {
        return times.stream().sorted().skip(Math.max(0, times.size() - 1) / 2).findFirst();
    }
}
