package dev.vt.images.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a file by its first bytes, never by its name. Several formats can refer to other files, which a converter
 * would copy from the host into the guest's disk, so such headers are refused before any program opens the file.
 */
public final class DiskHeader {
    /** The number of bytes to pass, unless the file is shorter. */
    public static final int BYTES = 64 << 10;

    private static final int SECTOR = 512;
    private static final int ISO_DESCRIPTOR = 16 * 2048;
    private static final String FLATTEN = "make it one file with qemu-img convert -O qcow2 FILE disk.qcow2";

    private static final long QCOW2_EXTERNAL_DATA = 1L << 2;
    /** Non-zlib compression and extended L2 entries. Other incompatible features indicate damage or a newer format. */
    private static final long QCOW2_ACCEPTED_FEATURES = 1L << 3 | 1L << 4;

    private static final Pattern VMDK_TYPE = Pattern.compile("createType\\s*=\\s*\"(\\w{1,40})\"");
    private static final Pattern VMDK_PARENT = Pattern.compile("parentFileNameHint|parentCID\\s*=\\s*(?![fF]{8})\\w");

    /** A kind of file that is often mistaken for a disk. */
    private record Foreign(String hex, String what, String fix) {}

    private static final List<Foreign> FOREIGN = List.of(
            new Foreign("1f8b08", "compressed with gzip", "decompress it first: gunzip FILE"),
            new Foreign("fd377a585a00", "compressed with xz", "decompress it first: unxz FILE"),
            new Foreign("28b52ffd", "compressed with zstd", "decompress it first: unzstd FILE"),
            new Foreign("425a68", "compressed with bzip2", "decompress it first: bunzip2 FILE"),
            new Foreign("04224d18", "compressed with lz4", "decompress it first: unlz4 FILE"),
            new Foreign("504b0304", "a ZIP archive", "extract the disk first: unzip FILE"),
            new Foreign("377abcaf271c", "a 7-Zip archive", "extract the disk first: 7z x FILE"),
            new Foreign("564d4100", "a Proxmox backup", "extract the disk first: vma extract FILE DIRECTORY"),
            new Foreign("434f5744", "a VMware snapshot", FLATTEN),
            new Foreign("51454400", "in the QED format", FLATTEN),
            new Foreign("576974686f75", "in the Parallels format", FLATTEN),
            new Foreign("4c554b53babe", "encrypted with LUKS", "decrypt it with qemu-img convert"));

    private DiskHeader() {}

    /**
     * Returns the format of a disk. A raw disk must have a boot record.
     *
     * @throws DiskException if the file is not a disk, or refers to other files
     */
    public static DiskFormat format(byte[] head) {
        if (has(head, 0, "QFI\u00fb")) {
            return qcow2(whole(head, DiskFormat.QCOW2));
        } else if (has(head, 0, "KDMV")) {
            return vmdk(head);
        } else if (has(head, 0, "vhdxfile")) {
            // The parent locator is deep in the file. QEMU's driver does not implement it and refuses such a disk.
            return DiskFormat.VHDX;
        } else if (has(head, 0, "conectix")) {
            return standalone(DiskFormat.VHD, whole(head, DiskFormat.VHD).getInt(60) == 3);
        } else if (has(head, 64, "\u007f\u0010\u00da\u00be")) {
            int type =
                    whole(head, DiskFormat.VDI).order(ByteOrder.LITTLE_ENDIAN).getInt(76);
            return standalone(DiskFormat.VDI, type == 1 || type == 2);
        } else if (BootRecord.isPresent(head)) {
            return DiskFormat.RAW;
        }
        throw notADisk(head);
    }

    /** Returns whether the file is an ISO 9660 or UDF image. A hybrid image is also a raw disk. */
    public static boolean isIso(byte[] head) {
        return has(head, ISO_DESCRIPTOR + 1, "CD001") || has(head, ISO_DESCRIPTOR + 1, "BEA01");
    }

    /** Returns the length of an ISO 9660 volume; 0 if the file does not start with its primary descriptor. */
    public static long isoBytes(byte[] head) {
        if (!has(head, ISO_DESCRIPTOR, "\u0001CD001") || head.length < ISO_DESCRIPTOR + 2048) {
            return 0;
        }
        ByteBuffer fields = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        return Integer.toUnsignedLong(fields.getInt(ISO_DESCRIPTOR + 80)) * fields.getChar(ISO_DESCRIPTOR + 128);
    }

    public static boolean isTar(byte[] head) {
        return has(head, 257, "ustar");
    }

    public static DiskException isoAsDisk() {
        return new DiskException(
                "the file is an ISO image, not a disk", "install from it: vt vms create NAME --iso FILE");
    }

