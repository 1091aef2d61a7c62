package dev.vt.images.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.images.Descriptor;
import dev.vt.images.ImageConfig;
import dev.vt.images.ImageException;
import dev.vt.images.ImageIndex;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalImagesTest {
    @TempDir
    Path directory;

    private final Map<String, byte[]> entries = new LinkedHashMap<>();
    private final Map<String, String> symlinks = new LinkedHashMap<>();
    private ImageLayout original;
    private Descriptor config;
    private Descriptor layer;

    @BeforeEach
    void writeLayout() throws IOException {
        new LayoutWriter()
                .file("/app", "program".getBytes(UTF_8), 0755)
                .write(
                        directory.resolve("layout"),
                        new ImageConfig(
                                "linux", "amd64", List.of(), List.of("/app"), List.of(), "/", null, null, List.of()));
        original = ImageLayout.open(directory.resolve("layout"));
        config = original.children(original.image()).get(0);
        layer = original.children(original.image()).get(1);
    }

    private byte[] bytes(Descriptor blob) throws IOException {
        return Files.readAllBytes(original.blob(blob.digest()));
    }

    private static byte[] gunzip(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return in.readAllBytes();
        }
    }

    /** Two images, the second with its layer as a link to the first one's. */
    private void legacyForm() throws IOException {
        String configName = config.digest().hex() + ".json";
        entries.put("aaa/layer.tar", gunzip(original.blob(layer.digest())));
        symlinks.put("bbb/layer.tar", "../aaa/layer.tar");
        entries.put("./" + configName, bytes(config));
        entries.put("manifest.json", """
                [{"Config": "%s", "RepoTags": ["shop:1", "shop:latest"], "Layers": ["aaa/layer.tar"]},
                 {"Config": "%s", "RepoTags": null, "Layers": ["bbb/layer.tar"]}]""".formatted(configName, configName).getBytes(UTF_8));
    }

    private void ociForm(String... manifests) throws IOException {
        for (Descriptor blob : List.of(original.image(), config, layer)) {
            entries.put(ImageLayout.name(blob.digest()), bytes(blob));
        }
        entries.put("index.json", index(manifests));
    }

    private static byte[] index(String... manifests) {
        return ("{\"schemaVersion\": 2, \"manifests\": [" + String.join(",", manifests) + "]}").getBytes(UTF_8);
    }

    private static String entry(Descriptor descriptor, String more) {
        return descriptor.toJson().toString().replaceFirst("}$", "," + more + "}");
    }

    private static String named(Descriptor descriptor, String name) {
        return entry(descriptor, "\"annotations\": {\"io.containerd.image.name\": \"" + name + "\"}");
    }

    private byte[] archive(boolean gzip) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputStream out = gzip ? new GZIPOutputStream(bytes) : bytes;
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (Map.Entry<String, String> link : symlinks.entrySet()) {
                TarArchiveEntry entry = new TarArchiveEntry(link.getKey(), TarConstants.LF_SYMLINK);
                entry.setLinkName(link.getValue());
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
            for (Map.Entry<String, byte[]> file : entries.entrySet()) {
                TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length);
                entry.setModTime(0);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private List<LocalImages.Image> read(byte[] archive) throws IOException {
        return LocalImages.inArchive(
                new ByteArrayInputStream(archive), Files.createTempDirectory(directory, "scratch"));
    }

    /** Reads the first image as a push does. */
    private List<Descriptor> verified(byte[] archive) throws IOException {
        ImageLayout image = read(archive).getFirst().loader().load();
        List<Descriptor> blobs = image.children(image.image());
        for (Descriptor blob : blobs) {
            image.verifiedBlob(blob);
        }
        return blobs;
    }

    @Test
    void aLegacyArchiveBecomesOciImagesWithTheSameConfigurationAndLayers() throws IOException {
        legacyForm();
        List<LocalImages.Image> images = read(archive(true));

        assertThat(images)
                .extracting(LocalImages.Image::names)
                .containsExactly(List.of("shop:1", "shop:latest"), List.of());
        ImageLayout linked = images.get(1).loader().load();
        List<Descriptor> blobs = linked.children(linked.image());
        assertThat(blobs.get(0)).isEqualTo(config);
        assertThat(gunzip(linked.verifiedBlob(blobs.get(1)))).isEqualTo(entries.get("aaa/layer.tar"));
        assertThat(verified(archive(false))).as("the conversion is repeatable").isEqualTo(blobs);
    }

    @Test
    void aCompressedLayerInALegacyArchiveIsTakenAsItIs() throws IOException {
        legacyForm();
        entries.put("aaa/layer.tar", bytes(layer));
        assertThat(verified(archive(false))).containsExactly(config, layer);
    }

    @Test
    void theOciFormRetainsItsDigestAndListsAnImageWithTwoTagsOnce() throws IOException {
        legacyForm();
        ociForm(named(original.image(), "docker.io/library/shop:1"), named(original.image(), "shop:2"));
        List<LocalImages.Image> images = read(archive(false));

        assertThat(images)
                .extracting(LocalImages.Image::names)
                .containsExactly(List.of("docker.io/library/shop:1", "shop:2"));
        assertThat(images.getFirst().loader().load().image()).isEqualTo(original.image());
    }

    @Test
    void platformsThatTheArchiveLacksAreDroppedFromTheIndex() throws IOException {
        String platform = "\"platform\": {\"os\": \"linux\", \"architecture\": \"%s\"}";
        Descriptor absent = new Descriptor(MediaTypes.OCI_MANIFEST, OciDigest.of(new byte[1]), 1);
        byte[] both =
                index(entry(absent, platform.formatted("arm64")), entry(original.image(), platform.formatted("amd64")));
        ociForm(named(new Descriptor(MediaTypes.OCI_INDEX, OciDigest.of(both), both.length), "shop:1"));
        entries.put(ImageLayout.name(OciDigest.of(both)), both);

        ImageLayout image = read(archive(false)).getFirst().loader().load();

        assertThat(ImageIndex.parse(image.read(image.image())).entries())
                .containsExactly(new ImageIndex.Entry(Platform.LINUX_AMD64, "", original.image()));
    }

    @Test
    void damageIsNamed() throws IOException {
        assertThatThrownBy(() -> read(new byte[0])).hasMessage("the input is empty");
        assertThatThrownBy(() -> read("FROM scratch".getBytes(UTF_8))).hasMessageContaining("not a tar archive");
        entries.put("etc/passwd", new byte[1]);
        assertThatThrownBy(() -> read(archive(false))).hasMessageContaining("docker export");
        legacyForm();
        entries.put("aaa/layer.tar", new byte[1024]);
        assertThatThrownBy(() -> verified(archive(false))).hasMessageContaining("aaa/layer.tar does not match");
        entries.remove("aaa/layer.tar");
        symlinks.put("aaa/layer.tar", original.blob(layer.digest()).toString());
        assertThatThrownBy(() -> verified(archive(false))).hasMessageContaining("aaa/layer.tar is missing");
    }

    @Test
    void truncatedOrCorruptArchivesFailOnlyWithAnImageException() throws IOException {
        Random random = new Random(1);
        legacyForm();
        for (int round = 0; round < 400; round++) {
            if (round == 200) {
                ociForm(named(original.image(), "shop:1"));
            }
            byte[] archive = archive(round % 4 < 2);
            int at = random.nextInt(archive.length);
            archive[at] = (byte) random.nextInt();
            try {
                assertThat(verified(round % 2 == 0 ? archive : Arrays.copyOf(archive, at)))
                        .hasSize(2);
            } catch (ImageException e) {
                assertThat(e.getMessage()).doesNotContain("Exception", "null");
            }
        }
    }
}
