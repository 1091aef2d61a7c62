package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.images.ImageException;
import dev.vt.images.ImageReference;
import dev.vt.images.layout.ImageLayout;
import dev.vt.images.layout.LocalImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The named images of an OCI layout, which can be pushed to the org's part of the built-in registry. */
public final class LayoutImages implements AutoCloseable {
    /** @param name {@code REPOSITORY:TAG}, without a host */
    public record Image(String name, ImageLayout layout) {
        public String digest() {
            return layout.image().digest().toString();
        }
    }

    private final Path directory;
    private final TempDirectory scratch;

    public LayoutImages(Session session, Path directory) throws IOException {
        this.directory = directory;
        this.scratch = new TempDirectory(session);
    }

    /** @throws CliException if the layout is damaged or has no such image */
    public Image find(String name) throws IOException {
        try {
            for (LocalImages.Image image : LocalImages.inDirectory(directory, scratch.directory())) {
                if (image.names().stream().anyMatch(each -> PushCommand.matches(each, name))) {
                    return new Image(
                            name.substring(name.lastIndexOf('/') + 1),
                            image.loader().load());
                }
            }
        } catch (ImageException e) {
            throw PushTarget.failure(e, Optional.of("correct image_layout"), "reading " + directory);
        }
        throw LoginOptions.invalid(directory + " has no image " + name, "correct local_images");
    }

    /** Returns the reference, with its digest, that the image has after {@link #push}. */
    public static String reference(Session session, Image image) {
        return PushTarget.inBuiltIn(session, image.name()) + "@" + image.digest();
    }

    public static void push(Session session, Image image) throws IOException, InterruptedException {
        ImageReference reference = PushTarget.inBuiltIn(session, image.name());
        PushTarget.of(session, reference.registry(), new LoginOptions()).push(image.layout(), reference);
    }

    @Override
    public void close() {
        scratch.close();
    }
}
