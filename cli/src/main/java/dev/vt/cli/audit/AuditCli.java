package dev.vt.cli.audit;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt audit}. */
public final class AuditCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.ACCESS).addParent("audit", "Query and export the audit log", AuditCli::addAuditCommands);
    }

    private static void addAuditCommands(CommandSet audit) {
        audit.add("query", AuditQueryCommand::new)
                .example("Show the latest denied requests", "vt audit query --decision deny --limit 20");
        audit.add("export", AuditExportCommand::new)
                .example("Save an org's audit log", "vt audit export --org acme > audit.ndjson");
        audit.add("key", AuditKeyCommand::new);
        audit.add("verify", AuditVerifyCommand::new)
                .example(
                        "Check an export against the previous one",
                        "vt audit verify june.ndjson --key KEY --previous may.ndjson");
    }
}
