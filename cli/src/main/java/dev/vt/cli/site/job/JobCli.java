package dev.vt.cli.site.job;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt sites jobs}. */
public final class JobCli implements ResourceProvider {
    public static final ResourceType JOB = ResourceType.inOrg(
                    "job",
                    Column.of("ID", "id"),
                    Column.of("TYPE", "type"),
                    Column.of("TARGET", "target"),
                    Column.of("STATUS", "status"),
                    Column.of("ATTEMPT", "attempt"),
                    Column.time("CREATED", "created_at"),
                    new Column("ERROR", job -> job.get("error").str("code")))
            .unnamed();

    static String path(Session session, String jobId) {
        if (!Target.isId(jobId)) {
            throw new CliException(
                    CliError.usage("invalid_argument", "'" + jobId + "' is not the ID of a job", "vt sites jobs list"));
        }
        return session.target().orgPath() + "/jobs/" + jobId;
    }

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(JOB);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "sites",
                sites -> sites.addParent(
                        "jobs", "Inspect and cancel the jobs that change sites and their hosts", JobCli::addCommands));
        commands.movedTo("sites jobs", "jobs");
    }

    private static void addCommands(CommandSet jobs) {
        jobs.add("list", JobCommands.ListJobs::new)
                .example("List the failed jobs of a site", "vt sites jobs list --site shop --status failed");
        jobs.add("describe", JobCommands.Describe::new);
        jobs.renamed("get", "describe");
        jobs.add("logs", JobCommands.Logs::new)
                .example("Follow a job", "vt sites jobs logs job_01k9ejze95es8r65rzyjka792g --follow");
        jobs.add("cancel", JobCommands.Cancel::new);
    }
}
