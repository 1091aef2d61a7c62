package dev.vt.cli.rollout;

import dev.vt.cli.json.Doc;
import java.util.List;
import java.util.Map;

/** Interprets and describes the process and instance documents of the API, for status and for progress. */
public final class ProcessStatus {
    private record Failure(String reasonCode, String detail) {}

    private ProcessStatus() {}

    /** Returns whether every desired instance is ready or has completed, and no old instance remains. */
    public static boolean converged(Doc process) {
        return process.number("ready") + process.number("completed") == process.number("wanted")
                && process.number("old") == 0;
    }

    /** Returns whether the process will not converge without intervention. */
    public static boolean failed(Doc process) {
        return process.get("failure").isObject() || process.str("reason_code").equals("rollout_stalled");
    }

    /** {@code web no_capacity_memory}, or the cause of a failure; empty if there is nothing to explain. */
    public static String explanation(Doc process) {
        String type = process.str("process_type");
        if (process.get("failure").isObject()) {
            Failure failure = process.at("failure").as(Failure.class);
            return type + ": " + failure.detail()
                    + (failure.reasonCode().equals("oom_killed")
                            ? "; run: vt manifest set processes." + type + ".resources.memory=SIZE, then: vt deploy"
                            : "");
        }
        String detail = process.flag("blocked") ? process.str("detail") : "";
        return process.str("reason_code").isEmpty()
                ? ""
                : type + " " + process.str("reason_code") + (detail.isEmpty() ? "" : ": " + detail);
    }

    /** Returns the process's reason for a table cell. */
    public static String reason(Doc process) {
        if (process.get("failure").isObject()) {
            return withExitCode(process.str("failure.reason_code"), process.get("failure"));
        }
        if (process.str("reason_code").isEmpty() && process.number("sleeping") > 0) {
            return process.str("sleeping") + " sleeping";
        }
        boolean completed = process.str("reason_code").isEmpty() && process.number("completed") > 0;
        return completed ? "completed (exit code 0)" : process.str("reason_code");
    }

    /** Returns the instance's reason for a table cell. */
    public static String instanceReason(Doc instance) {
        return withExitCode(instance.str("reason_code"), instance);
    }

    private static String withExitCode(String reason, Doc item) {
        return reason.isEmpty() || item.get("exit_code").isNull()
                ? reason
                : reason + " (exit code " + item.str("exit_code") + ")";
    }

    /** The detail of an instance's reason; empty if it only repeats the exit code. */
    public static String instanceDetail(Doc instance) {
        String detail = instance.str("detail");
        return detail.equals("code " + instance.str("exit_code")) ? "" : detail;
    }

    /** Adds a line per process type: {@code web 1/2 ready, 1 old, inst_… booting}. */
    static void addProgress(List<Doc> processes, List<Doc> instances, Map<String, String> lines) {
        for (Doc process : processes) {
            String type = process.str("process_type");
            StringBuilder line =
                    new StringBuilder(type + " " + process.str("ready") + "/" + process.str("wanted") + " ready");
            for (String count : List.of("unknown", "completed", "old")) {
                if (process.number(count) > 0) {
                    line.append(", ").append(process.str(count)).append(' ').append(count);
                }
            }
            instances.stream()
                    .filter(instance -> type.equals(instance.str("process_type")))
                    .filter(instance -> List.of("allocated", "booting", "draining", "failed")
                            .contains(instance.str("status")))
                    .forEach(instance -> line.append(", ").append(progress(instance)));
            String reason = process.str("reason_code");
            lines.put(type, line + (reason.isEmpty() ? "" : " (" + reason + ")"));
        }
    }

    private static String progress(Doc instance) {
        String reason = instance.str("reason_code");
        String detail = instance.str("detail");
        return instance.str("id") + " " + instance.str("status")
                + (reason.isEmpty() ? "" : " (" + reason + (detail.isEmpty() ? "" : ": " + detail) + ")");
    }
}
