package dev.vt.runtime.qemu;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Removes zero-page records from the migration stream of a paused {@code microvm}. The memory of a new VM is already
 * zero, but QEMU would read each such page to check. From the first unrecognized item on, the stream is passed through
 * unchanged. Not thread-safe.
 *
 * <p>Format: QEMU's {@code docs/devel/migration}, "Stream structure"; the flags are those of {@code migration/ram.c}.
 */
final class ZeroPageFilter extends InputStream {
    /** "QEVM", version 3. */
    private static final long MAGIC = 0x5145564d_00000003L;

    private static final int SECTION_START = 0x01;
    private static final int SECTION_PART = 0x02;
    private static final int CONFIGURATION = 0x07;
    private static final int SECTION_FOOTER = 0x7e;

    private static final int ZERO = 0x02;
    private static final int BLOCK_LIST = 0x04;
    private static final int PAGE = 0x08;
    private static final int END = 0x10;
    private static final int SAME_BLOCK = 0x20;

    private static final int PAGE_BYTES = 4096;
    private static final int RAM_VERSION = 4;
    /** The other blocks hold firmware and are not zero in a new VM. */
    private static final String MEMORY = "microvm.ram";

    private enum Next {
        HEADER,
        SECTION,
        RECORD,
        BLOCK,
        REST
    }

    private final InputStream in;
    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
    private ByteBuffer ready = ByteBuffer.allocate(0);
    private Next next = Next.HEADER;
    private String block = "";
    private long unlistedBytes;

    ZeroPageFilter(InputStream stream) {
        this.in = new BufferedInputStream(stream, 1 << 16);
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(ready.get()) : in.read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!fill()) {
            return in.read(into, offset, length);
        }
        int count = Math.min(length, ready.remaining());
        ready.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!ready.hasRemaining() && next != Next.REST) {
            taken.reset();
            next = switch (next) {
                case HEADER -> take(Long.BYTES).getLong() == MAGIC ? Next.SECTION : Next.REST;
                case SECTION -> section();
                case RECORD -> record();
                case BLOCK -> listedBlock();
                case REST -> Next.REST;
            };
            ready = ByteBuffer.wrap(taken.toByteArray());
        }
        return ready.hasRemaining();
    }

    private Next section() throws IOException {
        return switch (take(1).get()) {
            case CONFIGURATION -> {
                take(Math.clamp(take(Integer.BYTES).getInt(), 0, PAGE_BYTES));
                yield Next.SECTION;
            }
            case SECTION_START -> {
                take(Integer.BYTES);
                // Its instance, 0, and its version.
                yield name().equals("ram") && take(Long.BYTES).getLong() == RAM_VERSION ? Next.RECORD : Next.REST;
            }
            case SECTION_PART -> {
                take(Integer.BYTES); // no other section has started
                yield Next.RECORD;
            }
            case SECTION_FOOTER -> {
                take(Integer.BYTES);
                yield Next.SECTION;
            }
            default -> Next.REST;
        };
    }

    private Next record() throws IOException {
        long head = take(Long.BYTES).getLong();
        int flags = (int) (head & (PAGE_BYTES - 1));
        switch (flags) {
            case BLOCK_LIST -> {
                unlistedBytes = head - flags;
                return Next.BLOCK;
            }
            case ZERO, PAGE -> {
                block = name();
                take(flags == PAGE ? PAGE_BYTES : 1);
            }
            case PAGE | SAME_BLOCK -> take(PAGE_BYTES);
            case ZERO | SAME_BLOCK -> {
                if (take(1).get() == 0 && block.equals(MEMORY)) {
                    taken.reset();
                }
            }
            default -> {
                return flags == END ? Next.SECTION : Next.REST;
            }
        }
        return Next.RECORD;
    }

    private Next listedBlock() throws IOException {
        name();
        unlistedBytes -= take(Long.BYTES).getLong();
        if (unlistedBytes < 0) {
            return Next.REST;
        }
        return unlistedBytes == 0 ? Next.RECORD : Next.BLOCK;
    }

    private String name() throws IOException {
        return StandardCharsets.US_ASCII
                .decode(take(Byte.toUnsignedInt(take(1).get())))
                .toString();
    }

    private ByteBuffer take(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the migration stream is truncated");
        }
        taken.writeBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
