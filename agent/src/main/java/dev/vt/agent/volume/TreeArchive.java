package dev.vt.agent.volume;

import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the output of {@code vt-container read}, which {@code guest/container/tree.h} describes, to a tar archive. The
 * input is untrusted. Holes become zeros; devices and sockets are left out. Used by one thread.
 */
final class TreeArchive {
    static final int CREATE = 1;
    static final int DATA = 2;
    static final int OWNER = 3;
    static final int XATTR = 4;
    static final int FINISH = 5;
    static final int LINK = 6;
    private static final int END = 7;

    static final int MAX_PAYLOAD = 256 << 10;
    static final int MAX_PATH = 4096;
    private static final int MAX_XATTRS = 1024;

    /** Bounds the memory for the paths that hard links may refer to. */
    private static final long MAX_LINKABLE_BYTES = 32 << 20;

    private static final int BYTES_PER_LINKABLE = 100;

    /** The file types of stat(2) that an archive holds. */
    private static final Map<Long, TarEntry.Type> TYPES = Map.of(
            0x1000L, TarEntry.Type.FIFO,
            0x4000L, TarEntry.Type.DIRECTORY,
            0x8000L, TarEntry.Type.FILE,
            0xa000L, TarEntry.Type.SYMLINK);

    private record Item(int kind, long number, ByteBuffer payload) {
        /** Returns the payload up to the next NUL, with one char per byte. */
        String text() {
            StringBuilder text = new StringBuilder();
            while (payload.hasRemaining()) {
                char next = (char) (payload.get() & 0xff);
                if (next == 0) {
                    break;
                }
                text.append(next);
            }
            return text.toString();
        }
    }

    private final DataInputStream in;
    private final TarWriter tar;
    private final Map<Long, TarEntry> linkable = new HashMap<>();
    private long linkableBytes;

    private TreeArchive(InputStream tree, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(tree, 1 << 16));
        this.tar = new TarWriter(out);
    }

    /** @throws EOFException if the input is incomplete */
    static void write(InputStream tree, OutputStream out) throws IOException {
        new TreeArchive(tree, out).write();
    }

    private void write() throws IOException {
        Deque<String> directories = new ArrayDeque<>(List.of("./"));
        tar.write(attributes(TarEntry.Type.DIRECTORY, "./", ""), null);
        while (!directories.isEmpty()) {
            Item item = next();
            switch (item.kind()) {
                case END -> directories.pop();
                case LINK -> link(path(directories.element(), item.text()), item.number());
                case CREATE -> create(path(directories.element(), item.text()), item, directories);
                default -> throw damaged();
            }
        }
        tar.finish();
    }

    private void create(String path, Item item, Deque<String> directories) throws IOException {
        TarEntry.Type type = TYPES.getOrDefault(item.number() & 0xf000, TarEntry.Type.DEVICE);
        TarEntry entry = attributes(type, type == TarEntry.Type.DIRECTORY ? path + "/" : path, item.text());
        if (type != TarEntry.Type.DEVICE) {
            tar.write(entry, type == TarEntry.Type.FILE ? new Content(entry.size()) : null);
        }
        if (type == TarEntry.Type.DIRECTORY) {
            directories.push(entry.name());
        } else if (type != TarEntry.Type.FILE && next().kind() != END) {
            throw damaged();
        }
    }

    private void link(String path, long id) throws IOException {
        TarEntry first = linkable.get(id);
        if (first == null) {
            throw damaged();
        }
        if (first.type() != TarEntry.Type.DEVICE) {
            tar.write(
                    new TarEntry(
                            TarEntry.Type.HARDLINK,
                            path,
                            first.name(),
                            first.mode(),
                            first.uid(),
                            first.gid(),
                            first.mtime(),
                            0,
                            Map.of(),
                            0),
                    null);
        }
    }

    private TarEntry attributes(TarEntry.Type type, String name, String target) throws IOException {
        Item owner = next();
        Map<String, byte[]> xattrs = new TreeMap<>();
        Item item = next();
        for (;
                item.kind() == XATTR
                        && xattrs.size() < MAX_XATTRS
                        && item.payload().limit() <= 2 * MAX_PATH;
                item = next()) {
            String key = item.text();
            byte[] value = new byte[item.payload().remaining()];
            item.payload().get(value);
            xattrs.put(key, value);
        }
        if (owner.kind() != OWNER
                || owner.payload().limit() != 16
                || item.kind() != FINISH
                || item.payload().limit() != 40) {
            throw damaged();
        }
        TarEntry entry = new TarEntry(
                type,
                name,
                target,
                (int) item.payload().getLong(0) & 07777,
                Integer.toUnsignedLong(owner.payload().getInt(0)),
                Integer.toUnsignedLong(owner.payload().getInt(4)),
                Math.clamp(item.payload().getLong(24), 0, 0xffff_ffffL),
                type == TarEntry.Type.FILE ? Math.max(0, owner.payload().getLong(8)) : 0,
                xattrs,
                0);
        if (item.number() != 0) {
            linkableBytes += BYTES_PER_LINKABLE + name.length() + target.length();
            if (linkableBytes > MAX_LINKABLE_BYTES) {
                throw new IOException("the volume has too many files with hard links");
            }
            linkable.put(item.number(), entry.withXattrs(Map.of()));
        }
        return entry;
    }

    private static String path(String directory, String name) throws IOException {
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.contains("/")) {
            throw damaged();
        }
        if (directory.length() + name.length() > MAX_PATH) {
            throw new IOException("a path in the volume is longer than " + MAX_PATH + " bytes");
        }
        return directory + name;
    }

    private Item next() throws IOException {
        int kind = Integer.reverseBytes(in.readInt());
        int length = Integer.reverseBytes(in.readInt());
        long number = Long.reverseBytes(in.readLong());
        if (length < 0 || length > MAX_PAYLOAD) {
            throw damaged();
        }
        byte[] payload = new byte[length];
        in.readFully(payload);
        return new Item(kind, number, ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN));
    }

    private static IOException damaged() {
        return new IOException("the file system is damaged");
    }

    /** The bytes of one file. Reading to its end also consumes its END record. */
    private final class Content extends InputStream {
        private final long size;
        private long position;
        private Item run = new Item(DATA, 0, ByteBuffer.allocate(0));

        Content(long size) {
            this.size = size;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (run.kind() == DATA && !run.payload().hasRemaining()) {
                run = next();
                boolean fits = run.number() >= position
                        && run.number() <= size - run.payload().limit();
                if (run.kind() == DATA ? !fits : run.kind() != END) {
                    throw damaged();
                }
            }
            long hole = (run.kind() == END ? size : run.number()) - position;
            if (hole <= 0 && run.kind() == END) {
                return -1;
            }
            int count = (int) Math.min(length, hole > 0 ? hole : run.payload().remaining());
            if (hole > 0) {
                Arrays.fill(into, offset, offset + count, (byte) 0);
            } else {
                run.payload().get(into, offset, count);
            }
            position += count;
            return count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }
    }
}
