package dev.vt.runtime.firecracker;

import dev.vt.kernel.Digests;
import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import dev.vt.runtime.host.Cgroups;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one base snapshot of an unconfigured guest per shape (ADR 45). Each is a {@link VmSnapshot} whose
 * memory every VM maps privately, so a restore reads only the pages it touches. Thread-safe; snapshots are created one
 * at a time.
 */
final class BaseSnapshots {
    static final String ID_PREFIX = Cgroups.TEMPLATE_PREFIX;

    private static final Logger log = LoggerFactory.getLogger(BaseSnapshots.class);
    private static final String TRIAL_PREFIX = ID_PREFIX + "trial-";
    private static final String UNPROVEN = ".unproven";
    private static final String HASH = "memory.sha256";
    private static final int MAX_SNAPSHOTS = 4;
    private static final long MAX_MEMORY = 1L << 30;
    private static final int PLACEHOLDER_BYTES = 4096;

    private final Path directory;
    private final FirecrackerDriver driver;
    private final ReentrantLock making = new ReentrantLock();
    /** The snapshots whose memory hash this process has verified. */
    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    BaseSnapshots(Path directory, FirecrackerDriver driver) throws IOException {
        this.directory = directory;
        this.driver = driver;
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        for (Path entry : entries(true)) {
            FileTrees.delete(entry);
        }
    }

