package dev.vt.control.compute.usage;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves the history across restarts. A failure is logged and costs only the charts. Used by one thread at a time. */
final class UsageFile {
    private static final Logger log = LoggerFactory.getLogger(UsageFile.class);

    /** Increase it when the layout or the windows change. A file of another version is ignored. */
    private static final int VERSION = 1;

    private final Path path;

    UsageFile(Path path) {
        this.path = path;
    }

    void load(UsageHistory history, Instant now) {
        if (!Files.exists(path)) {
            return;
        }
        try (InputStream file = Files.newInputStream(path);
                DataInputStream in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(file)))) {
            if (in.readInt() == VERSION) {
                history.readFrom(in, now);
            }
        } catch (IOException e) {
            log.warn("cannot load the usage history path={} error={}", path, e.toString());
        }
    }

    void save(UsageHistory history) {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        try {
            try (OutputStream file = Files.newOutputStream(temporary);
                    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(file)))) {
                out.writeInt(VERSION);
                history.writeTo(out);
            }
            Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            log.warn("cannot save the usage history path={} error={}", path, e.toString());
        }
    }
}
