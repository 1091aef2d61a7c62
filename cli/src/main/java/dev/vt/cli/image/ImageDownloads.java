package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.ImageException;
import dev.vt.images.ImageReference;
import dev.vt.images.Platform;
import dev.vt.images.client.ImagePuller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Copies the images of releases into one directory, each only once. */
public final class ImageDownloads {
    private static final int TAG_LENGTH = 12;

    private final Session session;
    private final ImagePuller puller;
    private final Consumer<String> warnings;
    private final Map<String, Optional<String>> names = new HashMap<>();

    public ImageDownloads(Session session, Path directory, Consumer<String> warnings) {
        this.session = session;
        this.puller = new ImagePuller(directory);
        this.warnings = warnings;
    }

    /**
     * Returns the name of the copy. It is empty if an external registry did not deliver the image, as a private one does
     * not: the org's login never leaves the cluster.
     *
     * @param pinned a reference with a digest
     */
    public Optional<String> download(String pinned) throws IOException, InterruptedException {
        Optional<String> name = names.get(pinned);
        if (name == null) {
            name = pull(PushTarget.reference(pinned));
            names.put(pinned, name);
        }
        return name;
    }

    /** Returns whether the image is in this cluster's own registry. */
    public boolean isBuiltIn(String reference) throws IOException, InterruptedException {
        return PushTarget.of(session, PushTarget.reference(reference).registry(), new LoginOptions())
                .isBuiltIn();
    }

    private Optional<String> pull(ImageReference reference) throws IOException, InterruptedException {
        String name = "localhost/" + reference.path().substring(reference.path().lastIndexOf('/') + 1) + ":"
                + reference.digest().orElseThrow().hex().substring(0, TAG_LENGTH);
        if (names.containsValue(Optional.of(name))) {
            return Optional.of(name);
        }
        session.note("downloading image " + reference.repository());
        PushTarget registry = PushTarget.of(session, reference.registry(), new LoginOptions());
        try {
            registry.pull(reference, puller, Platform.LINUX_AMD64, name);
            return Optional.of(name);
        } catch (ImageException e) {
            if (registry.isBuiltIn()) {
                throw new CliException(CliError.of(
                                "transient",
                                6,
                                "unavailable",
                                String.valueOf(e.getMessage()),
                                "repeat the command, or add --no-images")
                        .during("downloading " + reference));
            }
            warnings.accept("image " + reference.repository() + " was not copied, so it must remain in its registry: "
                    + e.getMessage());
            return Optional.empty();
        }
    }
}