    boolean hasProven() {
        try {
            return !entries(false).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    Optional<BaseSnapshot> find(VmSpec spec) {
        return spec.memoryBytes() > MAX_MEMORY
                ? Optional.empty()
                : read(driver.shape(spec))
                        .map(saved -> new BaseSnapshot(saved.machine(), saved.guestId(), saved.guestBootId()));
    }

    /** Returns the snapshot to restore this VM from, or empty if it was deleted or has a different shape. */
    Optional<VmSnapshot> saved(BaseSnapshot snapshot, VmSpec spec) {
        return snapshot.id().equals(driver.shape(spec)) ? read(snapshot.id()) : Optional.empty();
    }

    private Optional<VmSnapshot> read(String id) {
        Path home = directory.resolve(id);
        if (!Files.isDirectory(home)) {
            return Optional.empty();
        }
        try {
            if (!checked.contains(id)) {
                if (!hash(home).equals(Files.readString(home.resolve(HASH)))) {
                    throw new IOException("the memory file does not match its saved hash");
                }
                checked.add(id);
            }
            Files.setLastModifiedTime(home, FileTime.from(Instant.now()));
            return Optional.of(VmSnapshot.read(home));
        } catch (IOException | VmDriverException e) {
            log.warn("base snapshot is not usable snapshot={}", id, e);
            discard(id);
            return Optional.empty();
        }
    }

    /** Deletes a snapshot. VMs restored from it keep their open files. */
    void discard(String id) {
        checked.remove(id);
        try {
            FileTrees.delete(directory.resolve(id));
        } catch (IOException e) {
            log.warn("base snapshot could not be removed snapshot={}", id, e);
        }
    }

    void take(VmSpec like) throws InterruptedException {
        if (like.memoryBytes() > MAX_MEMORY) {
            throw new VmDriverException(Kind.UNSUPPORTED, "snapshot", "too much memory for a base snapshot", null);
        }
        making.lockInterruptibly();
        String shape = driver.shape(like);
        Path unproven = directory.resolve(shape + UNPROVEN);
        try {
            if (read(shape).isPresent()) {
                return;
            }
            long begin = System.nanoTime();
            VmSnapshot saved = save(shape, like, unproven);
            prove(saved, like);
            Files.writeString(unproven.resolve(HASH), hash(unproven), StandardCharsets.UTF_8);
            Files.move(unproven, directory.resolve(shape), StandardCopyOption.ATOMIC_MOVE);
            checked.add(shape);
            evictOldest();
            log.info("base snapshot created snapshot={} ms={}", shape, (System.nanoTime() - begin) / 1_000_000);
        } catch (IOException | ChannelException e) {
            throw new VmDriverException(Kind.TRANSIENT, "snapshot", "the base snapshot could not be created", e);
        } finally {
            discard(shape + UNPROVEN);
            making.unlock();
        }
    }

    private VmSnapshot save(String shape, VmSpec like, Path target) throws IOException, InterruptedException {
        String id = ID_PREFIX + shape;
        VmSpec machine = placeholder(id, "boot-" + shape, like);
        try {
            driver.createTemplate(machine);
            driver.start(id);
            try (GuestChannel channel = GuestChannel.open(
                    driver.control(id), id, machine.bootId(), 0, Timeouts.GUEST, new NoGuestEvents("no_workload"))) {
                if (!channel.hello().template()) {
                    throw new VmDriverException(
                            Kind.UNSUPPORTED, "snapshot", "the kernel bundle's init does not support templates", null);
                }
                // The reply proves that init has processed WELCOME.
                channel.initLog(Timeouts.GUEST);
            }
            return driver.snapshot(id, VmSnapshot.Contents.FULL, target);
        } finally {
            driver.destroy(id);
            remove(id);
        }
    }

    /** Verifies that a guest restored from the snapshot sends HELLO. */
    private void prove(VmSnapshot saved, VmSpec like) throws IOException, InterruptedException {
        String id = TRIAL_PREFIX + saved.machine();
        try {
            driver.restore(saved, placeholder(id, saved.guestBootId(), like));
            driver.resume(id);
            GuestChannel.open(
                            driver.control(id),
                            saved.guestId(),
                            saved.guestBootId(),
                            0,
                            Timeouts.GUEST,
                            new NoGuestEvents("no_workload"))
                    .close();
        } finally {
            driver.destroy(id);
            remove(id);
        }
    }

    /** Returns a spec of the same shape with placeholder disks and an unconnected tap. */
    private VmSpec placeholder(String id, String bootId, VmSpec like) throws IOException {
        Path home = Files.createDirectories(placeholders(id));
        List<VmSpec.Disk> disks = new ArrayList<>();
        for (VmSpec.Disk disk : like.disks()) {
            Path file = Files.write(home.resolve("disk" + disks.size()), new byte[PLACEHOLDER_BYTES]);
            disks.add(new VmSpec.Disk(file, disk.readOnly(), null, true));
        }
        List<VmSpec.Nic> nics = new ArrayList<>();
        for (VmSpec.Nic nic : like.nics()) {
            NetworkNamespace.OWN.removeDevice(tap(id));
            String owner = Integer.toString(driver.tapOwner(id).orElseThrow());
            NetworkNamespace.OWN.run("ip", "tuntap", "add", "dev", tap(id), "mode", "tap", "user", owner);
            nics.add(new VmSpec.Nic(tap(id), "02:00:00:00:00:01", nic.mtu()));
        }
        return new VmSpec(
                id,
                bootId,
                like.kernel(),
                like.vcpus(),
                like.memoryBytes(),
                Cgroups.TEMPLATE_WEIGHT,
                disks,
                nics,
                Map.of());
    }

    /** Removes the placeholder tap and disks of a template, including those left by a crashed agent. */
    void remove(String id) {
        NetworkNamespace.OWN.removeDevice(tap(id));
        try {
            FileTrees.delete(placeholders(id));
        } catch (IOException e) {
            log.warn("placeholders could not be removed vm={}", id, e);
        }
    }

    private Path placeholders(String id) {
        return directory.resolve(id + ".disks");
    }

    private static String tap(String id) {
        return "vtt" + Digests.sha256Hex(id.getBytes(StandardCharsets.UTF_8)).substring(0, 10);
    }

    private void evictOldest() throws IOException {
        List<Path> newestFirst = entries(false).stream()
                .sorted(Comparator.comparingLong((Path entry) -> entry.toFile().lastModified())
                        .reversed())
                .toList();
        newestFirst.stream().skip(MAX_SNAPSHOTS).forEach(entry -> discard(String.valueOf(entry.getFileName())));
    }

    /** Lists the complete snapshots, whose names have no dot, or the leftovers of interrupted ones. */
    private List<Path> entries(boolean unfinished) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> String.valueOf(entry.getFileName()).contains(".") == unfinished)
                    .toList();
        }
    }

    private static String hash(Path home) throws IOException {
        MessageDigest hash = Digests.newSha256();
        try (InputStream in =
                new DigestInputStream(Files.newInputStream(home.resolve(FirecrackerDriver.MEMORY)), hash)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(hash.digest());
    }
}
