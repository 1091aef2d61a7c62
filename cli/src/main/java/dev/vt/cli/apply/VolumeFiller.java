package dev.vt.cli.apply;

import dev.vt.cli.copy.VolumeUpload;
import dev.vt.cli.rollout.FollowOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Creates and fills the volumes of an environment before its first deploy. */
record VolumeFiller(ProjectState state, FollowOptions options) {
    void fill(DeclaredEnv env, String releaseId) throws IOException, InterruptedException {
        Map<String, Path> archives = state.pendingArchives(env);
        if (archives.isEmpty()) {
            return;
        }
        state.send("POST", state.envPath(env) + "/volumes", Map.of("release_id", releaseId));
        VolumeUpload upload = new VolumeUpload(state.session, state.id(env.reference()), options, "vt apply");
        for (var archive : archives.entrySet()) {
            String name = archive.getKey();
            ProjectApply.require("the creation of volume " + name, upload.awaitCreation(name));
            if (!upload.fill(name, archive.getValue())) {
                state.session.note("volume " + upload.fullName(name) + " already has data, and is left as it is");
            }
        }
    }
}
