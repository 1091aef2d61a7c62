package dev.vt.images.disk;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarReader;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads an OVA in one pass: a tar archive of an OVF descriptor, a disk and an optional manifest. The standard puts the
 * descriptor first, but any order is accepted. Nothing is written to a path that the archive names. Used by one thread.
 */
public final class OvaReader {
    static final String EXTRACT = "extract the boot disk with tar -xf FILE, and import that";

    private static final int MAX_FILES = 1000;
    private static final int MAX_TEXT_BYTES = 4 << 20;
    private static final int BUFFER = 1 << 16;

    /** Receives the disk, which is valid only if {@link #read} then returns. */
    @FunctionalInterface
    public interface DiskSink {
        void accept(InputStream disk) throws IOException;
    }

    private final DiskSink sink;
    private final Map<String, Map<String, String>> checksums = new HashMap<>();
    private @Nullable Ovf descriptor;
    private @Nullable OvaManifest manifest;
    private @Nullable String disk;

    private OvaReader(DiskSink sink) {
        this.sink = sink;
    }

    /** @throws DiskException if the archive is damaged, does not match its manifest, or has not exactly one disk */
    public static Ovf read(InputStream archive, DiskSink sink) throws IOException {
        OvaReader reader = new OvaReader(sink);
        try {
            TarReader tar = new TarReader(archive);
            for (TarEntry entry = tar.next(); entry != null; entry = tar.next()) {
                String name = baseName(
                        new String(entry.name().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
                // The tar of macOS adds a ._NAME file with the attributes of each file.
                if (entry.type() == TarEntry.Type.FILE && !name.startsWith("._")) {
                    reader.readFile(name, tar.content(entry));
                }
            }
        } catch (ImageException e) {
            if (e.failure() != ImageFailure.LAYER_INVALID) {
                throw e;
            }
            throw DiskException.damaged("the OVA is damaged or truncated: " + e.getMessage(), e);
        }
        return reader.verified();
    }

    static String baseName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private void readFile(String name, InputStream content) throws IOException {
        if (checksums.size() == MAX_FILES || checksums.containsKey(name)) {
            throw new DiskException("the archive has too many files, or two with the same name", EXTRACT);
        }
        Map<String, MessageDigest> digests = new HashMap<>();
        InputStream hashed = content;
        for (String algorithm : manifest == null ? OvaManifest.ALGORITHMS : manifest.algorithmsOf(name)) {
            MessageDigest digest = digest(algorithm);
            digests.put(algorithm, digest);
            hashed = new DigestInputStream(hashed, digest);
        }
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith(".ovf") && descriptor == null) {
            descriptor = Ovf.parse(text(hashed, "descriptor"));
        } else if (lower.endsWith(".mf") && manifest == null) {
            manifest = OvaManifest.parse(text(hashed, "manifest"));
        } else if (disk == null && (descriptor == null ? isNamedLikeDisk(lower) : descriptor.namesDisk(name))) {
            disk = name;
            readDisk(new BufferedInputStream(hashed, BUFFER));
        }
        hashed.transferTo(OutputStream.nullOutputStream());
        Map<String, String> sums = new HashMap<>();
        digests.forEach(
                (algorithm, digest) -> sums.put(algorithm, HexFormat.of().formatHex(digest.digest())));
        checksums.put(name, sums);
    }

    private static boolean isNamedLikeDisk(String name) {
        return List.of(".vmdk", ".qcow2", ".vhd", ".vhdx", ".vdi", ".img", ".raw").stream()
                .anyMatch(suffix -> name.endsWith(suffix) || name.endsWith(suffix + ".gz"));
    }

    private void readDisk(BufferedInputStream content) throws IOException {
        content.mark(3);
        boolean gzip = DiskHeader.has(content.readNBytes(3), 0, "\u001f\u008b\u0008");
        content.reset();
        if (!gzip) {
            sink.accept(content);
            return;
        }
        try {
            sink.accept(new GZIPInputStream(content, BUFFER));
        } catch (ZipException | EOFException e) {
            throw DiskException.damaged("the OVA's compressed disk is damaged: " + e.getMessage(), e);
        }
    }

    private static byte[] text(InputStream content, String what) throws IOException {
        byte[] bytes = content.readNBytes(MAX_TEXT_BYTES + 1);
        if (bytes.length > MAX_TEXT_BYTES) {
            throw new DiskException("the OVA's " + what + " is larger than 4 MiB", EXTRACT);
        }
        return bytes;
    }

    private Ovf verified() {
        if (descriptor == null) {
            throw new DiskException("the file is a tar archive without an OVF descriptor, so it is no OVA", EXTRACT);
        }
        if (disk == null || !descriptor.namesDisk(disk)) {
            throw new DiskException(
                    "the OVA does not contain its disk " + Ovf.printable(descriptor.diskFile()),
                    "export the VM again, or " + EXTRACT);
        }
        if (manifest != null) {
            manifest.verify(checksums);
        }
        return descriptor;
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is not available", e);
        }
    }
}
