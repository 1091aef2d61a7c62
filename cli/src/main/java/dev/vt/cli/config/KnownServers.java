package dev.vt.cli.config;

import dev.vt.cli.error.CliException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The URLs of all servers that a control plane last reported, in one cache file per control plane. Thread-safe. */
public final class KnownServers {
    private final Path file;
    private String urls;

    /** @param server the URL that identifies the control plane */
    public KnownServers(Path cacheDirectory, String server) {
        this.file = cacheDirectory.resolve("servers").resolve(URLEncoder.encode(server, StandardCharsets.UTF_8));
        this.urls = read(file);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException missing) {
            return "";
        }
    }

    /** Returns them separated by commas. */
    public synchronized String urls() {
        return urls;
    }

    public synchronized void update(String reported) {
        if (!reported.equals(urls)) {
            urls = reported;
            try {
                PrivateFile.write(file, reported + "\n");
            } catch (CliException readOnly) {
                // Commands must also work without a writable home directory.
            }
        }
    }
}
