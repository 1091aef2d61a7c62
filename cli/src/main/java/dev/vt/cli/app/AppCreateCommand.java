package dev.vt.cli.app;

import dev.vt.cli.core.Session;
import dev.vt.cli.resource.CreateCommand;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code vt apps create}: creates an app in the target's project. */
@Command
final class AppCreateCommand extends CreateCommand.Described {
    AppCreateCommand() {
        super(AppCli.APP);
    }

    @Override
    protected void addFields(Session session, Map<String, Object> body) {
        body.put("project_id", session.target().project().str("id"));
        super.addFields(session, body);
    }
}
