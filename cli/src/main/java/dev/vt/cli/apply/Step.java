package dev.vt.cli.apply;

import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One change of a plan, and the requests that make it.
 *
 * @param details the parts of the change, such as the processes of a deploy
 */
record Step(Change change, List<Change> details, Action action) {
    /**
     * A line of a plan. The API describes the changes of a deploy with the same members.
     *
     * @param op {@code create}, {@code update}, {@code delete} or {@code same}
     */
    record Change(String op, String kind, String name, String summary, boolean destructive) {
        static Change create(String kind, String name, String summary) {
            return new Change("create", kind, name, summary, false);
        }

        static Change update(String kind, String name, String summary) {
            return new Change("update", kind, name, summary, false);
        }

        static Change delete(String kind, String name, String summary) {
            return new Change("delete", kind, name, summary, true);
        }

        Map<String, Object> json() {
            return Map.of("op", op, "kind", kind, "name", name, "summary", summary, "destructive", destructive);
        }

        String line() {
            return Text.safe(Receipt.changeLine(new Doc(json())));
        }
    }

    /** Makes a change. */
    @FunctionalInterface
    interface Action {
        void run() throws IOException, InterruptedException;
    }

    Step(Change change, Action action) {
        this(change, List.of(), action);
    }

    boolean isDestructive() {
        return change.destructive() || details.stream().anyMatch(Change::destructive);
    }

    Map<String, Object> json() {
        Map<String, Object> json = new TreeMap<>(change.json());
        json.put("destructive", isDestructive());
        json.put("details", details.stream().map(Change::json).toList());
        return json;
    }
}
