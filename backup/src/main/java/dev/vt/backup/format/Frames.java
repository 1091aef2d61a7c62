package dev.vt.backup.format;

/** The constants of the stream format. Stored backups depend on them. */
public final class Frames {
    public static final byte FORMAT = 1;
    public static final byte DISK = 2;
    public static final byte DATA = 3;
    public static final byte END = 4;

    public static final long VERSION = 1;
    public static final int HEADER_BYTES = Byte.BYTES + Long.BYTES + Integer.BYTES;
    public static final int MAX_PAYLOAD = 1 << 20;

    private Frames() {}
}
