package dev.vt.control.cluster.config.section;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a component of a section as a configuration key. The key's name is the component's name in snake
 * case plus its unit: {@code suspectAfter} in seconds is {@code suspect_after_seconds}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Key {
    /** The unit of a {@code Duration} key. */
    enum Unit {
        NONE(0, ""),
        MS(1, "_ms"),
        SECONDS(1000, "_seconds"),
        MINUTES(60_000, "_minutes"),
        HOURS(3_600_000, "_hours"),
        DAYS(86_400_000, "_days");

        private final long millis;
        private final String suffix;

        Unit(long millis, String suffix) {
            this.millis = millis;
            this.suffix = suffix;
        }

        public long millis() {
            return millis;
        }

        public String suffix() {
            return suffix;
        }
    }

    /** The default of a numeric key, in its unit. For a boolean key, 1 means true. */
    long value() default 0;

    long min() default 0;

    long max() default Long.MAX_VALUE;

    Unit unit() default Unit.NONE;

    /** The default of a string key or a list of strings. */
    String[] words() default {};

    /** The allowed values of an enumerated key. */
    String[] oneOf() default {};

    /**
     * The regular expression that a string, or each of a list's at most eight strings, must match. Empty for an
     * enumerated key.
     */
    String form() default "";

    /** Whether a change takes effect only when a server restarts. */
    boolean restart() default false;

    /**
     * Why the key has no effect. Such a key stays accepted, with a warning. If this is empty, a test checks that some
     * code reads the key.
     */
    String noEffect() default "";
}
