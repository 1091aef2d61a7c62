package dev.vt.agent.boot;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the signal names that an image's STOPSIGNAL may contain, such as {@code SIGQUIT}, {@code quit}, {@code 3} or
 * {@code SIGRTMIN+3}.
 */
final class SignalNames {
    static final int TERM = 15;

    /** Ordered by signal number, starting at 1. */
    private static final List<String> NAMES =
            List.of(("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD"
                            + " CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                    .split(" "));

    private static final Map<String, String> ALIASES = Map.of("IOT", "ABRT", "CLD", "CHLD", "POLL", "IO");
    private static final int RTMIN = 34;
    private static final int RTMAX = 64;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,2}");
    private static final Pattern REAL_TIME = Pattern.compile("RTMIN(?<up>\\+[0-9]{1,2})?|RTMAX(?<down>-[0-9]{1,2})?");

    private SignalNames() {}

    /** Returns the signal's number, or empty if the text is not a signal. */
    static OptionalInt number(String text) {
        String upper = text.strip().toUpperCase(Locale.ROOT);
        if (NUMBER.matcher(upper).matches()) {
            return within(Integer.parseInt(upper), 1);
        }
        String name = upper.startsWith("SIG") ? upper.substring(3) : upper;
        Matcher realTime = REAL_TIME.matcher(name);
        if (realTime.matches()) {
            boolean fromMin = name.startsWith("RTMIN");
            String offset = realTime.group(fromMin ? "up" : "down");
            return within((fromMin ? RTMIN : RTMAX) + (offset == null ? 0 : Integer.parseInt(offset)), RTMIN);
        }
        return within(NAMES.indexOf(ALIASES.getOrDefault(name, name)) + 1, 1);
    }

    private static OptionalInt within(int number, int lowest) {
        return number >= lowest && number <= RTMAX ? OptionalInt.of(number) : OptionalInt.empty();
    }
}
