package dev.vt.images.layout;

import com.github.luben.zstd.ZstdInputStream;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.MediaTypes.Compression;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/** The entries of a tar archive, stored in numbered files: no name or link in the archive becomes a path on the host. */
final class UnpackedArchive implements ImageFiles {
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_LINKS = 8;
    private static final int BUFFER = 1 << 16;
    private static final int TAR_HEADER = 512;

    private final Map<String, Path> files = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();

    private UnpackedArchive() {}

    /** @param archive a tar stream, plain or compressed with gzip or zstd */
    static UnpackedArchive of(InputStream archive, Path scratch) {
        UnpackedArchive unpacked = new UnpackedArchive();
        try (InputStream plain = decompressed(archive)) {
            byte[] header = peek(plain, TAR_HEADER);
            if (!TarArchiveInputStream.matches(header, header.length)) {
                throw new ImageException(
                                ImageFailure.UNSUPPORTED,
                                header.length == 0
                                        ? "the input is empty"
                                        : "the input is not a tar archive (plain, gzip or zstd)")
                        .withFix("docker save --output image.tar IMAGE");
            }
            unpacked.read(new TarArchiveInputStream(plain), scratch);
        } catch (IOException | IllegalArgumentException e) {
            throw ImageFiles.damaged("the archive is truncated or corrupt"
                    + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")"));
        }
        return unpacked;
    }

    private void read(TarArchiveInputStream tar, Path scratch) throws IOException {
        int count = 0;
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            if (++count > MAX_ENTRIES) {
                throw LocalImages.notAnImage();
            }
            String name = normal(entry.getName());
            if (entry.isSymbolicLink()) {
                // docker save links a layer that occurs twice.
                links.put(name, normal(name + "/../" + entry.getLinkName()));
            } else if (entry.isLink()) {
                links.put(name, normal(entry.getLinkName()));
            } else if (entry.isFile()) {
                Path file = scratch.resolve("entry-" + count);
                copy(tar, file);
                files.put(name, file);
            }
        }
    }

    /** Reports write errors as a full disk. Read errors, which indicate a damaged archive, propagate. */
    private static void copy(InputStream from, Path file) throws IOException {
        byte[] buffer = new byte[BUFFER];
        boolean writing = true;
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int n = 0; n >= 0; n = from.read(buffer)) {
                writing = true;
                out.write(buffer, 0, n);
                writing = false;
            }
        } catch (IOException e) {
            if (writing) {
                throw new ImageException(ImageFailure.DISK_FULL, "cannot unpack the archive: " + e.getMessage(), e)
                        .withFix("set TMPDIR to a directory with enough free space");
            }
            throw e;
        }
    }

    @Override
    public Optional<Path> find(String name) {
        String target = normal(name);
        for (int followed = 0; followed < MAX_LINKS && links.containsKey(target); followed++) {
            target = links.get(target);
        }
        return Optional.ofNullable(files.get(target));
    }

    /** Removes dot segments and outer slashes. Names in image archives contain only printable ASCII. */
    private static String normal(String name) {
        return Path.of("/", name.replaceAll("[^ -~]", "?"))
                .normalize()
                .toString()
                .substring(1);
    }

    /** @return a stream that supports {@code mark} */
    static InputStream decompressed(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(raw, BUFFER);
        return switch (compression(in)) {
            case NONE -> in;
            case GZIP -> new BufferedInputStream(new GZIPInputStream(in, BUFFER), BUFFER);
            case ZSTD -> new BufferedInputStream(new ZstdInputStream(in), BUFFER);
        };
    }

    /** @param in must support {@code mark} */
    static Compression compression(InputStream in) throws IOException {
        byte[] magic = peek(in, 4);
        if (GzipCompressorInputStream.matches(magic, magic.length)) {
            return Compression.GZIP;
        }
        return ZstdUtils.matches(magic, magic.length) ? Compression.ZSTD : Compression.NONE;
    }

    private static byte[] peek(InputStream in, int length) throws IOException {
        in.mark(length);
        byte[] head = in.readNBytes(length);
        in.reset();
        return head;
    }
}
