package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.storage.volume.Attachment;
import dev.vt.control.storage.volume.AttachmentDefinition;
import dev.vt.control.storage.volume.VolumeDefinition;
import dev.vt.control.storage.volume.VolumePlanner;
import dev.vt.manifest.ProcessSpec;
import java.util.List;
import java.util.stream.Stream;

/** Finds the paths that an image declares with {@code VOLUME} and that no volume holds. Pure. */
final class ImageVolumes {
    private ImageVolumes() {}

    static List<String> warnings(ProcessSpec process, ReleaseImage image, VolumePlanner.Present present) {
        if (process.servesVolumes()
                || process.schedule() != null
                || process.restart().policy().equals("never")) {
            return List.of();
        }
        List<String> mounted = Stream.concat(
                        Stream.concat(
                                process.mounts().stream().map(ProcessSpec.Mount::path),
                                process.binds().stream().map(ProcessSpec.Bind::path)),
                        present.attachments().stream()
                                .map(Attachment::definition)
                                .filter(attached -> attached.processType().equals(process.name())
                                        && attached.managedBy().equals(VolumeDefinition.API))
                                .map(AttachmentDefinition::mountPath))
                .toList();
        return image.volumes().stream()
                .filter(path -> mounted.stream().noneMatch(mount -> overlap(path, mount)))
                .map(path -> "the image of " + process.name() + " stores data in " + path
                        + ", which is lost at each restart; to retain it, mount a volume there with [[processes."
                        + process.name() + ".mounts]]")
                .toList();
    }

    /** A mount below the path counts too: the user has then chosen which part to retain. */
    private static boolean overlap(String path, String mount) {
        return (path + "/").startsWith(mount + "/") || (mount + "/").startsWith(path + "/");
    }
}
