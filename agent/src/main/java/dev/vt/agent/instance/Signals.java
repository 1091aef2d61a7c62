package dev.vt.agent.instance;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Linux signals as an image's STOPSIGNAL may name them: {@code SIGQUIT}, {@code quit}, {@code 3} or {@code SIGRTMIN+3}. Pure. */
final class Signals {
    static final int TERM = 15;

    /** In the order of their numbers, from 1. */
    private static final List<String> NAMES =
            List.of(("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD"
                            + " CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                    .split(" "));

    private static final Map<String, String> ALIASES = Map.of("IOT", "ABRT", "CLD", "CHLD", "POLL", "IO");
    private static final int RTMIN = 34;
    private static final int RTMAX = 64;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,2}");
    private static final Pattern REAL_TIME = Pattern.compile("RTMIN(?<up>\\+[0-9]{1,2})?|RTMAX(?<down>-[0-9]{1,2})?");

    private Signals() {}

    /** Empty if the text names no signal. */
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
