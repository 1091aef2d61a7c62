package dev.vt.cli.node;

import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Something that was lost with a machine, and how far its restore is.
 *
 * @param dataTime of its backup, in RFC 3339; empty if there is none
 */
public record RestoredItem(String kind, String name, String status, String dataTime, String detail) {
    public static final String RESTORED = "restored";

    public boolean succeeded() {
        return status.equals(RESTORED);
    }

    boolean runs() {
        return status.equals("waiting") || status.equals("restoring");
    }

    String progress() {
        return kind + " " + name + ": " + status.replace('_', ' ') + (detail.isEmpty() ? "" : ": " + detail);
    }

    public static void print(List<RestoredItem> items, Instant now, PrintStream out) {
        Table table = new Table("KIND", "NAME", "STATUS", "DATA FROM", "AGE");
        items.forEach(item -> table.row(item.kind, item.name, item.status, Text.time(item.dataTime), item.age(now)));
        table.print(out, 0);
        items.stream().filter(item -> !item.detail.isEmpty()).forEach(item -> out.println(Text.safe(item.progress())));
    }

    private String age(Instant now) {
        if (dataTime.isEmpty()) {
            return "";
        }
        Duration age = Duration.between(Instant.parse(dataTime), now);
        return age.toDays() > 0
                ? age.toDays() + "d " + age.toHoursPart() + "h"
                : age.toHours() > 0
                        ? age.toHours() + "h " + age.toMinutesPart() + "m"
                        : Math.max(0, age.toMinutes()) + "m";
    }
}
