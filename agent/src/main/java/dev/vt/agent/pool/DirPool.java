package dev.vt.agent.pool;

import static dev.vt.agent.pool.PoolException.failed;

import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.agent.state.StateFiles;
import dev.vt.images.DurableFiles;
import dev.vt.os.DiskFile;
import dev.vt.os.ErrnoException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool that stores volumes as sparse files: {@code devices/<volume>.raw}, {@code snapshots/<volume>/<snapshot>.raw},
 * and staged devices in {@code partial/}. A snapshot is a reflink where the file system supports FICLONE (XFS, btrfs),
 * and otherwise a sparse copy.
 */
public final class DirPool implements Pool {
    private static final Logger log = LoggerFactory.getLogger(DirPool.class);
    private static final Pattern ID = Pattern.compile("[a-z]{2,8}_[0-9a-z]{1,64}");
    private static final String SUFFIX = ".raw";
    private static final long COPY_STEP = 64L << 20;

    private final String name;
    private final @Nullable String id;
    private final Path devices;
    private final Path snapshots;
    private final Path partial;
    private final Space space;
    private final Path root;
    private final Supplier<Optional<String>> rootProblem;
    /** Null until a probe has succeeded. */
    private volatile @Nullable Boolean sharesBlocks;

    /** Reports the current capacity and free space of the pool's file system. */
    interface Space {
        long total() throws IOException;

        long usable() throws IOException;
    }

    /**
     * Opens a pool, creates its directories and probes it. If that fails, the pool is degraded until a later probe
     * succeeds.
     */
    public static DirPool open(String name, Path root) {
        return open(name, null, root, Optional::empty);
    }

    /** @param rootProblem returns why the directory must not be used at the moment; the pool is then degraded and leaves it untouched */
    static DirPool open(String name, @Nullable String id, Path root, Supplier<Optional<String>> rootProblem) {
        return new DirPool(name, id, root, rootProblem, new Space() {
            @Override
            public long total() throws IOException {
                return Files.getFileStore(root).getTotalSpace();
            }

            @Override
            public long usable() throws IOException {
                return Files.getFileStore(root).getUsableSpace();
            }
        });
    }

    DirPool(String name, Path root, Space space) {
        this(name, null, root, Optional::empty, space);
    }

    private DirPool(String name, @Nullable String id, Path root, Supplier<Optional<String>> rootProblem, Space space) {
        this.rootProblem = rootProblem;
        this.name = name;
        this.id = id;
        this.devices = root.resolve("devices");
        this.snapshots = root.resolve("snapshots");
        this.partial = root.resolve("partial");
        this.space = space;
        this.root = root;
        try {
            if (rootProblem.get().isEmpty()) {
                prepare();
            }
        } catch (IOException | StateFiles.StateException e) {
            log.error("pool is degraded pool={}", name, e);
        }
    }

    private void prepare() throws IOException {
        for (Path directory : List.of(root, devices, snapshots, partial)) {
            StateFiles.makeDirectory(directory);
        }
        sharesBlocks = probe();
    }

    /** Retries a failed probe, because a disk that was full at start-up may have free space later. */
    private boolean works() {
        if (sharesBlocks == null) {
            try {
                prepare();
                log.info("pool recovered pool={}", name);
            } catch (IOException | StateFiles.StateException e) {
                log.debug("pool is still degraded pool={}", name, e);
            }
        }
        return sharesBlocks != null;
    }

    /** Tests for reflink support by cloning a temporary file. */
    private boolean probe() throws IOException {
        Path source = Files.createTempFile(partial, "probe", SUFFIX);
        Path target = Files.createTempFile(partial, "probe", SUFFIX);
        try {
            Files.write(source, new byte[4096]);
            return share(source, target);
        } finally {
            Files.deleteIfExists(source);
            Files.deleteIfExists(target);
        }
    }

