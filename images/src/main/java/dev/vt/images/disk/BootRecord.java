package dev.vt.images.disk;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Set;

/**
 * What the first sectors of a disk, with their MBR or GPT, show about how it boots. They can prove that a firmware will
 * not boot the disk, but not that it will.
 *
 * @param bootCode whether the first sector has code for a BIOS
 * @param efiPartition whether there is an EFI system partition
 * @param mayHaveFat whether the disk may have a FAT file system, in which UEFI looks for a boot loader
 * @param usedBytes the end of the last partition
 */
public record BootRecord(boolean bootCode, boolean efiPartition, boolean mayHaveFat, long usedBytes) {
    private static final int SECTOR = 512;
    private static final int BOOT_CODE_BYTES = 440;
    private static final int MBR_TABLE = 446;
    private static final int MBR_EFI = 0xef;
    /** The FAT types, and extended partitions, whose content is not in the first sectors. */
    private static final Set<Integer> MBR_FAT = Set.of(0x01, 0x04, 0x05, 0x06, 0x0b, 0x0c, 0x0e, 0x0f, MBR_EFI);

    // The first eight bytes of the type GUIDs, as little-endian numbers.
    private static final long GPT_EFI = 0x11d2f81fc12a7328L;
    private static final long GPT_BASIC_DATA = 0x4433b9e5ebd0a0a2L;
    private static final int GPT_ENTRY_BYTES = 128;
    private static final long MAX_SECTOR = Long.MAX_VALUE / SECTOR - 1;

    static boolean isPresent(byte[] head) {
        return DiskHeader.has(head, 510, "U\u00aa");
    }

    static DiskException missing() {
        return new DiskException(
                "the file holds no bootable disk: it has no partition table or boot sector",
                "use the image of a whole disk, in raw, qcow2, VMDK, VHDX, VHD or VDI format");
    }

    /**
     * @param head the first {@link DiskHeader#BYTES} of the disk as its guest sees it
     * @throws DiskException if no firmware can boot the disk
     */
    public static BootRecord of(byte[] head) {
        if (!isPresent(head)) {
            throw DiskHeader.isIso(head) ? DiskHeader.isoAsDisk() : missing();
        }
        boolean code = !Arrays.equals(head, 0, BOOT_CODE_BYTES, new byte[BOOT_CODE_BYTES], 0, BOOT_CODE_BYTES);
        ByteBuffer sectors = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        BootRecord found;
        if (DiskHeader.has(head, SECTOR, "EFI PART") && head.length >= 2 * SECTOR) {
            found = gpt(sectors, code);
        } else if (DiskHeader.has(head, 4096, "EFI PART")) {
            throw new DiskException(
                    "the disk has sectors of 4096 bytes, but VMs have sectors of 512 bytes",
                    "use the variant of the image for 512-byte sectors");
        } else if (DiskHeader.has(head, 54, "FAT") || DiskHeader.has(head, 82, "FAT")) {
            found = new BootRecord(code, false, true, 0);
        } else {
            found = mbr(sectors, code);
        }
        if (!found.bootCode() && !found.mayHaveFat()) {
            throw new DiskException(
                    "the disk is not bootable: it has neither BIOS boot code nor an EFI partition",
                    "use the disk that has the system's boot loader");
        }
        return found;
    }

    private static BootRecord mbr(ByteBuffer sectors, boolean code) {
        boolean efi = false;
        boolean fat = false;
        long end = 0;
        for (int at = MBR_TABLE; at < MBR_TABLE + 64; at += 16) {
            if ((sectors.get(at) & 0x7f) != 0) {
                // The sector is all code, without a table.
                return new BootRecord(code, false, false, 0);
            }
            int type = Byte.toUnsignedInt(sectors.get(at + 4));
            efi |= type == MBR_EFI;
            fat |= MBR_FAT.contains(type);
            if (type != 0) {
                long first = Integer.toUnsignedLong(sectors.getInt(at + 8));
                end = Math.max(end, first + Integer.toUnsignedLong(sectors.getInt(at + 12)));
            }
        }
        return new BootRecord(code, efi, fat, end * SECTOR);
    }

    private static BootRecord gpt(ByteBuffer sectors, boolean code) {
        long table = Math.clamp(sectors.getLong(SECTOR + 72), 2, Integer.MAX_VALUE) * (long) SECTOR;
        long entryBytes = Math.max(GPT_ENTRY_BYTES, sectors.getInt(SECTOR + 84));
        long tableEnd = table + Math.max(0, sectors.getInt(SECTOR + 80)) * entryBytes;
        boolean efi = false;
        boolean fat = tableEnd > sectors.limit();
        long end = 0;
        for (long at = table; at + entryBytes <= Math.min(tableEnd, sectors.limit()); at += entryBytes) {
            long type = sectors.getLong((int) at);
            efi |= type == GPT_EFI;
            fat |= type == GPT_EFI || type == GPT_BASIC_DATA;
            if (type != 0) {
                end = Math.max(end, Math.clamp(sectors.getLong((int) at + 40), 0L, MAX_SECTOR) + 1);
            }
        }
        return new BootRecord(code, efi, fat, end * SECTOR);
    }

    /** Returns the firmware that most likely boots the disk: {@code bios} or {@code uefi}. */
    public String firmware() {
        return efiPartition || !bootCode ? "uefi" : "bios";
    }

    /** @throws DiskException if this firmware, {@code bios} or {@code uefi}, cannot boot the disk */
    public void requireBootsWith(String firmware) {
        if (firmware.equals("bios") && !bootCode) {
            throw new DiskException("the disk has no BIOS boot code", "use --firmware uefi");
        }
        if (firmware.equals("uefi") && !mayHaveFat) {
            throw new DiskException("the disk has no EFI partition", "use --firmware bios");
        }
    }

    /** @throws DiskException if a partition extends beyond a disk of this size */
    public void requireComplete(long diskBytes) {
        if (usedBytes > diskBytes) {
            throw DiskException.damaged("the disk is truncated: its partitions end at byte " + usedBytes
                    + ", but it has only " + diskBytes + " bytes");
        }
    }
}
