package dev.vt.agent.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.agent.pool.StagedDevice;
import dev.vt.api.node.PlannedVolume;
import dev.vt.images.ImageException;
import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fills a volume that was never mounted from a tar archive, completely or not at all (ADR 243). Thread-safe; a call needs a platform thread.
 */
public final class VolumeUploads {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_DAMAGED = 78;
    private static final int EXIT_NO_SPACE = 80;

    private final Volumes volumes;
    private final VolumeServices node;
    private final Supplier<Path> writer;

    /** @param writer returns the path of {@code vt-container} */
    public VolumeUploads(Volumes volumes, Supplier<Path> writer) {
        this.volumes = volumes;
        this.node = volumes.services();
        this.writer = writer;
    }

    /**
     * Returns false, and changes nothing, if the volume has been mounted or filled before.
     *
     * @throws IOException with a message for the user
     */
    public boolean fill(String volumeId, InputStream archive) throws IOException, InterruptedException {
        VolumeActor actor =
                volumes.actor(volumeId).orElseThrow(() -> new IOException("the node does not have this volume"));
        if (!actor.uploading.compareAndSet(false, true)) {
            throw new IOException("another upload to this volume is running");
        }
        try {
            if (!replaceIfBlank(actor, null)) {
                return false;
            }
            PlannedVolume volume = actor.record().planned();
            try (StagedDevice staged =
                    node.pool(volume.pool()).orElseThrow().stageReplacement(volumeId, volume.sizeBytes())) {
                node.tools().makeExt4(staged.path(), volume.fsUuid());
                unpack(writer.get(), archive, staged.path());
                return replaceIfBlank(actor, staged);
            }
        } finally {
            actor.uploading.set(false);
        }
    }

    private static boolean replaceIfBlank(VolumeActor actor, @Nullable StagedDevice device)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            VolumeMessage.Fill request = new VolumeMessage.Fill(device, new CompletableFuture<>());
            if (!actor.deliver(request)) {
                throw new IOException("the agent is stopping");
            }
            // Not interruptible: the device must not be discarded while the actor commits it.
            VolumeMessage.Fill.Found found = request.answer()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            if (found != VolumeMessage.Fill.Found.BUSY) {
                return found == VolumeMessage.Fill.Found.BLANK;
            }
            Thread.sleep(POLL);
        }
        throw new IOException("a snapshot or conversion of the volume is still running");
    }

    /** @param device an empty file system that this host has created */
    static void unpack(Path writer, InputStream archive, Path device) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(writer.toString(), "write", device.toString())
                .redirectErrorStream(true)
                .start();
        try {
            try (OutputStream tree = process.getOutputStream()) {
                TreeStream.write(archive, tree);
            } catch (ImageException e) {
                throw new IOException("the file is not a valid, uncompressed tar archive: " + e.getMessage(), e);
            } catch (IOException e) {
                requireSuccess(process);
                throw e;
            }
            requireSuccess(process);
        } finally {
            process.destroyForcibly();
        }
        awaitUnmounted(device);
    }

    private static void requireSuccess(Process process) throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT)) {
            throw new IOException("writing the files timed out");
        }
        if (process.exitValue() != 0) {
            throw new IOException(
                    switch (process.exitValue()) {
                        case EXIT_USAGE -> "the node's kernel bundle is too old to fill volumes";
                        case EXIT_DAMAGED -> "the archive repeats an entry, or is not ordered by directory";
                        case EXIT_NO_SPACE -> "the files do not fit in the volume";
                        default -> new String(process.getInputStream().readAllBytes(), UTF_8).strip();
                    });
        }
    }

    /** The loop device holds the lock until the kernel has unmounted the file system. */
    private static void awaitUnmounted(Path device) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (DiskFile file = DiskFile.read(device)) {
            while (!file.tryLock()) {
                if (System.nanoTime() - deadline >= 0) {
                    throw new IOException("the new file system was not unmounted");
                }
                Thread.sleep(POLL);
            }
        }
    }
}
