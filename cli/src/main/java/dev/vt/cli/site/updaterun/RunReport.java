package dev.vt.cli.site.updaterun;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An update run, with the outcome for each site. */
record RunReport(String id, String status, boolean scheduled, String createdAt, String expiresAt, List<Site> sites) {
    record Omitted(Update update, String reason) {}

    record Site(
            String name,
            String status,
            String jobId,
            List<Update> updated,
            List<Omitted> reverted,
            List<Omitted> skipped,
            @Nullable Failure error) {
        String result() {
            return status.replace('_', ' ');
        }

        List<String> details(Session session) {
            List<String> lines = new ArrayList<>();
            reverted.forEach(omitted -> lines.add("reverted " + omitted.update().describe() + ": " + omitted.reason()));
            skipped.forEach(omitted -> lines.add("skipped " + omitted.reason()));
            boolean troubled = !lines.isEmpty() || error != null;
            updated.forEach(update -> lines.add((troubled ? "updated " : "") + update.describe()));
            if (error != null) {
                lines.add(error.message());
                if (!error.fix().isEmpty()) {
                    lines.add("fix: " + session.hint(error.fix()));
                }
            }
            if (troubled && !jobId.isEmpty()) {
                lines.add("log: " + session.hint("vt sites jobs logs " + jobId));
            }
            return lines;
        }
    }

    private static final List<String> ORDER =
            List.of("updated", "up to date", "reverted", "skipped", "failed", "cancelled", "updating", "waiting");

    static String sites(int count) {
        return count == 1 ? "1 site" : count + " sites";
    }

    boolean finished() {
        return !status.equals("running");
    }

    Outcome outcome() {
        return status.equals("succeeded") ? Outcome.SUCCEEDED : Outcome.FAILED;
    }

    String command() {
        return "vt sites updates runs describe " + id;
    }

    /** Returns, for example, {@code 10 sites: 9 updated, 1 reverted}. */
    String summary() {
        long incomplete = sites.stream()
                .filter(site ->
                        site.status().equals("updated") && !site.skipped().isEmpty())
                .count();
        Map<String, Long> counts = sites.stream().collect(Collectors.groupingBy(Site::result, Collectors.counting()));
        return sites(sites.size()) + ": "
                + counts.entrySet().stream()
                        .sorted(Comparator.comparingInt(count -> ORDER.indexOf(count.getKey())))
                        .map(count -> count.getValue() + " " + count.getKey()
                                + (incomplete > 0 && count.getKey().equals("updated")
                                        ? " (" + incomplete + " only in part)"
                                        : ""))
                        .collect(Collectors.joining(", "));
    }

    /** Prints one row for each update. The terminal's width does not apply, because it would cut off the causes. */
    void print(Session session) {
        Table table = new Table("SITE", "RESULT", "DETAILS");
        for (Site site : sites) {
            List<String> details = site.details(session);
            table.row(site.name(), site.result(), details.isEmpty() ? "" : details.getFirst());
            details.stream().skip(1).forEach(line -> table.row(" ", " ", line));
        }
        table.print(session.out(), 0);
    }
}
