package dev.vt.bench;

import dev.vt.images.ImageLimits;
import dev.vt.images.MediaTypes.Compression;
import dev.vt.images.OciDigest;
import dev.vt.images.layer.Layer;
import dev.vt.images.layer.LayerMerger;
import dev.vt.images.layer.MergedImage;
import dev.vt.images.rootfs.SquashfsBuilder;
import dev.vt.images.rootfs.SquashfsOptions;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Measures how long a node takes after a pull to turn image layers into a root file system for a VM. */
public final class RootfsBench {
    private RootfsBench() {}

    /** Arguments: directory of {@code *.tar.gz}, lowest layer first by name; work directory; builds. */
    @SuppressWarnings("SystemOut")
    public static void main(String[] args) throws Exception {
        System.setProperty("vt.logLevel", "WARN");
        Path work = Files.createDirectories(Path.of(args[1]).toAbsolutePath());
        List<Layer> layers = new ArrayList<>();
        try (Stream<Path> blobs = Files.list(Path.of(args[0]))) {
            for (Path blob : blobs.sorted().toList()) {
                try (InputStream tar = new GZIPInputStream(Files.newInputStream(blob))) {
                    layers.add(new Layer(blob, Compression.GZIP, OciDigest.parse("sha256:" + sha256(tar))));
                }
            }
        }
        SquashfsBuilder builder = SquashfsBuilder.find(SquashfsOptions.standard());
        for (int i = 0; i < Integer.parseInt(args[2]); i++) {
            Path root = work.resolve("root");
            Files.deleteIfExists(root);
            long begin = System.nanoTime();
            long merged;
            try (MergedImage image = new LayerMerger(ImageLimits.DEFAULT).merge(layers, work)) {
                merged = System.nanoTime();
                builder.build(image, root);
            }
            long built = System.nanoTime();
            try (InputStream file = Files.newInputStream(root)) {
                sha256(file);
            }
            long end = System.nanoTime();
            System.out.printf(
                    "build %d: %d ms (merge %d, squashfs %d, hash %d), %d MB, load %s%n",
                    i + 1,
                    (end - begin) / 1_000_000,
                    (merged - begin) / 1_000_000,
                    (built - merged) / 1_000_000,
                    (end - built) / 1_000_000,
                    Files.size(root) / 1_000_000,
                    Files.readString(Path.of("/proc/loadavg")).split(" ")[0]);
        }
    }

    private static String sha256(InputStream in) throws IOException {
        MessageDigest hash = Digests.newSha256();
        try (InputStream hashed = new DigestInputStream(in, hash)) {
            hashed.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(hash.digest());
    }
}
