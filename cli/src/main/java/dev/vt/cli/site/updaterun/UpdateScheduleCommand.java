package dev.vt.cli.site.updaterun;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.job.JobWait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt sites updates schedule}. */
@Command(name = "schedule", description = "Show or change when all sites of the org are updated")
public final class UpdateScheduleCommand extends VtCommand {
    private record Schedule(
            long everySeconds,
            int hourUtc,
            boolean core,
            boolean plugins,
            boolean themes,
            List<String> excludedSiteIds,
            String nextRunAt) {}

    private record Response(Schedule resource) {}

    private record Site(String id, String name) {}

    private static final List<String> PARTS = List.of("core", "plugins", "themes");
    private static final long DAY = Duration.ofDays(1).toSeconds();

    @Option(
            names = "--every",
            paramLabel = "DURATION|off",
            description = "Interval between updates: 1d, or 7d for Sundays")
    private @Nullable String every;

    @Option(names = "--hour", paramLabel = "HOUR", description = "Hour in UTC at which the updates start, 0 to 23")
    private @Nullable Integer hour;

    @Option(
            names = "--include",
            paramLabel = "PART",
            split = ",",
            description = "What to update: any of core, plugins and themes")
    private List<String> include = List.of();

    @Option(
            names = "--exclude",
            paramLabel = "SITE",
            split = ",",
            description = "Sites to leave out, in place of the current list; repeatable")
    private List<String> exclude = List.of();

    @Option(names = "--exclude-none", description = "Empty the list of excluded sites")
    private boolean excludeNone;

    @Override
    protected int run(Session session) {
        Map<String, Object> patch = patch(session);
        String path = session.target().orgPath() + "/site-update-schedule";
        if (!patch.isEmpty()) {
            Doc response = session.change("PATCH", path, patch, "changing the update schedule");
            JobWait.receipt(
                            session,
                            response,
                            describe(session, response.as(Response.class).resource()),
                            new Receipt.Next("runs", "vt sites updates runs list"))
                    .print(session);
            return 0;
        }
        Doc schedule = session.api().get(path, "reading the update schedule");
        if (session.globals().isJson()) {
            session.print("vt.site_update_schedule/v1", "item", schedule);
        } else {
            session.out().println(Text.safe(describe(session, schedule.as(Schedule.class))));
        }
        return 0;
    }

    private Map<String, Object> patch(Session session) {
        if (!PARTS.containsAll(include)) {
            throw usage("--include takes core, plugins and themes");
        }
        if (excludeNone && !exclude.isEmpty()) {
            throw usage("--exclude and --exclude-none cannot be combined");
        }
        Map<String, Object> patch = new LinkedHashMap<>();
        if (every != null) {
            patch.put(
                    "every_seconds",
                    every.equals("off") ? 0 : Durations.parse("--every", every).toSeconds());
        }
        if (hour != null) {
            patch.put("hour_utc", hour);
        }
        if (!include.isEmpty()) {
            PARTS.forEach(part -> patch.put(part, include.contains(part)));
        }
        if (excludeNone || !exclude.isEmpty()) {
            patch.put("excluded_site_ids", Runs.siteIds(session, exclude));
        }
        return patch;
    }

    private static String describe(Session session, Schedule schedule) {
        if (schedule.everySeconds() == 0) {
            return "no updates are scheduled";
        }
        String parts = Stream.of(
                        schedule.core() ? "WordPress" : "",
                        schedule.plugins() ? "plugins" : "",
                        schedule.themes() ? "themes" : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        String except = schedule.excludedSiteIds().isEmpty()
                ? ""
                : session.api().list(session.target().orgPath() + "/sites", "listing sites").stream()
                        .map(site -> site.as(Site.class))
                        .filter(site -> schedule.excludedSiteIds().contains(site.id()))
                        .map(Site::name)
                        .sorted()
                        .collect(Collectors.joining(", ", " except ", ""));
        return "all sites%s are updated %s at %02d:00 UTC (%s), next at %s"
                .formatted(
                        except,
                        schedule.everySeconds() == DAY ? "daily" : "on Sundays",
                        schedule.hourUtc(),
                        parts,
                        Text.time(schedule.nextRunAt()));
    }
}
