package dev.vt.os;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * An open disk image, with locking, hole detection and reflink cloning. Owned by one platform thread, because a clone
 * can block for a long time. The path is in a confined arena during open(2); no other call takes a pointer.
 */
public final class DiskFile implements AutoCloseable {
    private static final int O_RDONLY = 0;
    private static final int O_RDWR = 2;
    private static final int O_NOFOLLOW = 0x20000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final long FICLONE = 0x4004_9409L;

    private final Libc libc = new Libc();
    private final int fd;
    private boolean closed;

    private DiskFile(Path path, int flags) throws ErrnoException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(path.toString());
            fd = libc.open(name.address(), flags | O_CLOEXEC | nofollow(), 0);
        }
        if (fd < 0) {
            throw new ErrnoException("open", -fd, path.getFileName().toString());
        }
    }

    /** The flag's number differs between the two architectures. */
    private static int nofollow() {
        return System.getProperty("os.arch").equals("aarch64") ? 0x8000 : O_NOFOLLOW;
    }

    /** Opens an existing file for reading. A symbolic link is rejected. */
    public static DiskFile read(Path path) throws ErrnoException {
        return new DiskFile(path, O_RDONLY);
    }

    /** Like {@link #read}, but for reading and writing. */
    public static DiskFile write(Path path) throws ErrnoException {
        return new DiskFile(path, O_RDWR);
    }

    /**
     * Takes an exclusive flock(2) lock. It belongs to the open file, so it is released by {@link #close}, or when the
     * last process that inherited the descriptor exits.
     *
     * @return false if the file is already locked
     */
    public boolean tryLock() throws ErrnoException {
        int result = libc.flock(fd, LOCK_EX | LOCK_NB);
        if (result < 0 && result != -Errno.EAGAIN) {
            throw new ErrnoException("flock", -result, "LOCK_EX");
        }
        return result == 0;
    }

    /**
     * Makes this file a reflink copy of another one, ioctl_ficlone(2).
     *
     * @return false, with the file unchanged, if the file system does not support it
     */
    public boolean cloneFrom(DiskFile source) throws ErrnoException {
        int result = libc.ioctl(fd, FICLONE, source.fd);
        if (result == -Errno.EOPNOTSUPP
                || result == -Errno.ENOTTY
                || result == -Errno.EINVAL
                || result == -Errno.EXDEV) {
            return false;
        }
        if (result < 0) {
            throw new ErrnoException("ioctl", -result, "FICLONE");
        }
        return true;
    }

    /** Returns the offset of the next data at or after an offset, or −1 if there is none; lseek(2). */
    public long nextData(long from) throws ErrnoException {
        long result = libc.lseek(fd, from, SEEK_DATA);
        if (result == -Errno.ENXIO) {
            return -1;
        }
        if (result < 0) {
            throw new ErrnoException("lseek", (int) -result, "SEEK_DATA");
        }
        return result;
    }

    /**
     * Returns the offset of the next hole at or after an offset within the file, or the file's size if there is none.
     */
    public long nextHole(long from) throws ErrnoException {
        long result = libc.lseek(fd, from, SEEK_HOLE);
        if (result < 0) {
            throw new ErrnoException("lseek", (int) -result, "SEEK_HOLE");
        }
        return result;
    }

    /** For calls of this package; valid until {@link #close}. */
    int descriptor() {
        return fd;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            libc.close(fd);
        }
    }
}
