package dev.vt.distribution;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A build step that removes a jar's listing of security providers. To find {@link PemTrustStore}, the JDK instantiates
 * every provider that is listed on the class path. For Bouncy Castle's, which vt does not use, it would verify the
 * jar's signature and load a thousand classes in every process that opens a TLS connection.
 */
final class ProviderListing {
    static final String ENTRY = "META-INF/services/java.security.Provider";

    private ProviderListing() {}

    /** @param jars to rewrite in place; a signature stays valid for the other entries */
    static int remove(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            try (FileSystem entries = FileSystems.newFileSystem(jar)) {
                Files.deleteIfExists(entries.getPath(ENTRY));
            }
        }
        return 0;
    }
}
