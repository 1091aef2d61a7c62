package dev.vt.cli.process;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The output of {@code vt scale} without arguments. */
final class ScaleReport {
    private record Scale(
            String processType,
            int wanted,
            int min,
            int max,
            @Nullable Autoscale autoscale) {}

    private record Autoscale(String summary, List<Change> changes) {}

    private record Change(String changedAt, int previous, int desired, String reason) {}

    private record Scales(List<Scale> processes) {}

    private ScaleReport() {}

    static void print(Session session) {
        Doc response = session.api().get(session.target().envPath() + "/scale", "reading the scale");
        List<Scale> scales = response.as(Scales.class).processes();
        if (session.globals().isJson()) {
            session.print("vt.scale/v1", "item", response);
        } else if (session.globals().isIds()) {
            scales.forEach(scale -> session.out().println(scale.processType()));
        } else if (scales.isEmpty()) {
            session.note("nothing is deployed in " + session.target().label());
        } else {
            Table table = new Table("PROCESS", "WANTED", "MIN", "MAX", "AUTOSCALING");
            scales.forEach(scale -> table.row(
                    scale.processType(),
                    String.valueOf(scale.wanted()),
                    String.valueOf(scale.min()),
                    String.valueOf(scale.max()),
                    scale.autoscale() == null ? "off" : "on"));
            table.print(session);
            scales.forEach(scale -> printAutoscaling(session, scale));
        }
    }

    private static void printAutoscaling(Session session, Scale scale) {
        if (scale.autoscale() instanceof Autoscale(String summary, List<Change> changes)) {
            session.out().println();
            session.out().println(Text.safe(scale.processType() + ": " + summary));
            changes.forEach(change -> session.out()
                    .println("  " + Text.time(change.changedAt()) + "  " + change.previous() + " -> " + change.desired()
                            + "  " + Text.safe(change.reason())));
        }
    }

    /** Warns that a count that the user has just set will not last. */
    static void noteAutoscaled(Session session, Doc resource, List<String> assignments) {
        resource.as(Scales.class).processes().stream()
                .filter(scale -> scale.autoscale() != null
                        && scale.wanted() > 0
                        && assignments.contains(scale.processType() + "=" + scale.wanted()))
                .forEach(
                        scale -> session.note(
                                scale.processType()
                                        + " autoscales from this count; for a lasting change, set scaling.min or scaling.max in vt.toml"));
    }
}