    /** Returns the refusal of a compressed file, an archive or an unsupported format. */
    public static Optional<DiskException> foreign(byte[] head) {
        return FOREIGN.stream()
                .filter(kind -> has(head, 0, new String(HexFormat.of().parseHex(kind.hex()), ISO_8859_1)))
                .findFirst()
                .map(kind -> new DiskException("the file is " + kind.what(), kind.fix()));
    }

    private static DiskException notADisk(byte[] head) {
        String text = new String(head, 0, Math.min(head.length, 4096), ISO_8859_1).toLowerCase(Locale.ROOT);
        if (head.length == 0) {
            return DiskException.damaged("the file is empty");
        } else if (isIso(head)) {
            return isoAsDisk();
        } else if (isTar(head)) {
            return new DiskException(
                    "the file is an OVA or another tar archive, not a disk",
                    "import an OVA with vt vms create NAME --import FILE, or extract the disk: tar -xf FILE");
        } else if (text.contains("createtype")) {
            return new DiskException(
                    "the file is a VMDK descriptor, whose data is in other files (a split or flat VMDK)", FLATTEN);
        } else if (text.contains("/ovf/")) {
            return new DiskException("the file is an OVF descriptor, not a disk", "import the disk that is next to it");
        } else if (text.contains("<html") || text.contains("<!doctype html")) {
            return new DiskException("the file is a web page, not a disk", "use the direct download link of the disk");
        }
        return foreign(head).orElseGet(BootRecord::missing);
    }

    private static DiskFormat qcow2(ByteBuffer header) {
        int version = header.getInt(4);
        if (version != 2 && version != 3) {
            throw new DiskException(
                    "the qcow2 disk has version " + Integer.toUnsignedString(version) + ", not 2 or 3",
                    "convert it with qemu-img");
        }
        if (header.getInt(32) != 0) {
            throw new DiskException("the qcow2 disk is encrypted", "decrypt it with qemu-img convert");
        }
        long features = version == 2 ? 0 : header.getLong(72);
        if ((features & QCOW2_EXTERNAL_DATA) != 0) {
            throw new DiskException("the qcow2 disk has its data in another file", FLATTEN);
        }
        if ((features & ~QCOW2_ACCEPTED_FEATURES) != 0) {
            throw new DiskException(
                    "the qcow2 disk is in use, damaged or too new: incompatible features 0x"
                            + Long.toHexString(features),
                    "stop the VM that uses it, and repair it: qemu-img check -r all FILE");
        }
        return standalone(DiskFormat.QCOW2, header.getLong(8) == 0);
    }

    private static DiskFormat vmdk(byte[] head) {
        ByteBuffer header = whole(head, DiskFormat.VMDK).order(ByteOrder.LITTLE_ENDIAN);
        // With a capacity of 0, QEMU opens the extents that the embedded descriptor lists.
        if (header.getLong(12) == 0) {
            throw new DiskException("the VMDK disk has its data in other files", FLATTEN);
        }
        int from = Math.clamp(header.getLong(28), 0, BYTES) * SECTOR;
        if (from >= BYTES) {
            return DiskFormat.VMDK;
        }
        if (from >= head.length) {
            throw DiskException.damaged("the VMDK disk is truncated");
        }
        int length = Math.min(head.length - from, Math.clamp(header.getLong(36), 0, BYTES) * SECTOR);
        String descriptor = from == 0 ? "" : new String(head, from, length, ISO_8859_1);
        Matcher type = VMDK_TYPE.matcher(descriptor);
        if (!type.find()
                || !List.of("monolithicsparse", "streamoptimized")
                        .contains(type.group(1).toLowerCase(Locale.ROOT))) {
            throw new DiskException(
                    "the file is only one part of a split VMDK disk",
                    "join the parts by their descriptor: qemu-img convert -O qcow2 DESCRIPTOR.vmdk disk.qcow2");
        }
        return standalone(DiskFormat.VMDK, !VMDK_PARENT.matcher(descriptor).find());
    }

    private static DiskFormat standalone(DiskFormat format, boolean standalone) {
        if (!standalone) {
            throw hasBackingFile(format);
        }
        return format;
    }

    public static DiskException hasBackingFile(DiskFormat format) {
        return new DiskException("the " + format.label() + " disk has a backing file", FLATTEN);
    }

    private static ByteBuffer whole(byte[] head, DiskFormat format) {
        if (head.length < SECTOR) {
            throw DiskException.damaged("the " + format.label() + " disk has a truncated header");
        }
        return ByteBuffer.wrap(head);
    }

    static boolean has(byte[] head, int offset, String magic) {
        byte[] bytes = magic.getBytes(ISO_8859_1);
        return head.length >= offset + bytes.length
                && Arrays.equals(head, offset, offset + bytes.length, bytes, 0, bytes.length);
    }
}
