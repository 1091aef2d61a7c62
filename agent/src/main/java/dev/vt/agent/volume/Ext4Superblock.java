package dev.vt.agent.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads the UUID and size from the ext4 superblock at offset 1024 (the kernel's
 * Documentation/filesystems/ext4/super.rst). The values are untrusted and are only compared with expected ones.
 */
final class Ext4Superblock {
    private static final int AT = 1024;
    private static final int BLOCKS_LOW = 0x4;
    private static final int LOG_BLOCK_SIZE = 0x18;
    private static final int MOUNT_TIME = 0x2c;
    private static final int MOUNT_COUNT = 0x34;
    private static final int MAGIC = 0x38;
    private static final int INCOMPATIBLE = 0x60;
    private static final int NEEDS_RECOVERY = 0x4;
    private static final int HAS_64_BIT = 0x80;
    private static final int UUID_AT = 0x68;
    private static final int BLOCKS_HIGH = 0x150;
    private static final int BYTES = BLOCKS_HIGH + 4;

    private Ext4Superblock() {}

    /** Returns empty if the device is too short. */
    private static Optional<ByteBuffer> read(Path device) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(device, StandardOpenOption.READ)) {
            while (block.hasRemaining()) {
                if (channel.read(block, AT + (long) block.position()) < 0) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(block);
    }

    static boolean hasUuid(Path device, String uuid) throws IOException {
        UUID wanted = UUID.fromString(uuid);
        return read(device)
                .filter(block -> block.getShort(MAGIC) == (short) 0xef53
                        && Long.reverseBytes(block.getLong(UUID_AT)) == wanted.getMostSignificantBits()
                        && Long.reverseBytes(block.getLong(UUID_AT + 8)) == wanted.getLeastSignificantBits())
                .isPresent();
    }

    /** Returns whether no kernel has mounted the file system for writing. e2fsck resets the count, but not the time. */
    static boolean wasNeverMounted(Path device) throws IOException {
        return read(device)
                .filter(block -> block.getShort(MAGIC) == (short) 0xef53
                        && block.getInt(MOUNT_TIME) == 0
                        && block.getShort(MOUNT_COUNT) == 0)
                .isPresent();
    }

    /** Returns whether the journal must be replayed, because the file system was not unmounted. */
    static boolean needsRecovery(Path device) throws IOException {
        return read(device)
                .filter(block -> (block.getInt(INCOMPATIBLE) & NEEDS_RECOVERY) != 0)
                .isPresent();
    }

    /** Returns whether the file system fits in its device. It does not if a copy of the device was truncated. */
    static boolean isWhole(Path device, long deviceBytes) throws IOException {
        return read(device)
                .filter(block -> {
                    long high = (block.getInt(INCOMPATIBLE) & HAS_64_BIT) == 0 ? 0 : block.getInt(BLOCKS_HIGH);
                    long blocks = high << 32 | Integer.toUnsignedLong(block.getInt(BLOCKS_LOW));
                    int shift = block.getInt(LOG_BLOCK_SIZE);
                    return shift >= 0 && shift <= 6 && blocks > 0 && blocks <= deviceBytes >> (10 + shift);
                })
                .isPresent();
    }
}
