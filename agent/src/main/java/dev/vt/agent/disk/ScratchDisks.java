package dev.vt.agent.disk;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.state.StateFiles;
import dev.vt.runtime.host.EmptyDisk;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Creates the scratch disks of instances: sparse ext4 files that last for one boot and therefore have no journal. All
 * empty disks of one size are identical, so a start copies a template instead of running {@code mke2fs}.
 */
public final class ScratchDisks implements BootResources.Scratch {
    /** The name of the directory of in-memory disks, on the tmpfs for secrets. */
    public static final String IN_MEMORY = "disks";

    private static final int SIZES = 8;
    private static final String SUFFIX = ".img";

    private final Path directory;
    private final Path inMemory;
    /** Templates by size, least recently used first. */
    private final Map<Long, EmptyDisk> templates = new LinkedHashMap<>(SIZES, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, EmptyDisk> eldest) {
            return size() > SIZES;
        }
    };

    /** @param inMemory a directory on a tmpfs, for the disks that may hold secrets */
    public ScratchDisks(Path directory, Path inMemory) {
        this.directory = directory;
        this.inMemory = inMemory;
        StateFiles.makeDirectory(directory);
    }

    @Override
    public Path create(String instanceId, long bytes) {
        Path file = file(instanceId);
        try {
            template(bytes).write(file);
            return file;
        } catch (IOException e) {
            throw new BootException("driver_start_failed", "disk_full", e);
        } catch (HostCommand.CommandException e) {
            throw new BootException("driver_start_failed", "device", e);
        }
    }

    @Override
    public Path withFiles(String instanceId, String label, SortedMap<String, byte[]> files) {
        Path file = inMemory.resolve(instanceId + SUFFIX);
        StateFiles.makeDirectory(inMemory);
        try {
            Files.deleteIfExists(file);
            return Files.write(file, IsoImage.of(label, files));
        } catch (IOException e) {
            throw new BootException("driver_start_failed", "disk_full", e);
        }
    }

    /** There are few sizes: one per process type, and nearly always the default. */
    private synchronized EmptyDisk template(long bytes) throws IOException {
        EmptyDisk known = templates.get(bytes);
        if (known == null) {
            known = EmptyDisk.make(directory.resolve("empty.new"), bytes);
            templates.put(bytes, known);
        }
        return known;
    }

    @Override
    public void delete(String instanceId) {
        StateFiles.delete(file(instanceId));
        if (Files.isDirectory(inMemory)) {
            StateFiles.delete(inMemory.resolve(instanceId + SUFFIX));
        }
    }

    /** Removes the disks of all other instances. */
    public void retainOnly(Set<String> instanceIds) {
        retainOnly(directory, instanceIds);
        if (Files.isDirectory(inMemory)) {
            retainOnly(inMemory, instanceIds);
        }
    }

    private static void retainOnly(Path directory, Set<String> instanceIds) {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(SUFFIX)
                        && !instanceIds.contains(name.substring(0, name.length() - SUFFIX.length()))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new StateFiles.StateException("clean scratch disks", e);
        }
    }

    /** Returns the path of a disk that {@link #delete} and {@link #retainOnly} clean up. */
    public Path file(String instanceId) {
        return directory.resolve(instanceId + SUFFIX);
    }
}
