package dev.vt.control.billing.metering;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.concurrent.TimeUnit;

/** An exact fraction of unit-months. One unit that is reserved for a whole month is 1, whatever the month's length. */
public record Quantity(BigDecimal numerator, BigDecimal denominator) {
    /** Returns the quantity of an amount of millicores, bytes or items over a whole month. */
    public static Quantity wholeMonth(Meter meter, long amount) {
        return new Quantity(BigDecimal.valueOf(amount), BigDecimal.valueOf(meter.unitSize));
    }

    static Quantity of(Meter meter, BigDecimal amountMicroseconds, YearMonth month) {
        long length = TimeUnit.DAYS.toMicros(month.lengthOfMonth());
        return new Quantity(
                amountMicroseconds, BigDecimal.valueOf(meter.unitSize).multiply(BigDecimal.valueOf(length)));
    }

    /** Multiplies exactly, and rounds once. */
    public BigDecimal times(BigDecimal factor, int decimals) {
        return numerator.multiply(factor).divide(denominator, decimals, RoundingMode.HALF_UP);
    }
}
