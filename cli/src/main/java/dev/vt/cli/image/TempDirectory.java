package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.images.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory for one build or push. Ctrl-C interrupts the command's thread, so that the directory is deleted. */
final class TempDirectory implements AutoCloseable {
    private final Session session;
    private final Path directory;
    private final Closeable interrupt = Thread.currentThread()::interrupt;

    TempDirectory(Session session) throws IOException {
        String base = session.shell().env().getOrDefault("TMPDIR", "");
        this.session = session;
        this.directory = Files.createTempDirectory(
                Path.of(base.isEmpty() ? System.getProperty("java.io.tmpdir") : base)
                        .toAbsolutePath(),
                "vt-image-");
        session.shell().interrupts().watch(interrupt);
    }

    Path directory() {
        return directory;
    }

    @Override
    public void close() {
        session.shell().interrupts().forget(interrupt);
        DurableFiles.deleteTree(directory);
    }
}
