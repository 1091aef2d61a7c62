package dev.vt.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Creates and fills the volumes of an environment before its first deploy. Their nodes refuse to overwrite data. */
record VolumeFiller(ProjectState state, FollowOptions options) {
    private record Volume(String id, String name, String manifestName, String status, String reasonCode) {}

    void fill(DeclaredEnv env, String releaseId) throws IOException, InterruptedException {
        Map<String, Path> archives = state.pendingArchives(env);
        if (archives.isEmpty()) {
            return;
        }
        state.send("POST", state.envPath(env) + "/volumes", Map.of("release_id", releaseId));
        for (var archive : archives.entrySet()) {
            ProjectApply.require(
                    "the creation of volume " + archive.getKey(),
                    Waiter.poll(state.session, options, () -> observe(find(env, archive.getKey()))));
            upload(find(env, archive.getKey()), archive.getValue());
        }
    }

    private Volume find(DeclaredEnv env, String name) {
        String path =
                ApiClient.path(state.session.target().orgPath() + "/volumes", "env_id", state.id(env.reference()));
        return state.session.api().list(path, "listing volumes").stream()
                .map(item -> item.as(Volume.class))
                .filter(volume -> volume.manifestName().equals(name))
                .findFirst()
                .orElseThrow(() -> failure("volume " + name + " was deleted meanwhile"));
    }

    private static Waiter.Observation observe(Volume volume) {
        boolean failed = volume.status().equals("error");
        return new Waiter.Observation(
                volume.status().equals("available") ? Outcome.SUCCEEDED : failed ? Outcome.FAILED : null,
                failed ? List.of(volume.reasonCode()) : List.of(),
                Map.of(volume.id(), volume.name() + " " + volume.status()),
                Map.of("id", volume.id(), "status", volume.status()));
    }

    private void upload(Volume volume, Path archive) throws IOException, InterruptedException {
        Session session = state.session;
        String activity = "filling volume " + volume.name();
        session.note(activity);
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        try (InputStream in = Files.newInputStream(archive)) {
            Doc grant = session.api()
                    .raw(
                            "POST",
                            state.reader.path("volumes", volume.id()) + "/upload",
                            Map.of("reason", "vt apply"),
                            session.shell().keys().get(),
                            activity);
            if (ExecOptions.transfer(session, grant, in, result) != 0) {
                throw failure(activity + " from " + archive + " failed with the message above");
            }
        }
        if (result.toString(UTF_8).startsWith("unchanged")) {
            session.note("volume " + volume.name() + " already has data, and is left as it is");
        }
    }

    private static CliException failure(String message) {
        return new CliException(
                CliError.of("conflict", 5, "invalid_state", message, "correct the cause, and repeat the command"));
    }
}
