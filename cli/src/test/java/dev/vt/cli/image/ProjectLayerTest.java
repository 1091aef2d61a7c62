package dev.vt.cli.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.images.Descriptor;
import dev.vt.images.ImageConfig;
import dev.vt.images.ImageLimits;
import dev.vt.images.ImageManifest;
import dev.vt.images.OciDigest;
import dev.vt.images.layout.ImageLayout;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.kernel.Json;
import dev.vt.manifest.LocalSources;
import dev.vt.manifest.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectLayerTest {
    @TempDir
    Path directory;

    private ProjectLayer layer() throws IOException {
        return new ProjectLayer(
                directory,
                new LocalSources(
                        "web",
                        null,
                        List.of(new ProjectCopy("site", "/www")),
                        List.of("/www"),
                        List.of("/.vt-copy/www/.env")));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve("site")).resolve(name), text);
    }

    @Test
    void filesForAVolumeAreStagedWithoutSecrets() throws IOException {
        write("index.html", "mine");
        write(".env", "canary");
        Path layout = directory.resolve("layout");
        new LayoutWriter()
                .directory("/www", 0755)
                .write(
                        layout,
                        ImageConfig.ofOci(Json.object().put("os", "linux").put("architecture", "amd64")));

        layer().appendTo(layout);

        ImageLayout image = ImageLayout.open(layout);
        List<Descriptor> layers = ImageManifest.parse(
                        image.image().mediaType(), image.read(image.image()), ImageLimits.DEFAULT)
                .layers();
        assertThat(layers).hasSize(2);
        assertThat(Files.readString(image.verifiedBlob(layers.getLast())))
                .contains(".vt-copy/www/index.html", "mine", ".vt-copy/www/.vt-top", "\0www/.wh..wh..opq")
                .doesNotContain("canary");
    }

    @Test
    void onlyAChangeOfContentGivesAnotherImage() throws IOException {
        Path page = write("index.html", "one");
        OciDigest first = layer().contentDigest();

        Files.setLastModifiedTime(page, FileTime.fromMillis(5000));
        assertThat(layer().contentDigest()).isEqualTo(first);
        write("index.html", "two");
        assertThat(layer().contentDigest()).isNotEqualTo(first);
    }
}
