package dev.vt.agent.sleep;

import dev.vt.agent.state.StateFiles;
import dev.vt.runtime.VmDriver;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the memory of suspended VMs. It contains secrets, so each file is encrypted with a key that never reaches a disk. A state
 * is valid exactly while its key exists, so a host reboot invalidates all of them and no file needs to be synced. Thread-safe, with
 * one call per instance at a time.
 */
public final class SavedStates {
    private static final SecureRandom RANDOM = new SecureRandom();
    /** A key is followed by the checksum of its file. */
    private static final int KEY_FILE_BYTES = StateCipher.KEY_BYTES + Long.BYTES;

    private static final long MIN_FREE_BYTES = 1L << 30;

    private final Path directory;
    private final Optional<Path> keyDirectory;
    private final Map<String, byte[]> keys = new ConcurrentHashMap<>();
    /** A restore uses a whole core, so more of them at a time would only delay each one. */
    private final Semaphore restores = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

    /** @param keyDirectory on a tmpfs; without one, the keys are lost when the agent exits */
    public SavedStates(Path directory, Optional<Path> keyDirectory) {
        this.directory = directory;
        this.keyDirectory = keyDirectory;
        StateFiles.makeDirectory(directory);
    }

    public boolean hasSpaceFor(long memoryBytes) throws IOException {
        return Files.getFileStore(directory).getUsableSpace() > memoryBytes + MIN_FREE_BYTES;
    }

    /** As {@link VmDriver#suspend}. The caller must {@link #delete} the state before it resumes the VM. */
    public void save(VmDriver driver, String id, BooleanSupplier cancelled) throws IOException, InterruptedException {
        byte[] key = new byte[KEY_FILE_BYTES];
        RANDOM.nextBytes(key);
        StateCipher cipher = new StateCipher(key);
        try (OutputStream file = Files.newOutputStream(directory.resolve(id))) {
            OutputStream state = cipher.encrypting(file, cancelled);
            driver.suspend(id, state);
            state.flush();
        }
        ByteBuffer.wrap(key).putLong(StateCipher.KEY_BYTES, cipher.checksum());
        if (keyDirectory.isPresent()) {
            Files.write(Files.createDirectories(keyDirectory.get()).resolve(id), key);
        } else {
            keys.put(id, key);
        }
    }

    /**
     * As {@link VmDriver#wake}. It consumes the key, so that a state is never restored over disks that have changed since.
     *
     * @return false if there is no valid state
     */
    public boolean restore(VmDriver driver, String id) throws IOException, InterruptedException {
        byte[] key = takeKey(id);
        if (key == null || key.length != KEY_FILE_BYTES) {
            return false;
        }
        restores.acquire();
        try (InputStream file = Files.newInputStream(directory.resolve(id))) {
            driver.wake(
                    id,
                    new StateCipher(key).decrypting(file, ByteBuffer.wrap(key).getLong(StateCipher.KEY_BYTES)));
            return true;
        } finally {
            restores.release();
            Arrays.fill(key, (byte) 0);
        }
    }

    private byte @Nullable [] takeKey(String id) throws IOException {
        Optional<Path> file = keyDirectory.map(parent -> parent.resolve(id)).filter(Files::exists);
        if (file.isEmpty()) {
            return keys.remove(id);
        }
        byte[] key = Files.readAllBytes(file.get());
        Files.delete(file.get());
        return key;
    }

    public void delete(String id) {
        try {
            takeKey(id);
            Files.deleteIfExists(directory.resolve(id));
        } catch (IOException e) {
            throw new UncheckedIOException("could not delete the saved state of " + id, e);
        }
    }

    /** Deletes the states of all other instances. */
    public void retainOnly(Set<String> ids) {
        try (Stream<Path> files = Files.list(directory)) {
            files.map(file -> file.getFileName().toString())
                    .filter(id -> !ids.contains(id))
                    .forEach(this::delete);
        } catch (IOException e) {
            throw new UncheckedIOException("could not list the saved states", e);
        }
    }
}
