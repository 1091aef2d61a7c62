package dev.vt.cli.launch.convert;

import dev.vt.kernel.DurationText;
import dev.vt.manifest.Sizes;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Converts single values. Each method returns empty for a value that the manifest cannot express. */
public final class Values {
    private static final long MIN_MEMORY_BYTES = 64L << 20;

    private Values() {}

    /** Converts text to a valid name of an app, process or volume; empty if it has no letter. */
    public static Optional<String> name(String text) {
        String slug =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^[^a-z]+", "");
        return Optional.of(slug.substring(0, Math.min(slug.length(), 32)).replaceFirst("-$", ""))
                .filter(name -> !name.isEmpty());
    }

    static Function<String, Optional<Integer>> integer(int min, int max) {
        return text -> Optional.of(text)
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .filter(number -> number >= min && number <= max);
    }

    static Optional<Integer> port(String text) {
        return integer(1, 65_535).apply(text);
    }

    /** @param defaultUnit the unit of a plain number */
    static Function<String, Optional<Integer>> seconds(String defaultUnit, int min, int max) {
        return text -> DurationText.parse(text.matches("[0-9]+") ? text + defaultUnit : text)
                .map(duration -> Math.ceilDiv(duration.toMillis(), 1000))
                .filter(seconds -> seconds >= min && seconds <= max)
                .map(Long::intValue);
    }

    /** @param defaultUnit the unit of a plain number; empty for bytes */
    static Function<String, Optional<String>> size(String defaultUnit) {
        return text -> {
            long bytes = defaultUnit.isEmpty() && text.matches("[0-9]{1,15}")
                    ? Long.parseLong(text) >> 20 << 20
                    : Sizes.parse(text.matches("[0-9]+") ? text + defaultUnit : text)
                            .orElse(0);
            return bytes < MIN_MEMORY_BYTES ? Optional.empty() : Optional.of(Sizes.text(bytes));
        };
    }

    /** Converts a limit of Docker, and raises it to what a VM needs. */
    static Optional<String> memory(String text) {
        return size("").apply(text.replaceFirst("(?i)(?<=\\d)b$", ""))
                .or(() -> Optional.of(Sizes.text(MIN_MEMORY_BYTES))
                        .filter(_ -> text.matches("(?i)\\d{1,8}b?|\\d{1,5}kb?|\\d{1,2}mi?b?")));
    }

    static Optional<BigDecimal> cores(String text) {
        return Optional.of(text)
                .filter(number -> number.matches("[0-9]{1,2}(\\.[0-9]{1,3})?"))
                .map(BigDecimal::new)
                .filter(cores -> cores.doubleValue() >= 0.05 && cores.doubleValue() <= 64);
    }

    static Optional<String> signal(String text) {
        return Optional.of(text.toUpperCase(Locale.ROOT).replaceFirst("^SIG", ""))
                .filter(Set.of("TERM", "INT", "QUIT", "HUP")::contains);
    }
}
