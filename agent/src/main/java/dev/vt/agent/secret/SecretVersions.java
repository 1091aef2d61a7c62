package dev.vt.agent.secret;

import dev.vt.agent.boot.BootResources;
import dev.vt.agent.state.StateFiles;
import dev.vt.images.DurableFiles;
import dev.vt.runtime.channel.SecretsUnavailableException;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the secret versions that this node's instances use. Thread-safe; fetches run one at a time. */
public final class SecretVersions implements BootResources.Secrets {
    private static final Logger log = LoggerFactory.getLogger(SecretVersions.class);
    private static final String MOUNT = "vt-secrets";
    private static final int MAX_FILE = 512 << 10;
    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private final Path directory;
    private final Source source;
    private final boolean filesAllowed;
    private final Map<String, Held> held = new HashMap<>();
    private final Map<String, String> users = new HashMap<>();

    /** Fetches secret versions from a server. */
    public interface Source {
        /** @throws SecretsUnavailableException with the detail code to report */
        byte[] fetch(String instanceId, String versionId) throws SecretsUnavailableException, InterruptedException;
    }

    private record Held(byte[] file, Redactor redactor) {}

    /**
     * @param directory mounted as a tmpfs if the agent is permitted to; without a tmpfs, versions are held only in
     *     memory
     */
    public SecretVersions(Path directory, Source source) {
        this.directory = directory;
        this.source = source;
        this.filesAllowed = prepare(directory);
    }

    @Override
    public synchronized void prepare(String instanceId, String versionId)
            throws SecretsUnavailableException, InterruptedException {
        if (!VERSION.matcher(versionId).matches()) {
            throw new SecretsUnavailableException("format_invalid");
        }
        if (!held.containsKey(versionId)) {
            byte[] file = load(versionId);
            if (file.length == 0) {
                file = source.fetch(instanceId, versionId);
                save(versionId, file);
            }
            held.put(versionId, new Held(file, Redactor.of(file)));
        }
        if (!versionId.equals(users.get(instanceId))) {
            release(instanceId);
            users.put(instanceId, versionId);
        }
    }

    @Override
    public synchronized void adopted(String instanceId, String versionId) {
        if (!VERSION.matcher(versionId).matches()) {
            return;
        }
        users.put(instanceId, versionId);
        if (!held.containsKey(versionId)) {
            byte[] file = load(versionId);
            if (file.length > 0) {
                held.put(versionId, new Held(file, Redactor.of(file)));
            }
        }
    }

    @Override
    public synchronized byte[] read(String instanceId, String versionId) throws SecretsUnavailableException {
        try {
            prepare(instanceId, versionId);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SecretsUnavailableException("servers_unreachable");
        }
        Held version = held.get(versionId);
        if (version == null) {
            throw new SecretsUnavailableException("servers_unreachable");
        }
        return version.file().clone();
    }

    @Override
    public synchronized void release(String instanceId) {
        String version = users.get(instanceId);
        if (version != null) {
            if (users.values().stream().filter(version::equals).count() == 1) {
                wipe(version);
            }
            users.remove(instanceId);
        }
    }

    /** Redacts the instance's secret values in a log line. */
    public byte[] redact(String instanceId, byte[] line) {
        Redactor redactor;
        synchronized (this) {
            String version = users.get(instanceId);
            Held known = version == null ? null : held.get(version);
            if (known == null) {
                return line;
            }
            redactor = known.redactor();
        }
        return redactor.apply(line);
    }

    /** Deletes the files of all other versions. Called at start-up, once all instances are known. */
    public synchronized void retainOnly(Set<String> versions) {
        if (!filesAllowed) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                // Directories hold the keys of running backups and of sleeping instances.
                if (!versions.contains(file.getFileName().toString()) && !Files.isDirectory(file)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            log.error("secret files could not be cleaned", e);
        }
    }

    /** Deletes all secrets files, and unmounts the tmpfs if the agent mounted it. The agent must not be running. */
    public static void forget(Path directory) {
        try {
            if (!Files.isDirectory(directory)) {
                return;
            }
            try (Stream<Path> files = Files.list(directory)) {
                files.toList().forEach(DurableFiles::deleteTree);
            }
            if (Files.getFileStore(directory).name().equals(MOUNT)) {
                HostCommand.run(List.of("umount", directory.toString()));
            }
        } catch (IOException | HostCommand.CommandException e) {
            log.error("secrets files could not be removed", e);
        }
    }

    /** Returns a directory for other keys that must never reach a disk; empty if this host has no such place. */
    public Optional<Path> keyDirectory(String name) {
        return filesAllowed ? Optional.of(directory.resolve(name)) : Optional.empty();
    }

    /** Returns the ids of the cached versions. */
    synchronized Set<String> versions() {
        return new TreeSet<>(held.keySet());
    }

    /** @throws StateFiles.StateException if the file cannot be deleted; nothing has changed */
    private void wipe(String version) {
        StateFiles.delete(directory.resolve(version));
        Held gone = held.remove(version);
        if (gone != null) {
            Arrays.fill(gone.file(), (byte) 0);
            gone.redactor().wipe();
        }
    }

    private byte[] load(String versionId) {
        if (!filesAllowed) {
            return new byte[0];
        }
        Path file = directory.resolve(versionId);
        try {
            return Files.size(file) <= MAX_FILE ? Files.readAllBytes(file) : new byte[0];
        } catch (NoSuchFileException e) {
            return new byte[0];
        } catch (IOException e) {
            log.error("secret file could not be read version={}", versionId, e);
            return new byte[0];
        }
    }

    private void save(String versionId, byte[] content) {
        if (!filesAllowed) {
            return;
        }
        try {
            StateFiles.write(directory.resolve(versionId), content);
        } catch (StateFiles.StateException e) {
            log.error("secret file could not be saved version={}", versionId, e);
        }
    }

    /**
     * Prepares the tmpfs and returns whether files may be used. They may not with swap or without a tmpfs, because
     * secrets could reach a disk.
     */
    private static boolean prepare(Path directory) {
        try {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            if (!isMemory(directory)) {
                HostCommand.run(List.of(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "mode=0700,size=64m,nosuid,nodev,noexec",
                        MOUNT,
                        directory.toString()));
            }
            if (Files.readAllLines(Path.of("/proc/swaps")).size() > 1) {
                log.warn("this host has swap: secrets are kept in memory only");
                return false;
            }
            return true;
        } catch (IOException | HostCommand.CommandException e) {
            log.warn("no tmpfs for secrets: they are kept in memory only", e);
            return false;
        }
    }

    private static boolean isMemory(Path directory) throws IOException {
        String type = Files.getFileStore(directory).type();
        return type.equals("tmpfs") || type.equals("ramfs");
    }
}
