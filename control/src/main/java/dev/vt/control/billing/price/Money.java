package dev.vt.control.billing.price;

import dev.vt.control.framework.http.Checks;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Amounts of money, which are decimal strings in the API and in events. */
public final class Money {
    public static final String PATTERN = "^[0-9]{1,12}([.][0-9]{1,6})?$";

    private Money() {}

    public static void checkAmount(Checks checks, String path, @Nullable String amount) {
        checks.that(
                amount == null || amount.matches(PATTERN),
                path,
                "must be an amount such as 4 or 0.15, with at most 12 digits and 6 decimals");
    }

    /** Returns the decimals of a currency's minor unit, or empty if the code is not that of a currency. */
    static OptionalInt decimals(String code) {
        return Currency.availableCurrencies()
                .filter(currency -> currency.getCurrencyCode().equals(code))
                .mapToInt(Currency::getDefaultFractionDigits)
                .filter(digits -> digits >= 0)
                .findFirst();
    }

    /** Returns an amount with at least this many decimals, and without further trailing zeros. */
    public static String normalize(String amount, int decimals) {
        BigDecimal value = new BigDecimal(amount).stripTrailingZeros();
        return value.setScale(Math.max(decimals, value.scale()), RoundingMode.UNNECESSARY)
                .toPlainString();
    }
}
