package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.kernel.SharedVolumes;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Chooses the instance for {@code exec}, {@code ssh} and {@code port-forward} when none is named. */
final class ReadyInstance {
    private ReadyInstance() {}

    /**
     * Returns the ID of the newest ready instance, which is the one that remains after a rollout. It never chooses
     * between process types, because a command meant for one can harm another.
     */
    static String choose(Session session, @Nullable String process) {
        TreeMap<String, String> newest = new TreeMap<>();
        for (Doc item : session.api().list(session.target().envPath() + "/instances", "listing instances")) {
            String type = item.str("process_type");
            if (item.str("status").equals("ready")
                    && (process == null ? !type.equals(SharedVolumes.SERVER) : process.equals(type))) {
                newest.merge(type, item.str("id"), (a, b) -> a.compareTo(b) > 0 ? a : b);
            }
        }
        if (newest.isEmpty()) {
            throw new CliException(CliError.usage(
                    "target_missing",
                    "no instance" + (process == null ? "" : " of process " + process) + " is ready",
                    "vt status --env " + session.target().env().str("name")));
        }
        if (newest.size() > 1) {
            throw new CliException(CliError.usage(
                    "target_missing",
                    "specify a process type; ready types: " + String.join(", ", newest.keySet()),
                    "add --process " + (newest.containsKey("web") ? "web" : newest.firstKey())));
        }
        return newest.firstEntry().getValue();
    }
}
