package dev.vt.agent.volume;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarReader;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts an untrusted tar archive to the input of {@code vt-container write}, which {@code guest/container/tree.h} describes. The entries of each
 * directory must be adjacent, as tar writes them. Used by one thread.
 */
final class TreeStream {
    private static final Pattern XATTRS =
            Pattern.compile("user\\..+|security\\.capability|system\\.posix_acl_(access|default)");
    private static final TarEntry UNLISTED_DIRECTORY = TarEntry.directory("", 0755);
    private static final byte[] ZEROS = new byte[TreeArchive.MAX_PAYLOAD];

    private final TarReader tar;
    private final OutputStream out;
    private final byte[] buffer = new byte[TreeArchive.MAX_PAYLOAD];

    /** The path of the current directory, and the entries of the root and of each component. */
    private final List<String> directory = new ArrayList<>();

    private final List<TarEntry> unfinished = new ArrayList<>(List.of(UNLISTED_DIRECTORY));

    private TreeStream(InputStream archive, OutputStream out) {
        this.tar = new TarReader(archive, XATTRS.asMatchPredicate());
        this.out = out;
    }

    /** @throws ImageException if the archive is invalid */
    static void write(InputStream archive, OutputStream out) throws IOException {
        new TreeStream(archive, out).write();
        // The second of the two blocks that end an archive.
        if (archive.read() != 0) {
            throw invalid("it is incomplete");
        }
    }

    private void write() throws IOException {
        for (TarEntry entry = tar.next(); entry != null; entry = tar.next()) {
            List<String> path = path(entry.name());
            if (entry.type() == TarEntry.Type.DIRECTORY) {
                enter(path);
                unfinished.set(path.size(), entry);
            } else if (path.isEmpty()) {
                throw invalid("an entry has no name");
            } else {
                enter(path.subList(0, path.size() - 1));
                create(path, entry);
            }
        }
        enter(List.of());
        finish(unfinished.removeLast(), 0);
    }

    private void enter(List<String> path) throws IOException {
        while (directory.size() > path.size() || !directory.equals(path.subList(0, directory.size()))) {
            directory.removeLast();
            finish(unfinished.removeLast(), 0);
        }
        for (String name : path.subList(directory.size(), path.size())) {
            item(TreeArchive.CREATE, 0x4000, text(name));
            directory.add(name);
            unfinished.add(UNLISTED_DIRECTORY);
        }
    }

    /** The numbers are the file types of stat(2). */
    private void create(List<String> path, TarEntry entry) throws IOException {
        String name = path.getLast();
        switch (entry.type()) {
            case FILE -> {
                item(TreeArchive.CREATE, 0x8000, text(name));
                content(entry);
            }
            case SYMLINK -> item(TreeArchive.CREATE, 0xa000, text(name + '\0' + entry.link()));
            case FIFO -> item(TreeArchive.CREATE, 0x1000, text(name));
            case HARDLINK -> {
                item(TreeArchive.LINK, linkId(path(entry.link())), text(name));
                return;
            }
            case DEVICE, DIRECTORY -> {
                return;
            }
        }
        finish(entry, linkId(path));
    }

    /** Runs of zeros become holes. */
    private void content(TarEntry file) throws IOException {
        InputStream content = tar.content(file);
        for (long offset = 0; offset < file.size(); offset += buffer.length) {
            int length = content.readNBytes(buffer, 0, buffer.length);
            if (!Arrays.equals(buffer, 0, length, ZEROS, 0, length)) {
                item(TreeArchive.DATA, offset, Arrays.copyOf(buffer, length));
            }
        }
    }

    private void finish(TarEntry entry, long linkId) throws IOException {
        item(TreeArchive.OWNER, 0, numbers(entry.uid() | (entry.gid() << 32), entry.size()));
        for (var xattr : entry.xattrs().entrySet()) {
            item(TreeArchive.XATTR, 0, text(xattr.getKey() + '\0' + new String(xattr.getValue(), ISO_8859_1)));
        }
        item(TreeArchive.FINISH, linkId, numbers(entry.mode(), entry.mtime(), 0, entry.mtime(), 0));
    }

    private void item(int kind, long number, byte[] payload) throws IOException {
        out.write(numbers(kind | ((long) payload.length << 32), number));
        out.write(payload);
    }

    /** Any file may turn out to have a hard link. An id that is derived from the path needs no memory. */
    private static long linkId(List<String> path) {
        return HexFormat.fromHexDigitsToLong(Digests.sha256Hex(text(String.join("/", path))), 0, 16) | 1;
    }

    private static List<String> path(String name) {
        List<String> path = Stream.of(name.split("/", -1))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .toList();
        if (name.length() > TreeArchive.MAX_PATH + 1 || path.contains("..")) {
            throw invalid("a path is too long, or contains ..");
        }
        return path;
    }

    private static byte[] text(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static byte[] numbers(long... values) {
        byte[] bytes = new byte[values.length * Long.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(values);
        return bytes;
    }

    private static ImageException invalid(String message) {
        return new ImageException(ImageFailure.LAYER_INVALID, message);
    }
}
