package dev.vt.cli.site.promotion;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "promote",
        description = "Move code, settings or all content to the environment from which this one was copied")
@SuppressWarnings("NullAway.Init")
final class PromoteCommand extends VtCommand {
    private static final int CONFLICT_EXIT_CODE = 5;

    @Parameters(paramLabel = SitePromotionCli.SOURCE, description = SitePromotionCli.SOURCE_DESCRIPTION)
    private String name;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description =
                    "What moves: code; settings, which adds options; or replace, which adds the database and uploads (default: code)")
    private @Nullable String mode;

    @Option(
            names = "--option",
            paramLabel = "NAME",
            description = "An option to move; implies --mode settings; repeatable")
    private List<String> options = new ArrayList<>();

    @Option(
            names = "--keep",
            paramLabel = "COMPONENT",
            description = "Leave a component, such as plugin/akismet, as it is in the target; repeatable")
    private List<String> keep = new ArrayList<>();

    @Option(
            names = "--overwrite",
            paramLabel = "COMPONENT",
            description = "Discard the target's changes to a component or to option/NAME; repeatable")
    private List<String> overwrite = new ArrayList<>();

    @Option(names = "--backup", description = "Take a full backup of the target first if it has no recent one")
    private boolean backup;

    @Option(names = "--dry-run", description = "Only show the guards; the exit code reports whether one blocks")
    private boolean dryRun;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        String chosen = mode != null ? mode : options.isEmpty() ? "code" : "settings";
        if (!List.of("code", "settings", "replace").contains(chosen)) {
            throw new CliException(
                    CliError.usage("invalid_argument", "--mode must be code, settings or replace", null));
        }
        if (!options.isEmpty() && !chosen.equals("settings")) {
            throw new CliException(CliError.usage("invalid_argument", "--option needs --mode settings", null));
        }
        SiteEnvRef env = SiteEnvRef.resolve(session, name);
        String activity = "promoting " + env.label();
        Map<String, Object> body = new LinkedHashMap<>(
                Map.of("mode", chosen, "options", options, "keep", keep, "overwrite", overwrite, "backup", backup));
        Doc preview = session.api().query(env.path() + "/promotion-preview", body, activity);
        String target = preview.str("target");
        if (chosen.equals("replace") && !preview.get("drift_check").isNull()) {
            // The user confirms below, once the other guards have passed.
            body.put("drift_check_id", preview.get("drift_check").str("id"));
            body.put("confirm", target);
            preview = session.api().query(env.path() + "/promotion-preview", body, activity);
        }
        showGuards(session, preview);
        requireAllowed(preview, activity);
        if (dryRun) {
            if (session.globals().isJson()) {
                session.print("vt.site_promotion_preview/v1", "item", preview);
            }
            return 0;
        }
        if (chosen.equals("replace")) {
            Confirm.byTyping(session, target, "replace the database and uploads of " + target);
        }
        Doc response = session.change("POST", env.path() + "/promote", body, activity);
        return wait.finish(
                session,
                response,
                activity,
                "promoted " + env.label() + " to " + target,
                new Receipt.Next("releases", "vt sites releases " + target));
    }

    /** The job's log repeats the guards, so a promotion that is about to run shows only its warnings. */
    private void showGuards(Session session, Doc preview) {
        for (Doc guard : preview.list("guards")) {
            String line = "%-8s %s".formatted(guard.str("status"), Text.safe(guard.str("message")));
            if (dryRun && !session.globals().isJson()) {
                session.out().println(line);
            } else if (guard.str("status").equals("warning")) {
                session.note(line);
            }
        }
    }

    private static void requireAllowed(Doc preview, String activity) {
        List<Doc> blocked = preview.list("guards").stream()
                .filter(guard -> guard.str("status").equals("blocked"))
                .toList();
        if (!blocked.isEmpty()) {
            String reasons = blocked.stream().map(guard -> guard.str("message")).collect(Collectors.joining("; "));
            throw new CliException(CliError.of(
                            "conflict",
                            CONFLICT_EXIT_CODE,
                            "promotion_blocked",
                            "the promotion is blocked: " + reasons,
                            blocked.getFirst().str("fix"))
                    .during(activity)
                    .withDetails(preview));
        }
    }
}
