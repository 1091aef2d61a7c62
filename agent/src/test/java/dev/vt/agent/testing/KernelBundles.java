package dev.vt.agent.testing;

import java.io.IOException;
import java.nio.file.Path;

/** Finds the newest kernel bundle that {@code guest/bundle.sh} has built. */
public final class KernelBundles {
    private KernelBundles() {}

    public static Path find() throws IOException {
        try {
            return Path.of(System.getProperty("vt.root", "."), "guest", "build", "bundle")
                    .toRealPath();
        } catch (IOException e) {
            throw new IOException("no kernel bundle: run guest/bundle.sh", e);
        }
    }
}
