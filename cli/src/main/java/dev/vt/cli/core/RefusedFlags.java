package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The target flags that commands refuse, because they would seem to narrow what is listed, deleted or allowed. Any other
 * target flag without an effect causes only a warning, since scripts pass the same flags to every command.
 */
final class RefusedFlags {
    /** @param commands a pattern for the first words after {@code vt} */
    private record Rule(List<String> flags, String commands, String reason) {}

    private static final List<String> BELOW_ORG = List.of("project", "app", "env");

    private static final List<Rule> RULES = List.of(
            new Rule(List.of("env"), "sites", "the environment of a site is written as SITE/ENV"),
            new Rule(BELOW_ORG, "sites( [a-z]+)* list", "sites belong to an org"),
            new Rule(BELOW_ORG, "vms( [a-z]+)* list", "VMs belong to the cluster"),
            new Rule(
                    BELOW_ORG,
                    "alerts list|audit (query|export)|backups status|orgs usage|volumes (moves|restores) list",
                    "it covers the whole org"),
            new Rule(
                    BELOW_ORG,
                    "alerts channels create|orgs (delete|policy set|quotas set)",
                    "it applies to the whole org"),
            new Rule(
                    BELOW_ORG,
                    "orgs members (add|update|remove)",
                    "a member has access to the whole org, unlike a user with a grant"),
            new Rule(BELOW_ORG, "auth tokens create", "a token is limited with --resource"),
            new Rule(List.of("app", "env"), "projects delete", "it deletes the whole project"),
            new Rule(List.of("env"), "apps delete", "it deletes the whole app"));

    private RefusedFlags() {}

    /** @throws CliException if the command, such as {@code vt vms list}, refuses one of the flags */
    static void check(String command, Collection<String> flags) {
        for (String flag : flags) {
            Optional<String> reason = reason(command, flag);
            if (reason.isPresent()) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "--" + flag + " does not apply to " + command + ": " + reason.get(),
                        "remove --" + flag));
            }
        }
    }

    /** Returns why a command line must not have the flag; empty if it may. */
    static Optional<String> reason(String line, String flag) {
        return RULES.stream()
                .filter(rule -> rule.flags().contains(flag) && line.matches("vt (" + rule.commands() + ")( .*)?"))
                .map(Rule::reason)
                .findFirst();
    }
}
