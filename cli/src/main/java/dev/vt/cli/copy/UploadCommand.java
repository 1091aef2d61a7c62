package dev.vt.cli.copy;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Names;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Text;
import dev.vt.cli.release.ReleaseSource;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt volumes upload}: fills a volume that was never mounted. Before the first deploy, it creates the manifest's volumes. */
@Command(
        name = "upload",
        description = "Fill a new volume from a directory or tar archive, before its process first starts")
@SuppressWarnings("NullAway.Init")
final class UploadCommand extends VtCommand {
    private record Resource(String id, String name) {}

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Name in the manifest, full name or ID")
    private String volume;

    @Parameters(index = "1", paramLabel = "SOURCE", description = "Directory, or uncompressed tar archive")
    private String source;

    @Option(
            names = "--owner",
            paramLabel = "UID:GID",
            description = "Owner of the files of a directory (default: their local owners)")
    private @Nullable String owner;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason to record in the audit log; required in protected environments")
    private @Nullable String reason;

    @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
    private @Nullable String manifest;

    @Option(
            names = "--image",
            paramLabel = "REF",
            description = "Image of the first deploy; overrides image.ref in the manifest")
    private @Nullable String image;

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        Path path = session.shell().workingDirectory().resolve(source);
        boolean directory = Files.isDirectory(path);
        if (!directory && !Files.isRegularFile(path)) {
            throw usage(source + " is not a file or directory");
        }
        DirectoryArchive archive = new DirectoryArchive(owner(directory), session.err());
        Optional.ofNullable(manifest).ifPresent(session.target()::useManifest);
        Resource env = session.target().env().as(Resource.class);
        VolumeUpload upload = new VolumeUpload(session, env.id(), new FollowOptions(), reason);
        if (upload.find(volume).isEmpty()) {
            prepare(session, env.name());
        }
        Waiter.Result created = upload.awaitCreation(volume);
        if (created.outcome() != Outcome.SUCCEEDED) {
            throw failure(
                    created.outcome().exitCode(), "is not ready", "vt volumes describe " + upload.fullName(volume));
        }
        if (!(directory ? upload.fill(volume, path, out -> archive.write(path, out)) : upload.fill(volume, path))) {
            throw failure(5, "has been mounted or filled before, and is unchanged", "vt cp SOURCE PROCESS:PATH");
        }
        if (globals.isJson()) {
            session.print("vt.volume_upload/v1", "upload", Map.of("volume", upload.fullName(volume), "source", source));
        } else {
            session.out().println(Text.safe("OK  filled volume " + volume + " from " + source));
        }
        return 0;
    }

    private DirectoryArchive.@Nullable FileOwner owner(boolean directory) {
        if (owner == null) {
            return null;
        }
        if (!directory || !owner.matches("\\d{1,9}:\\d{1,9}")) {
            throw usage("--owner takes two numbers, such as 33:33, and applies only to a directory");
        }
        String[] ids = owner.split(":", -1);
        return new DirectoryArchive.FileOwner(Long.parseLong(ids[0]), Long.parseLong(ids[1]));
    }

    private void prepare(Session session, String env) throws IOException {
        ReleaseSource release = ReleaseSource.ofManifest(manifest, image);
        release.check(session);
        List<String> declared = requireNonNull(release.file(session)).manifest().effective(env).volumes().stream()
                .map(each -> each.name())
                .toList();
        if (!declared.contains(volume)) {
            throw usage("the manifest has no volume " + volume
                    + (declared.isEmpty() ? "" : "; use one of " + Names.some(declared)));
        }
        Doc _ = session.change(
                "POST",
                session.target().envPath() + "/volumes",
                Map.of("release_id", release.release(session).as(Resource.class).id()),
                "creating the volumes");
    }

    private CliException failure(int exitCode, String problem, String fix) {
        return new CliException(
                CliError.of("conflict", exitCode, "invalid_state", "volume " + volume + " " + problem, fix));
    }
}
