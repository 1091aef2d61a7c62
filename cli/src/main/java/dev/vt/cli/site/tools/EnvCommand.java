package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.site.SiteEnvRef;
import picocli.CommandLine.Parameters;

/** A command whose first argument names an environment. */
@SuppressWarnings("NullAway.Init")
abstract class EnvCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
    private String name;

    final SiteEnvRef env(Session session) {
        return SiteEnvRef.resolve(session, name);
    }
}
