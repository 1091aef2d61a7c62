package dev.vt.cli.site.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.file.Uploads;
import dev.vt.cli.site.job.JobWait;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt sites deploy}. */
@Command(
        name = "deploy",
        description = "Deploy a git ref or an archive; a release that fails its health check is undone")
@SuppressWarnings("NullAway.Init")
final class DeployCommand extends EnvCommand {
    @Option(
            names = "--git",
            paramLabel = "URL",
            description = "HTTPS or SSH URL of the repository (default: that of the previous deploy)")
    private @Nullable String gitUrl;

    @Option(
            names = "--ref",
            paramLabel = "REF",
            description = "Branch, tag or commit (default: the default branch with --git, otherwise the previous ref)")
    private @Nullable String ref;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Zip or tar archive of a whole web root, or of wp-content")
    private @Nullable Path archive;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        if (archive != null && (gitUrl != null || ref != null)) {
            throw usage("--archive cannot be combined with --git or --ref");
        }
        SiteEnvRef env = env(session);
        Map<String, String> body = new LinkedHashMap<>();
        Optional.ofNullable(gitUrl).ifPresent(value -> body.put("git_url", value));
        Optional.ofNullable(ref).ifPresent(value -> body.put("git_ref", value));
        Optional.ofNullable(archive).ifPresent(file -> body.put("upload_id", Uploads.send(session, file)));
        String activity = "deploying to " + env.label();
        Doc response = session.change("POST", env.path() + "/deploy", body, activity);
        return wait.finish(session, response, activity, job -> {
            String source = job.at("result.commit")
                    .text()
                    .map(commit -> "commit " + commit)
                    .orElseGet(() -> job.get("params").str("archive_name"));
            return JobWait.receipt(
                    session,
                    JobWait.withResource(response, job),
                    "deployed " + source + " to " + env.label(),
                    releases(env));
        });
    }

    @Command(
            name = "deploy-key",
            description = "Print the public key with which an environment reads git repositories over SSH")
    static final class Key extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String key = session.api()
                    .get(env.path() + "/deploy-key", "reading the deploy key of " + env.label())
                    .str("public_key");
            if (session.globals().isJson()) {
                session.print("vt.site_deploy_key/v1", "public_key", key);
            } else {
                session.out().println(Text.safe(key));
            }
            return 0;
        }
    }
}
