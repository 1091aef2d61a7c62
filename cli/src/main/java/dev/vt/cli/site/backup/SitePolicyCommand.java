package dev.vt.cli.site.backup;

import dev.vt.cli.backup.PolicyCommand;
import dev.vt.cli.backup.Subjects;
import dev.vt.cli.site.SiteEnvRef;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Adds the scope of scheduled backups to the shared command. */
@Command
final class SitePolicyCommand extends PolicyCommand {
    static final Subjects SUBJECTS = new Subjects(
            "sites",
            "sbak_",
            (session, name) -> SiteEnvRef.resolve(session, name).path(),
            (session, id) -> session.target().orgPath() + "/site-envs/"
                    + Backups.resolve(session, id).as(Origin.class).siteEnvId());

    private record Origin(String siteEnvId) {}

    @Option(names = "--scope", paramLabel = "SCOPE", description = "What scheduled backups contain: " + Backups.SCOPES)
    private @Nullable String scope;

    SitePolicyCommand() {
        super(SUBJECTS);
    }

    @Override
    protected Map<String, @Nullable Object> patch() {
        Map<String, @Nullable Object> patch = super.patch();
        if (scope != null) {
            Backups.checkOneOf("--scope", scope, "db", "files", "full", DEFAULT);
            patch.put("scope", scope.equals(DEFAULT) ? null : scope);
        }
        return patch;
    }
}
