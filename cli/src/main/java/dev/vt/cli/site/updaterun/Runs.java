package dev.vt.cli.site.updaterun;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts and follows update runs. */
public final class Runs {
    private record Response(RunReport resource) {}

    private static final Duration POLL = Duration.ofSeconds(2);
    /** How long a server may be unavailable, for example while it restarts. */
    private static final int MAX_RETRIES = 60;

    private Runs() {}

    /**
     * @param sites empty for all sites
     * @return the exit code
     */
    public static int start(
            Session session, Map<String, Object> selection, List<String> sites, List<String> excluded, JobWait wait) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("selection", selection);
        body.put("all_sites", sites.isEmpty());
        body.put("site_ids", siteIds(session, sites));
        body.put("excluded_site_ids", siteIds(session, excluded));
        Doc response = session.change("POST", collection(session), body, "updating sites");
        RunReport run = response.as(Response.class).resource();
        String sentence = "started updating " + RunReport.sites(run.sites().size());
        if (!wait.isRequested()) {
            JobWait.receipt(session, response, sentence, new Receipt.Next("follow", run.command() + " --wait"))
                    .print(session);
            return 0;
        }
        session.note(sentence + "; the run continues if this command is interrupted");
        Doc last = follow(session, run.id(), wait.limit());
        RunReport report = last.as(RunReport.class);
        if (!session.globals().isJson() && !session.globals().isIds()) {
            report.print(session);
            session.out().println();
        }
        JobWait.receipt(
                        session,
                        JobWait.withResource(response, last),
                        report.summary(),
                        new Receipt.Next("report", report.command()))
                .withOutcome(report.outcome(), List.of())
                .print(session);
        return report.outcome().exitCode();
    }

    static String collection(Session session) {
        return session.target().orgPath() + "/site-update-runs";
    }

    static Doc get(Session session, String id) {
        return session.api().get(collection(session) + "/" + id, "reading update run " + id);
    }

    /** Returns the ids of sites that the user named. */
    static List<String> siteIds(Session session, List<String> names) {
        record Env(String siteId, String kind) {}
        return names.stream()
                .map(name -> {
                    Env env = SiteEnvRef.resolve(session, name).env().as(Env.class);
                    if (!env.kind().equals("production")) {
                        throw new CliException(CliError.usage(
                                "invalid_argument",
                                "an update of several sites covers only production environments, and " + name
                                        + " is not one",
                                "vt sites updates apply " + name + " --all --wait"));
                    }
                    return env.siteId();
                })
                .distinct()
                .toList();
    }

    /** Reports on stderr each site that starts or finishes, and returns the run once it has finished. */
    static Doc follow(Session session, String id, @Nullable Duration limit) {
        Clock clock = session.shell().clock();
        Instant deadline = limit == null ? Instant.MAX : clock.instant().plus(limit);
        Map<String, String> shown = new HashMap<>();
        String command = "vt sites updates runs describe " + id + " --wait";
        int retries = 0;
        while (true) {
            try {
                Doc run = get(session, id);
                RunReport report = run.as(RunReport.class);
                if (report.finished()) {
                    return run;
                }
                progress(session, report, shown);
                retries = 0;
            } catch (CliException e) {
                if (!e.error().retryable() || ++retries > MAX_RETRIES) {
                    throw e;
                }
                if (retries == 1) {
                    session.note(
                            "waiting for the server: " + Text.safe(e.error().message()));
                }
            }
            if (!clock.instant().isBefore(deadline)) {
                throw new CliException(CliError.of(
                        "timeout",
                        Outcome.TIMEOUT.exitCode(),
                        "wait_timeout",
                        "the run has not finished yet; it continues",
                        command));
            }
            if (!session.pause(POLL)) {
                throw new CliException(CliError.interrupted().withFix(command));
            }
        }
    }

    private static void progress(Session session, RunReport report, Map<String, String> shown) {
        long finished = report.sites().stream()
                .filter(site -> !Set.of("waiting", "updating").contains(site.status()))
                .count();
        for (RunReport.Site site : report.sites()) {
            if (!site.status().equals("waiting") && !site.status().equals(shown.put(site.name(), site.status()))) {
                session.note(Text.safe(
                        "[" + finished + "/" + report.sites().size() + "] " + site.name() + ": " + site.result()));
            }
        }
    }
}