    private static boolean share(Path source, Path target) throws ErrnoException {
        try (DiskFile from = DiskFile.read(source);
                DiskFile to = DiskFile.write(target)) {
            return to.cloneFrom(from);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<String> id() {
        return Optional.ofNullable(id);
    }

    @Override
    public Facts facts() {
        Optional<String> problem = rootProblem.get();
        if (problem.isPresent()) {
            return new Facts("dir", "copy", 0, 0, problem.get());
        }
        String degraded = works() ? null : "probe_failed";
        String method = pausesWriters() ? "copy" : "reflink";
        try {
            return new Facts("dir", method, space.total(), space.usable(), degraded);
        } catch (IOException e) {
            log.warn("could not read the pool's free space pool={}", name, e);
            return new Facts("dir", method, 0, 0, "space_unknown");
        }
    }

    @Override
    public boolean pausesWriters() {
        return !Boolean.TRUE.equals(sharesBlocks);
    }

    @Override
    public Optional<Path> device(String volumeId) {
        return Optional.of(devicePath(volumeId))
                .filter(file -> Files.isRegularFile(file) && rootProblem.get().isEmpty());
    }

    @Override
    public long size(String volumeId) {
        try {
            return Files.size(requireDevice(volumeId));
        } catch (IOException e) {
            throw failed("read the size of " + volumeId, e);
        }
    }

    @Override
    public StagedDevice stage(String volumeId, long bytes) {
        if (Files.exists(devicePath(volumeId))) {
            throw new PoolException(Problem.DRIVER_ERROR, volumeId + " already exists in this pool");
        }
        return newStaged(volumeId + SUFFIX, devicePath(volumeId), bytes);
    }

    @Override
    public StagedDevice stageReplacement(String volumeId, long bytes) {
        return newStaged(volumeId + SUFFIX, devicePath(volumeId), bytes);
    }

    @Override
    public DeviceCopy stageCopy(String volumeId) {
        Path device = requireDevice(volumeId);
        boolean reflink = !pausesWriters();
        long bytes = size(volumeId);
        StagedDevice staged = newStaged(volumeId + ".copy" + SUFFIX, device, reflink ? 0 : bytes);
        IncrementalCopy incremental = new IncrementalCopy(device, staged.path(), bytes, this::requireSpace);
        return new DeviceCopy(staged, reflink, cancelled -> {
            try {
                if (reflink) {
                    shareOrCopy(device, staged.path(), cancelled);
                } else {
                    incremental.update(cancelled);
                }
            } catch (IOException e) {
                throw failed("copy " + volumeId, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new PoolException(Problem.CANCELLED, "copying was interrupted", e);
            }
        });
    }

    private void requireSpace() {
        Facts now = facts();
        if (now.degraded() != null) {
            throw new PoolException(Problem.DRIVER_ERROR, "pool " + name + " is degraded: " + now.degraded());
        }
        if (now.isFull()) {
            throw new PoolException(Problem.POOL_LOW_SPACE, "less than a tenth of pool " + name + " is free");
        }
    }

    private StagedDevice newStaged(String fileName, Path target, long bytes) {
        requireSpace();
        Path file = partial.resolve(fileName);
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            setLength(file, bytes);
        } catch (IOException e) {
            throw failed("create " + fileName, e);
        }
        return new StagedFile(file, target);
    }

    @Override
    public void grow(String volumeId, long bytes) {
        Path device = requireDevice(volumeId);
        try (DiskFile locked = DiskFile.write(device)) {
            requireLock(locked, volumeId);
            if (Files.size(device) > bytes) {
                throw new IllegalStateException("cannot shrink volume " + volumeId);
            }
            setLength(device, bytes);
            try (FileChannel channel = FileChannel.open(device, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        } catch (IOException e) {
            throw failed("grow " + volumeId, e);
        }
    }

    @Override
    public boolean isFree(String volumeId) {
        try (DiskFile device = DiskFile.read(requireDevice(volumeId))) {
            return device.tryLock();
        } catch (ErrnoException e) {
            throw failed("check the lock of " + volumeId, e);
        }
    }

    @Override
    public void delete(String volumeId) {
        rootProblem.get().ifPresent(problem -> {
            throw new PoolException(Problem.DRIVER_ERROR, "pool " + name + " is degraded: " + problem);
        });
        Path device = devicePath(volumeId);
        try {
            if (Files.isRegularFile(device)) {
                try (DiskFile locked = DiskFile.write(device)) {
                    requireLock(locked, volumeId);
                    StateFiles.remove(device);
                }
                DurableFiles.syncDirectory(devices);
            }
            Files.deleteIfExists(partial.resolve(volumeId + SUFFIX));
            for (String snapshotId : snapshots(volumeId)) {
                StateFiles.remove(snapshotPath(volumeId, snapshotId));
            }
            Files.deleteIfExists(snapshotDirectory(volumeId));
        } catch (IOException e) {
            throw failed("delete " + volumeId, e);
        }
    }

    @Override
    public Optional<Path> snapshot(String volumeId, String snapshotId) {
        return Optional.of(snapshotPath(volumeId, snapshotId)).filter(Files::isRegularFile);
    }

    @Override
    public List<String> snapshots(String volumeId) {
        Path directory = snapshotDirectory(volumeId);
        if (!Files.isDirectory(directory) || rootProblem.get().isPresent()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                    .filter(id -> ID.matcher(id).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw failed("list snapshots of " + volumeId, e);
        }
    }

    @Override
    public long takeSnapshot(String volumeId, String snapshotId, BooleanSupplier cancelled) {
        Path device = requireDevice(volumeId);
        Path target = snapshotPath(volumeId, snapshotId);
        long bytes = size(volumeId);
        try (StagedDevice staged =
                newStaged(volumeId + "." + snapshotId + SUFFIX, target, pausesWriters() ? bytes : 0)) {
            shareOrCopy(device, staged.path(), cancelled);
            StateFiles.makeDirectory(snapshotDirectory(volumeId));
            staged.commit();
            return bytes;
        } catch (IOException e) {
            throw failed("copy " + volumeId, e);
        }
    }

    @Override
    public StagedDevice stageSnapshot(
            String volumeId, String snapshotId, long bytes, @Nullable Path base, BooleanSupplier cancelled) {
        StagedDevice staged = newStaged(volumeId + "." + snapshotId + SUFFIX, snapshotPath(volumeId, snapshotId), 0);
        boolean ready = false;
        try {
            if (base != null) {
                if (pausesWriters()) {
                    setLength(staged.path(), Files.size(base));
                }
                shareOrCopy(base, staged.path(), cancelled);
            }
            setLength(staged.path(), bytes);
            StateFiles.makeDirectory(snapshotDirectory(volumeId));
            ready = true;
            return staged;
        } catch (IOException e) {
            throw failed("create snapshot " + snapshotId, e);
        } finally {
            if (!ready) {
                staged.close();
            }
        }
    }

    @Override
    public StagedDevice copySnapshot(Path snapshot, String copyId, BooleanSupplier cancelled) {
        StagedDevice staged = null;
        try {
            staged = newStaged(
                    devicePath(copyId).getFileName().toString(), snapshot, pausesWriters() ? Files.size(snapshot) : 0);
            shareOrCopy(snapshot, staged.path(), cancelled);
            StagedDevice copy = staged;
            staged = null;
            return copy;
        } catch (IOException e) {
            throw failed("copy " + snapshot.getFileName(), e);
        } finally {
            if (staged != null) {
                staged.close();
            }
        }
    }

    @Override
    public long fill(String volumeId, Path source, BooleanSupplier cancelled) {
        Path target = devicePath(volumeId);
        try {
            long bytes = Files.size(source);
            try (StagedDevice staged = newStaged(volumeId + SUFFIX, target, pausesWriters() ? bytes : 0)) {
                shareOrCopy(source, staged.path(), cancelled);
                if (!Files.isRegularFile(target)) {
                    staged.commit();
                    return bytes;
                }
                try (DiskFile old = DiskFile.write(target)) {
                    requireLock(old, volumeId);
                    staged.commit();
                }
            }
            return bytes;
        } catch (IOException e) {
            throw failed("fill " + volumeId, e);
        }
    }

    private void shareOrCopy(Path source, Path target, BooleanSupplier cancelled) throws IOException {
        if (pausesWriters()) {
            copy(source, target, cancelled);
        } else if (!share(source, target)) {
            throw new PoolException(
                    Problem.DRIVER_ERROR, "blocks of " + source.getFileName() + " could not be reflinked");
        }
    }

    private static void copy(Path source, Path target, BooleanSupplier cancelled) throws IOException {
        try (DiskFile map = DiskFile.read(source);
                FileChannel in = FileChannel.open(source, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(target, StandardOpenOption.WRITE)) {
            for (long at = map.nextData(0); at >= 0; at = map.nextData(at)) {
                long end = map.nextHole(at);
                while (at < end) {
                    if (cancelled.getAsBoolean()) {
                        throw new PoolException(Problem.CANCELLED, "copying was cancelled");
                    }
                    out.position(at);
                    long moved = in.transferTo(at, Math.min(COPY_STEP, end - at), out);
                    if (moved <= 0) {
                        throw new IOException("the device was truncated during the copy");
                    }
                    at += moved;
                }
            }
        }
    }

    @Override
    public void deleteSnapshot(String volumeId, String snapshotId) {
        try {
            StateFiles.remove(snapshotPath(volumeId, snapshotId));
            if (snapshots(volumeId).isEmpty()) {
                Files.deleteIfExists(snapshotDirectory(volumeId));
            }
        } catch (IOException e) {
            throw failed("delete snapshot " + snapshotId, e);
        }
    }

    @Override
    public List<String> deviceIds() {
        if (rootProblem.get().isPresent() || !Files.isDirectory(devices)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(devices)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                    .toList();
        } catch (IOException e) {
            throw failed("list the devices", e);
        }
    }

    @Override
    public void removeStaged() {
        if (rootProblem.get().isPresent() || !Files.isDirectory(partial)) {
            return;
        }
        try (Stream<Path> files = Files.list(partial)) {
            for (Path file : files.toList()) {
                log.info("unfinished device removed pool={} file={}", name, file.getFileName());
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw failed("remove unfinished devices", e);
        }
    }

    private static void requireLock(DiskFile device, String volumeId) throws ErrnoException {
        if (!device.tryLock()) {
            throw new PoolException(Problem.BUSY, "a VM is using " + volumeId);
        }
    }

    private Path requireDevice(String volumeId) {
        return device(volumeId)
                .orElseThrow(() -> new PoolException(Problem.NOT_ON_NODE, volumeId + " is not in pool " + name));
    }

    private static void setLength(Path file, long bytes) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.setLength(bytes);
        }
    }

    private Path devicePath(String volumeId) {
        return devices.resolve(checked(volumeId) + SUFFIX);
    }

    private Path snapshotDirectory(String volumeId) {
        return snapshots.resolve(checked(volumeId));
    }

    private Path snapshotPath(String volumeId, String snapshotId) {
        return snapshotDirectory(volumeId).resolve(checked(snapshotId) + SUFFIX);
    }

    private static String checked(String id) {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("invalid id");
        }
        return id;
    }

    private static final class StagedFile implements StagedDevice {
        private final Path file;
        private final Path target;

        StagedFile(Path file, Path target) {
            this.file = file;
            this.target = target;
        }

        @Override
        public Path path() {
            return file;
        }

        @Override
        public void commit() {
            try {
                StateFiles.publish(file, target);
            } catch (IOException e) {
                throw failed("commit " + target.getFileName(), e);
            }
        }

        @Override
        public void close() {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw failed("remove " + file.getFileName(), e);
            }
        }
    }
}
