package dev.vt.cli.launch.convert;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Observes or replaces the content of the files that are usually not committed: env files, and the files of secrets. */
public interface PrivateFiles {
    PrivateFiles AS_FOUND = new PrivateFiles() {};

    /** @param found empty if the file does not exist */
    default Optional<Map<String, String>> variables(Path file, Optional<Map<String, String>> found) {
        return found;
    }

    /** @param found empty if the file does not exist */
    default Optional<byte[]> secret(Path file, Optional<byte[]> found) {
        return found;
    }

    static boolean isCredential(String name, String value) {
        return Conversion.isCredential(name, value);
    }
}
