package dev.vt.cli.deploy;

import dev.vt.cli.apply.ProjectApply;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.release.ReleaseSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt plan}: shows what a deploy or a project file would change, without changing anything. */
@Command(name = "plan", description = "Show what a deploy or a project file would change")
@SuppressWarnings("NullAway.Init")
final class PlanCommand extends VtCommand {
    @Mixin
    private ReleaseSource source;

    @Mixin
    private ProjectFileOptions project;

    @Option(names = "--process", paramLabel = "TYPE", description = "Only this process type; repeatable")
    private List<String> processes = List.of();

    @Option(names = "--show-values", description = "Show variable values in the plan")
    private boolean showValues;

    @Option(names = "--exit-code", description = "Exit with code 10 if there are changes")
    private boolean exitCode;

    @Override
    protected int run(Session session) throws IOException {
        Optional<String> file = project.file(session);
        boolean differs =
                file.isPresent() ? ProjectApply.plan(session, file.get(), project.prune) : planDeploy(session);
        return exitCode && differs ? 10 : 0;
    }

    private boolean planDeploy(Session session) throws IOException {
        source.check(session);
        session.target().env();
        Map<String, Object> body = DeployCommand.body(source.planBody(session), processes);
        Doc plan = source.secretChanges(session).addTo(DeployCommand.plan(session, body));
        DeployCommand.show(session, source, plan, showValues, session.out());
        return !Plans.isEmpty(plan);
    }
}
