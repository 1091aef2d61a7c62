package dev.vt.cli.site;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.site.host.HostRef;
import dev.vt.cli.site.job.JobWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "move", description = "Move a site and all its environments to another host, with a short write pause")
@SuppressWarnings("NullAway.Init")
final class MoveCommand extends VtCommand {
    private record Site(String id, String name) {}

    private record Job(Result result) {}

    private record Result(
            String address,
            String previousHost,
            @Nullable Long pauseSeconds,
            List<String> hostnames,
            List<String> warnings) {}

    @Parameters(paramLabel = "SITE", description = "Name or ID of the site")
    private String name;

    @Option(names = "--to", required = true, paramLabel = "HOST", description = "The new host")
    private String to;

    @Option(names = "--skip-backup", description = "Do not back up the environments first")
    private boolean skipBackup;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        if (name.contains("/")) {
            throw usage("a site moves with all its environments; name the site alone");
        }
        Site site = DescribeCommand.find(session, SiteCli.SITE, name).as(Site.class);
        HostRef host = HostRef.find(session, to);
        String activity = "moving " + site.name() + " to host " + host.name();
        Doc response = session.change(
                "POST",
                session.target().orgPath() + "/sites/" + site.id() + "/move",
                Map.of("host_id", host.id(), "skip_backup", skipBackup),
                activity);
        return wait.finish(session, response, activity, job -> {
            Result result = job.as(Job.class).result();
            String pause =
                    result.pauseSeconds() == null ? "" : "; writes were paused for " + result.pauseSeconds() + " s";
            List<String> warnings = new ArrayList<>(result.warnings());
            warnings.add("host " + result.previousHost()
                    + " forwards visitors; before you shut it down, point these names at " + result.address() + ": "
                    + String.join(", ", result.hostnames()));
            return JobWait.receipt(
                            session,
                            JobWait.withResource(response, job),
                            "moved " + site.name() + " to host " + host.name() + pause,
                            new Receipt.Next("domains", "vt sites domains list " + site.name()))
                    .withWarnings(warnings);
        });
    }
}
