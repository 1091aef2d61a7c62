package dev.vt.cli.core;

import org.jspecify.annotations.Nullable;

/** Converts a time argument, either absolute or a duration ago, to an absolute time. */
public final class Times {
    private Times() {}

    public static @Nullable String absolute(Session session, @Nullable String text) {
        return text != null && text.matches("[0-9]+[smhd]")
                ? session.shell()
                        .clock()
                        .instant()
                        .minus(Durations.parse("--since", text))
                        .toString()
                : text;
    }
}
