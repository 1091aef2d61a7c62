package dev.vt.runtime.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Names the parent cgroup of a test class's drivers, and removes it afterwards. A driver keeps its parent cgroup. */
public final class TestCgroups implements AfterAllCallback {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final String parent;

    public TestCgroups(String label) {
        parent = "vt-test-" + label + "-" + ProcessHandle.current().pid();
    }

    public String parent() {
        return parent;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Files.deleteIfExists(ROOT.resolve(parent));
        // With cgroup v1, each controller has a hierarchy of its own.
        try (Stream<Path> hierarchies = Files.list(ROOT)) {
            for (Path hierarchy : hierarchies.filter(Files::isDirectory).toList()) {
                Files.deleteIfExists(hierarchy.resolve(parent));
            }
        }
    }
}
