package dev.vt.images.layout;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the images in an OCI layout, an OCI archive or a {@code docker save} archive. Damaged input is reported as an
 * {@link ImageException}. The caller provides an empty scratch directory and deletes it after the push.
 */
public final class LocalImages {
    /** Checks that an image is complete, and converts it if necessary. */
    @FunctionalInterface
    public interface Loader {
        ImageLayout load() throws IOException;
    }

    /**
     * An image found in a layout or archive.
     *
     * @param names as the source records them: {@code shop:1}, a full reference, or a tag alone; may be empty
     */
    public record Image(List<String> names, Loader loader) {
        public Image {
            names = List.copyOf(names);
        }
    }

    private LocalImages() {}

    public static List<Image> inDirectory(Path directory, Path scratch) throws IOException {
        return in(new AddedBlobs(ImageFiles.in(directory), scratch));
    }

    public static List<Image> inArchive(InputStream archive, Path scratch) throws IOException {
        return in(new AddedBlobs(UnpackedArchive.of(archive, scratch), scratch));
    }

    /** Docker 25 and later write both forms; the OCI form is preferred because it retains the digests. */
    private static List<Image> in(AddedBlobs files) throws IOException {
        List<Image> images = files.find(OciImages.INDEX).isPresent() ? new OciImages(files).list() : List.of();
        if (images.isEmpty() && files.find(DockerSaveImages.MANIFEST).isPresent()) {
            images = new DockerSaveImages(files).list();
        }
        if (images.isEmpty()) {
            throw notAnImage();
        }
        return images;
    }

    static ImageException notAnImage() {
        return new ImageException(
                        ImageFailure.UNSUPPORTED,
                        "no image was found: no index.json or manifest.json lists one"
                                + " (the archive is truncated, or is a file system as from docker export)")
                .withFix("docker save --output image.tar IMAGE");
    }
}
