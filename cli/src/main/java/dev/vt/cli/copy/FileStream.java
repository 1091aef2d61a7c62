package dev.vt.cli.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Writes and reads a file or directory in the format of {@code guest/src/tools.h}. */
final class FileStream {
    private static final int TYPE = 0xf000;
    private static final int FILE = 0x8000;
    private static final int DIRECTORY = 0x4000;
    private static final int LINK = 0xa000;
    private static final int MAX_DEPTH = 256;
    private static final int MAX_TEXT = 4096;

    record Entry(int mode, String name, long modified, long size) {
        static final Entry END = new Entry(0, "", 0, 0);

        void write(DataOutputStream out) throws IOException {
            byte[] bytes = name.getBytes(UTF_8);
            out.writeInt(mode);
            out.writeInt(bytes.length);
            out.writeLong(modified);
            out.writeLong(size);
            out.write(bytes);
        }

        static Entry read(DataInputStream in) throws IOException {
            int mode = in.readInt();
            int nameLength = in.readInt();
            long modified = in.readLong();
            long size = in.readLong();
            return new Entry(mode, text(in, nameLength), modified, size);
        }
    }

    private FileStream() {}

    static void pack(Path path, String name, DataOutputStream out, PrintStream warnings) throws IOException {
        BasicFileAttributes file = LocalFiles.attributes(path);
        int mode = LocalFiles.permissions(path);
        long modified = file.lastModifiedTime().to(TimeUnit.SECONDS);
        if (file.isSymbolicLink()) {
            byte[] target = Files.readSymbolicLink(path).toString().getBytes(UTF_8);
            new Entry(LINK | mode, name, modified, target.length).write(out);
            out.write(target);
        } else if (file.isDirectory()) {
            new Entry(DIRECTORY | mode, name, modified, 0).write(out);
            for (Path child : LocalFiles.children(path, warnings)) {
                pack(child, String.valueOf(child.getFileName()), out, warnings);
            }
            Entry.END.write(out);
        } else {
            try (InputStream in = Files.newInputStream(path)) {
                new Entry(FILE | mode, name, modified, file.size()).write(out);
                copy(in, out, file.size());
            }
        }
    }

    /** The stream is untrusted: it can neither name a path nor write through a link, so it changes nothing outside the target. */
    static void unpack(DataInputStream in, Path target) throws IOException {
        unpack(in, Entry.read(in), target, 0);
    }

    private static void unpack(DataInputStream in, Entry entry, Path path, int depth) throws IOException {
        int type = entry.mode() & TYPE;
        if (depth > MAX_DEPTH || !(type == FILE || type == DIRECTORY || (type == LINK && depth > 0))) {
            throw invalid();
        }
        if (Files.isSymbolicLink(path)) {
            Files.delete(path);
        }
        if (type == LINK) {
            Files.deleteIfExists(path);
            Files.createSymbolicLink(path, Path.of(text(in, entry.size())));
        } else if (type == FILE) {
            unpackFile(in, entry, path);
        } else {
            if (!Files.isDirectory(path)) {
                LocalFiles.setPermissions(Files.createDirectory(path), (entry.mode() & 0755) | 0700);
            }
            for (Entry child = Entry.read(in); child.mode() != 0; child = Entry.read(in)) {
                Path inside = path.resolve(child.name());
                if (child.name().matches("\\.{0,2}") || !child.name().equals(String.valueOf(inside.getFileName()))) {
                    throw invalid();
                }
                unpack(in, child, inside, depth + 1);
            }
        }
    }

    private static void unpackFile(DataInputStream in, Entry entry, Path path) throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IOException(path + " exists and is not a regular file");
        }
        Path partial = Files.createTempFile(path.toAbsolutePath().getParent(), ".download-", "");
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                copy(in, out, entry.size());
            }
            Files.setLastModifiedTime(partial, FileTime.from(entry.modified(), TimeUnit.SECONDS));
            LocalFiles.setPermissions(partial, entry.mode() & 0755);
            Files.move(partial, path, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void copy(InputStream in, OutputStream out, long size) throws IOException {
        byte[] buffer = new byte[Math.clamp(size, 0, 1 << 16)];
        for (long left = size; left > 0; ) {
            int length = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (length < 0) {
                throw new EOFException("a file ends early");
            }
            out.write(buffer, 0, length);
            left -= length;
        }
    }

    private static String text(DataInputStream in, long length) throws IOException {
        if (length < 0 || length > MAX_TEXT) {
            throw invalid();
        }
        byte[] bytes = new byte[(int) length];
        in.readFully(bytes);
        String text = new String(bytes, UTF_8);
        if (text.contains("\0") || !Arrays.equals(bytes, text.getBytes(UTF_8))) {
            throw new IOException("a file name is not valid UTF-8");
        }
        return text;
    }

    private static IOException invalid() {
        return new IOException("the instance sent an invalid entry");
    }
}
