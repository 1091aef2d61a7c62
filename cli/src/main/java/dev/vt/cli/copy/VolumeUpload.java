package dev.vt.cli.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fills the volumes of an environment. Their nodes refuse to overwrite data. */
public record VolumeUpload(
        Session session,
        String envId,
        FollowOptions options,
        @Nullable String reason) {
    record Volume(String id, String name, String manifestName, String status, String reasonCode) {}

    /** @param name the name in the manifest, the full name or the ID */
    Optional<Volume> find(String name) {
        String path = ApiClient.path(session.target().orgPath() + "/volumes", "env_id", envId);
        return session.api().list(path, "listing volumes").stream()
                .map(item -> item.as(Volume.class))
                .filter(volume -> List.of(volume.manifestName(), volume.name(), volume.id())
                        .contains(name))
                .findFirst();
    }

    /** Returns the full name of a volume. */
    public String fullName(String name) {
        return require(name).name();
    }

    private Volume require(String name) {
        return find(name).orElseThrow(() -> failure("volume " + name + " was deleted meanwhile"));
    }

    public Waiter.Result awaitCreation(String name) {
        return Waiter.poll(session, options, () -> observe(require(name)));
    }

    private static Waiter.Observation observe(Volume volume) {
        boolean failed = volume.status().equals("error");
        return new Waiter.Observation(
                failed ? Outcome.FAILED : volume.status().equals("creating") ? null : Outcome.SUCCEEDED,
                failed ? List.of(volume.reasonCode()) : List.of(),
                Map.of(volume.id(), volume.name() + " " + volume.status()),
                Map.of("id", volume.id(), "status", volume.status()));
    }

    /** Returns false, and changes nothing, if the volume has been mounted or filled before. */
    public boolean fill(String name, Path archive) throws IOException, InterruptedException {
        return fill(name, archive, out -> Files.copy(archive, out));
    }

    boolean fill(String name, Path source, Transfers.Local<DataOutputStream> archive)
            throws IOException, InterruptedException {
        Volume volume = require(name);
        String activity = "filling volume " + volume.name();
        session.note(activity);
        Doc grant = session.api()
                .raw(
                        "POST",
                        session.target().orgPath() + "/volumes/" + volume.id() + "/upload",
                        reason == null ? Map.of() : Map.of("reason", reason),
                        session.shell().keys().get(),
                        activity);
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        if (Transfers.send(session, grant, archive, result) != 0) {
            throw failure(activity + " from " + source + " failed with the message above");
        }
        return !result.toString(UTF_8).startsWith("unchanged");
    }

    private static CliException failure(String message) {
        return new CliException(
                CliError.of("conflict", 5, "invalid_state", message, "correct the cause, and repeat the command"));
    }
}
