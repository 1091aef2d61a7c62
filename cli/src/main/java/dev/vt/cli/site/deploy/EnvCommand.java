package dev.vt.cli.site.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.site.SiteEnvRef;
import java.util.stream.Collectors;
import picocli.CommandLine.Parameters;

/** A command about one environment. */
@SuppressWarnings("NullAway.Init")
abstract class EnvCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
    private String name;

    final SiteEnvRef env(Session session) {
        return SiteEnvRef.resolve(session, name);
    }

    static Receipt.Next releases(SiteEnvRef env) {
        return new Receipt.Next("releases", "vt sites releases " + env.label());
    }

    /** Joins the findings of a health check. */
    static String findings(Doc report) {
        return report.list("findings").stream()
                .map(finding -> finding.str("check") + ": " + finding.str("message"))
                .collect(Collectors.joining("; "));
    }
}
