package dev.vt.cli.rollout;

import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;

/** Describes the sleep status in an instance document of the API. */
public final class SleepText {
    private SleepText() {}

    /** Returns the status for a table cell, which is {@code sleeping} or {@code waking} for some ready instances. */
    public static String status(Doc instance) {
        String state = instance.str("sleep.state");
        return state.isEmpty() || state.equals("awake") ? instance.str("status") : state;
    }

    /** Returns why the instance is awake or asleep, and what last woke it; empty if it never sleeps. */
    public static String describe(Doc instance) {
        Doc sleep = instance.get("sleep");
        if (!sleep.isObject()) {
            return "";
        }
        Doc wake = sleep.get("last_wake");
        return state(sleep) + (wake.isObject() ? "; " + lastWake(wake) : "");
    }

    private static String state(Doc sleep) {
        return switch (sleep.str("reason")) {
            case "" ->
                sleep.str("state").equals("awake")
                        ? "sleeps after " + sleep.str("after_seconds") + "s without activity"
                        : sleep.str("state") + " since " + Text.time(sleep.str("since"));
            case "connection" -> "kept awake by connections";
            case "session" -> "kept awake by an exec session or a forwarded port";
            case "keep_awake_file" -> "kept awake by /tmp/vt-keep-awake";
            case "cpu" -> "kept awake by its CPU usage";
            case "network" -> "kept awake by its network traffic";
            case "sleep_pool_full" ->
                "could not wake (sleep_pool_full): ask an operator to raise scheduler.sleep_pool_percent";
            default -> "could not sleep (" + sleep.str("reason") + "): see the log of the node's agent";
        };
    }

    private static String lastWake(Doc wake) {
        Doc cause = wake.get("cause");
        String client = cause.str("address").isEmpty()
                ? "a session"
                : cause.str("source") + " " + cause.str("address") + " on port " + cause.str("port");
        return "last woken by " + client + " in " + wake.str("duration_ms") + " ms"
                + (wake.flag("cold") ? " (cold start)" : "");
    }
}
