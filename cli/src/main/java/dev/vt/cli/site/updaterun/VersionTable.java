package dev.vt.cli.site.updaterun;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the versions and pending updates of all sites, as the server has stored them. */
public final class VersionTable {
    private record Component(String kind, String name, String version, boolean active) {}

    private record Site(
            String name,
            String status,
            @Nullable Failure error,
            String checkedAt,
            String wordpressVersion,
            String phpVersion,
            List<Component> components,
            List<Update> updates) {
        boolean known() {
            return !checkedAt.isEmpty();
        }

        Stream<Update> pending(String kind) {
            return updates.stream().filter(update -> update.kind().equals(kind));
        }
    }

    private record Page(List<Site> items) {
        long pending() {
            return items.stream()
                    .filter(site -> site.status().equals("pending"))
                    .count();
        }
    }

    private static final Duration POLL = Duration.ofSeconds(2);
    /** A check takes at most a minute, so the server has stopped if none ends for this long. */
    private static final int MAX_POLLS_WITHOUT_PROGRESS = 90;

    private static final String ACTIVITY = "listing the versions of all sites";

    private VersionTable() {}

    /** Asks the server to check every site, and waits until it has. */
    public static void refresh(Session session) {
        String path = session.target().orgPath() + "/site-versions";
        session.change("POST", path + "/refresh", Map.of(), "checking all sites for updates");
        long last = -1;
        int polls = 0;
        while (++polls <= MAX_POLLS_WITHOUT_PROGRESS) {
            Page page = session.api().get(path, ACTIVITY).as(Page.class);
            if (page.pending() == 0) {
                return;
            }
            if (page.pending() != last) {
                last = page.pending();
                polls = 0;
                session.note("checking: " + last + " of "
                        + RunReport.sites(page.items().size()) + " left");
            }
            if (!session.pause(POLL)) {
                throw new CliException(CliError.interrupted());
            }
        }
        throw new CliException(CliError.of(
                "timeout",
                Outcome.TIMEOUT.exitCode(),
                "wait_timeout",
                "the checks have not finished yet; they continue",
                "vt sites updates list"));
    }

    /**
     * @param kind {@code plugin} or {@code theme}
     * @param name lists only the sites that have it; empty for all
     */
    public static void print(Session session, String kind, String name) {
        Doc page =
                session.api().get(ApiClient.path(session.target().orgPath() + "/site-versions", kind, name), ACTIVITY);
        List<Doc> items = page.list("items");
        session.printList("site_version", items, Site.class, sites -> {
            (name.isEmpty() ? all(sites) : having(sites, kind, name)).print(session.out(), session.width());
            sites.forEach(site -> warn(session, site));
        });
    }

    private static Table all(List<Site> sites) {
        Table table = new Table("SITE", "WORDPRESS", "PHP", "PLUGIN UPDATES", "THEME UPDATES", "CHECKED");
        for (Site site : sites) {
            if (site.known()) {
                String core = withUpdate(site.wordpressVersion(), site.pending("core"));
                table.row(
                        site.name(),
                        core,
                        site.phpVersion(),
                        names(site, "plugin"),
                        names(site, "theme"),
                        checked(site));
            } else {
                table.row(site.name(), "?", "?", "?", "?", checked(site));
            }
        }
        return table;
    }

    private static Table having(List<Site> sites, String kind, String name) {
        Table table = new Table("SITE", "VERSION", "ACTIVE", "WORDPRESS", "PHP", "CHECKED");
        for (Site site : sites) {
            site.components().stream()
                    .filter(component ->
                            component.kind().equals(kind) && component.name().equals(name))
                    .findFirst()
                    .ifPresentOrElse(
                            component -> table.row(
                                    site.name(),
                                    withUpdate(
                                            component.version(),
                                            site.pending(kind)
                                                    .filter(update ->
                                                            update.name().equals(name))),
                                    component.active() ? "yes" : "no",
                                    site.wordpressVersion(),
                                    site.phpVersion(),
                                    checked(site)),
                            () -> table.row(site.name(), "?", "?", "?", "?", checked(site)));
        }
        return table;
    }

    private static String withUpdate(String version, Stream<Update> update) {
        return version
                + update.map(each -> " -> " + each.newVersion()).findFirst().orElse("");
    }

    private static String names(Site site, String kind) {
        List<String> names = site.pending(kind).map(Update::name).toList();
        return names.isEmpty() ? "0" : names.size() + " (" + Text.cut(String.join(", ", names), 30) + ")";
    }

    private static String checked(Site site) {
        return (site.known() ? Text.time(site.checkedAt()) : "never")
                + switch (site.status()) {
                    case "checked" -> "";
                    case "pending" -> " (a check is due)";
                    case "busy" -> " (a job is running)";
                    default -> " (the latest check failed)";
                };
    }

    private static void warn(Session session, Site site) {
        Failure error = site.error();
        if (error != null && site.status().equals("failed")) {
            session.note(Text.safe("warning: could not check " + site.name() + ": " + error.message()
                    + (error.fix().isEmpty() ? "" : "; fix: " + session.hint(error.fix()))));
        }
    }
}
