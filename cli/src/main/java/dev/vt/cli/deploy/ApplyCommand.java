package dev.vt.cli.deploy;

import dev.vt.cli.apply.ProjectApply;
import dev.vt.cli.core.Session;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code vt apply}: applies a project file. Without one it is {@code vt deploy}, as in earlier releases. */
@Command(name = "apply", description = "Bring a project to what its project file declares; without one, deploy vt.toml")
@SuppressWarnings("NullAway.Init")
final class ApplyCommand extends DeployCommand {
    @Mixin
    private ProjectFileOptions project;

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        Optional<String> file = project.file(session);
        if (file.isEmpty()) {
            return super.run(session);
        }
        if (dryRun) {
            ProjectApply.plan(session, file.get(), project.prune);
            return 0;
        }
        return ProjectApply.apply(session, file.get(), project.prune, wait);
    }
}
