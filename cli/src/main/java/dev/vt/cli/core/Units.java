package dev.vt.cli.core;

import dev.vt.kernel.DurationText;
import dev.vt.manifest.Sizes;
import java.time.Duration;
import java.util.OptionalLong;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converters for flags whose plain number has a fixed unit. They also accept a size or a duration, which is rounded up to
 * that unit.
 */
public final class Units {
    private Units() {}

    /** Accepts {@code 512} and {@code 0.5Gi}. */
    public static final class Mebibytes implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return count(text, Sizes.parse(text), 1 << 20, "a number of MiB, or a size such as 512Mi");
        }
    }

    /** Accepts {@code 120} and {@code 2m}. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return count(text, millis(text), 1000, "a number of seconds, or a duration such as 2m");
        }
    }

    /** Accepts {@code 14} and {@code 2 weeks}. */
    public static final class Days implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return count(
                    text, millis(text), Duration.ofDays(1).toMillis(), "a number of days, or a duration such as 7d");
        }
    }

    private static OptionalLong millis(String text) {
        return DurationText.parse(text).stream().mapToLong(Duration::toMillis).findFirst();
    }

    private static int count(String text, OptionalLong amount, long unit, String expected) {
        try {
            return amount.isPresent()
                    ? Math.toIntExact(Math.ceilDiv(amount.getAsLong(), unit))
                    : Integer.parseInt(text);
        } catch (NumberFormatException | ArithmeticException e) {
            throw new TypeConversionException("expected " + expected + ", got '" + text + "'");
        }
    }
}
