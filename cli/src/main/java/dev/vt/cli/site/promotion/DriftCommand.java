package dev.vt.cli.site.promotion;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "drift", description = "Show what a promotion would move, what conflicts, and what stays behind")
@SuppressWarnings("NullAway.Init")
final class DriftCommand extends VtCommand {
    @Parameters(paramLabel = SitePromotionCli.SOURCE, description = SitePromotionCli.SOURCE_DESCRIPTION)
    private String name;

    @Option(names = "--last", description = "Show the latest check instead of running a new one")
    private boolean last;

    @Override
    protected int run(Session session) {
        SiteEnvRef env = SiteEnvRef.resolve(session, name);
        String path = env.path() + "/drift-check";
        String activity = "checking the drift of " + env.label();
        if (!last) {
            Doc response = session.change("POST", path, null, activity);
            Doc _ = new JobWait().await(session, response.at("receipt.wait").str("id"), activity);
        }
        Doc check = session.api().get(path, activity);
        if (session.globals().isJson()) {
            session.print("vt.site_drift_check/v1", "item", check);
        } else {
            print(session.out(), check);
        }
        return 0;
    }

    private static void print(PrintStream out, Doc check) {
        Doc drift = check.get("drift");
        String source = check.str("source");
        String target = check.str("target");
        out.println("Compared " + source + " with " + target + " at " + Text.time(check.str("checked_at"))
                + "; the baseline is from " + Text.time(drift.str("baseline_at")) + ".");

        List<String> moves = new ArrayList<>();
        List<String> conflicts = new ArrayList<>();
        for (Doc component : drift.list("code")) {
            if (component.str("changed_in").equals("source")) {
                moves.add(component.str("effect") + " " + component.str("name"));
            } else {
                String side = component.str("changed_in").equals("both") ? "both" : target;
                conflicts.add(component.str("name") + ", changed in " + side + ": " + files(component));
            }
        }
        texts(drift, "activates").forEach(plugin -> moves.add("activate " + plugin));
        texts(drift, "deactivates").forEach(plugin -> moves.add("deactivate " + plugin));
        List<String> options = new ArrayList<>(
                drift.list("options").stream().map(DriftCommand::option).toList());
        if (drift.number("omitted_options") > 0) {
            options.add(
                    "and " + drift.number("omitted_options") + " more, which are listed once these have been promoted");
        }
        section(out, "Code that moves", moves);
        section(out, "Files that block a promotion, until you name each component in --keep or --overwrite", conflicts);
        section(out, "Options that move if you select them with --mode settings --option NAME", options);
        section(out, "Stays behind in " + source + ", except with --mode replace", summaries(drift, "stays_behind"));
        section(
                out,
                "Changed in " + target + ", and lost only with --mode replace",
                summaries(drift, "target_changes"));
        out.println();
        out.println("Verdict: " + check.str("verdict") + ". Next: vt sites promote " + source + " --backup --dry-run");
    }

    private static String files(Doc component) {
        List<String> files = texts(component, "files").toList();
        long more = component.number("file_count") - files.size();
        return files.isEmpty()
                ? more + " files"
                : String.join(", ", files) + (more > 0 ? " and " + more + " more" : "");
    }

    private static String option(Doc option) {
        return option.str("effect") + " " + option.str("name")
                + (option.flag("conflict") ? " (conflict: changed in both)" : "")
                + option.get("warning")
                        .text()
                        .map(warning -> " (warning: " + warning + ")")
                        .orElse("");
    }

    private static List<String> summaries(Doc drift, String field) {
        return drift.list(field).stream().map(change -> change.str("summary")).toList();
    }

    private static Stream<String> texts(Doc owner, String field) {
        return owner.list(field).stream().flatMap(item -> item.text().stream());
    }

    private static void section(PrintStream out, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(title + ":");
            lines.forEach(line -> out.println("  " + Text.safe(line)));
        }
    }
}
