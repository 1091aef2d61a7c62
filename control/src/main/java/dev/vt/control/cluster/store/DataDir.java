package dev.vt.control.cluster.store;

import dev.vt.images.DurableFiles;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The data directory of one server, private to its owner.
 *
 * <pre>
 * lock             held while a server runs here
 * server-id        srv_…, created once
 * postgres/        the embedded PostgreSQL, unless an external one is configured
 * master.key       the key that wraps all other keys
 * backups/         control plane backups, encrypted with the master key
 * ca.pem           the cluster's CA certificate, for joining machines
 * bootstrap-code   exists until the first operator is created
 * recovery-code    written by {@code vt server recover-operator}; exists until it is used
 * api.json         the URLs of the API, for commands on this machine
 * key-grant-HASH   lets the holder of one enrollment token fetch the master key; exists until it is used
 * raft.json        in Raft mode: how this server joined its cluster
 * raft/            in Raft mode: the Raft log
 * recovering       exists while vt server restore runs; prevents a server from starting
 * joining.key      exists while vt server join runs; prevents a server from starting
 * server.key, server.pem, server-ca.pem   in Raft mode: this server's TLS identity among the servers
 * </pre>
 */
public final class DataDir implements AutoCloseable {
    private final Path root;
    private final FileChannel lockFile;

    private DataDir(Path root, FileChannel lockFile) {
        this.root = root;
        this.lockFile = lockFile;
    }

    /**
     * Creates the directory if necessary and locks it. The lock is released when the process exits.
     *
     * @throws DataDirBusyException if another process holds the lock
     */
    public static DataDir open(Path root) {
        try {
            Path absolute = root.toAbsolutePath().normalize();
            if (!Files.isDirectory(absolute)) {
                Files.createDirectories(absolute);
                Files.setPosixFilePermissions(absolute, PosixFilePermissions.fromString("rwx--x--x"));
            }
            FileChannel channel =
                    FileChannel.open(absolute.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!lock(channel)) {
                channel.close();
                throw new DataDirBusyException(absolute);
            }
            return new DataDir(absolute, channel);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the data directory " + root, e);
        }
    }

    private static boolean lock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock.
            return false;
        }
    }

    public Path root() {
        return root;
    }

    public Path postgres() {
        return root.resolve("postgres");
    }

    public Path masterKey() {
        return masterKeyOf(root);
    }

    /** Returns the path of the master key without opening the data directory. */
    public static Path masterKeyOf(Path root) {
        return root.resolve("master.key");
    }

    public Path raft() {
        return root.resolve("raft");
    }

    private Path recovering() {
        return root.resolve("recovering");
    }

    /** Marks a restore as in progress. No server starts here until {@link #recovered}. */
    public void recover() {
        publish(recovering(), "vt server restore has not finished\n");
    }

    public void recovered() throws IOException {
        Files.deleteIfExists(recovering());
        DurableFiles.syncDirectory(root);
    }

    /** Returns whether the directory belongs to a cluster. The CA certificate is the last file written. */
    public boolean isInitialised() {
        return Files.exists(root.resolve("ca.pem"));
    }

    /** Returns whether a restore was interrupted. */
    public boolean isHalfRecovered() {
        return Files.exists(recovering());
    }

    /** Installs the cluster's master key, readable only by its owner. It replaces any key left by a refused join. */
    public void takeMasterKey(Path from) throws IOException {
        DurableFiles.write(masterKey(), Files.readAllBytes(from));
    }

    /** Stores the id that the cluster assigned. */
    public void setServerId(String id) throws IOException {
        DurableFiles.write(root.resolve("server-id"), (id + "\n").getBytes(StandardCharsets.US_ASCII), "rw-r--r--");
    }

    /** Returns this server's id, creating it on the first call. */
    public String serverId(IdSource ids) {
        Path file = root.resolve("server-id");
        try {
            if (Files.exists(file)) {
                String id = Files.readString(file).trim();
                if (!Ids.isValid("srv", id)) {
                    throw new IllegalStateException("not a server id in " + file);
                }
                return id;
            }
            String id = ids.next("srv");
            setServerId(id);
            return id;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read or write " + file, e);
        }
    }

    /** Atomically and durably replaces a world-readable file. */
    public static void publish(Path file, String content) {
        try {
            DurableFiles.write(file, content.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release the lock of " + root, e);
        }
    }
}
