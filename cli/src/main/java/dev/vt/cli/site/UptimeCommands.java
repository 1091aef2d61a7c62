package dev.vt.cli.site;

import dev.vt.cli.command.CommandSet;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.job.JobWait;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites uptime}, and the uptime in the output of other commands. */
final class UptimeCommands {
    record Uptime(
            String id,
            String name,
            String siteEnvId,
            String status,
            String downSince,
            String detail,
            String checkedAt) {}

    private record Outage(
            String site,
            @Nullable Instant startedAt,
            @Nullable Instant endedAt,
            boolean recovered,
            String cause) {}

    private record Identified(String id) {}

    private UptimeCommands() {}

    static void register(CommandSet uptime) {
        uptime.add("list", ListUptime::new);
        uptime.add("outages", Outages::new).example("List the outages of a site", "vt sites uptime outages shop");
        uptime.add("enable", Enable::new);
        uptime.add("disable", Disable::new);
    }

    /** Adds the member {@code uptime} to those of the items that are sites or production environments. */
    static List<Doc> withUptime(Session session, List<Doc> items) {
        Map<String, Map<String, Object>> byId = new HashMap<>();
        for (Doc site : readIfServed(session)) {
            Map<String, Object> members = new LinkedHashMap<>(site.members());
            members.keySet().removeAll(Set.of("id", "name", "site_env_id"));
            Uptime uptime = site.as(Uptime.class);
            byId.put(uptime.id(), members);
            byId.put(uptime.siteEnvId(), members);
        }
        return items.stream()
                .map(item -> {
                    Map<String, Object> members = new LinkedHashMap<>(item.members());
                    Optional.ofNullable(byId.get(item.as(Identified.class).id()))
                            .ifPresent(uptime -> members.put("uptime", uptime));
                    return new Doc(members);
                })
                .toList();
    }

    /** A server of an earlier version has no uptime checks. */
    private static List<Doc> readIfServed(Session session) {
        try {
            return items(session, "/site-uptime");
        } catch (CliException e) {
            if (e.error().category().equals("not_found")) {
                return List.of();
            }
            throw e;
        }
    }

    private static List<Doc> items(Session session, String path) {
        return session.api()
                .get(session.target().orgPath() + path, "reading the uptime of sites")
                .list("items");
    }

    @Command(name = "list", description = "List whether each site serves its home page")
    static final class ListUptime extends VtCommand {
        @Override
        protected int run(Session session) {
            session.printList("site_uptime", items(session, "/site-uptime"), Uptime.class, sites -> {
                Table table = new Table("SITE", "STATUS", "DOWN SINCE", "CHECKED", "DETAIL");
                sites.forEach(site -> table.row(
                        site.name(),
                        site.status(),
                        Text.time(site.downSince()),
                        Text.time(site.checkedAt()),
                        site.detail()));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "outages", description = "List the latest outages, newest first")
    static final class Outages extends VtCommand {
        @Parameters(paramLabel = "SITE", arity = "0..1", description = "Name or ID of a site (default: all sites)")
        private @Nullable String name;

        @Override
        protected int run(Session session) {
            String site = name == null ? "" : SiteEnvRef.resolve(session, name).site();
            session.printList(
                    "site_outage",
                    items(session, ApiClient.path("/site-outages", "site_name", site)),
                    Outage.class,
                    outages -> {
                        Table table = new Table("SITE", "STARTED", "DURATION", "CAUSE");
                        outages.forEach(outage -> table.row(
                                outage.site(),
                                Text.time(String.valueOf(outage.startedAt())),
                                duration(outage),
                                outage.cause()));
                        table.print(session.out(), session.width());
                    });
            return 0;
        }

        private static String duration(Outage outage) {
            if (outage.startedAt() == null || outage.endedAt() == null) {
                return "not ended";
            }
            Duration length = Duration.between(outage.startedAt(), outage.endedAt());
            return (length.toHours() == 0 ? "" : length.toHours() + "h") + length.toMinutesPart() + "m"
                    + length.toSecondsPart() + "s" + (outage.recovered() ? "" : ", until the check was turned off");
        }
    }

    @SuppressWarnings("NullAway.Init")
    abstract static class Switch extends VtCommand {
        @Parameters(paramLabel = "SITE", description = "Name or ID of the site")
        private String name;

        final int set(Session session, boolean enabled) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String change = (enabled ? "on" : "off") + " the uptime check of " + env.label();
            Doc response =
                    session.change("PATCH", env.path() + "/uptime", Map.of("enabled", enabled), "turning " + change);
            JobWait.receipt(session, response, "turned " + change, new Receipt.Next("list", "vt sites uptime list"))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "enable", description = "Turn on the uptime check of a site")
    static final class Enable extends Switch {
        @Override
        protected int run(Session session) {
            return set(session, true);
        }
    }

    @Command(name = "disable", description = "Turn off the uptime check of a site")
    static final class Disable extends Switch {
        @Override
        protected int run(Session session) {
            return set(session, false);
        }
    }
}
