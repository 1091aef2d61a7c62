package dev.vt.cli.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds this invocation's target flags to the commands in a {@code fix} or {@code next} hint, so that a pasted command
 * acts on the same server, org, app and environment.
 */
public final class Hints {
    /** A command starts a hint or follows a colon. It ends at prose, at a shell operator, or at the remote command. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?:^|(?<=: ))vt ([a-z][a-z0-9-]*)(?:'[^']*'|[^'])*?(?=$|[,;] |(?<=[\\w'])[.:] | \\(| -- | [|<>&])");

    /** The roles have no global flags, and the other commands here do not use a server. */
    private static final Set<String> LOCAL =
            Set.of("admin", "agent", "bench", "dev", "edge", "server", "setup", "context", "manifest");

    private static final Set<String> OF_CLUSTER =
            Set.of("auth", "login", "cluster", "config", "edges", "nodes", "orgs", "users");
    private static final String OF_ORG = "vt (apps|projects|launch|registries|(postgres|volumes) list)( .*)?";
    private static final String OF_APP = "vt (envs (list|create)|releases (list|describe|diff))( .*)?";
    private static final Set<String> NESTED_IN_ORGS = Set.of("members", "quotas", "service-principals", "usage");
    private static final Set<String> READS_MANIFEST = Set.of("deploy", "apply", "plan", "diff", "manifest");

    private Hints() {}

    /** @param flags values by flag name, without the dashes */
    static String complete(String hint, Map<String, String> flags) {
        return COMMAND.matcher(hint).replaceAll(command -> {
            StringBuilder line = new StringBuilder(command.group());
            List<String> words = List.of(command.group().split("[ =]"));
            flags.forEach((flag, value) -> {
                if (applies(flag, command.group(1), words) && !words.contains("--" + flag)) {
                    line.append(" --").append(flag).append(' ').append(quote(value));
                }
            });
            return Matcher.quoteReplacement(line.toString());
        });
    }

    private static boolean applies(String flag, String command, List<String> words) {
        if (flag.equals("manifest")) {
            return READS_MANIFEST.contains(command) && !words.contains("--release") && !words.contains("starters");
        }
        if (LOCAL.contains(command) || words.contains("--help")) {
            return false;
        }
        String line = String.join(" ", words);
        if (RefusedFlags.reason(line, flag).isPresent() || (flag.equals("env") && line.matches(OF_APP))) {
            return false;
        }
        return switch (flag) {
            case "context", "server" -> true;
            case "org" ->
                !OF_CLUSTER.contains(command)
                        || (command.equals("orgs") && words.size() > 2 && NESTED_IN_ORGS.contains(words.get(2)));
            default -> !OF_CLUSTER.contains(command) && !line.matches(OF_ORG);
        };
    }

    /** Quotes a word for a POSIX shell if it needs quoting. */
    public static String quote(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
