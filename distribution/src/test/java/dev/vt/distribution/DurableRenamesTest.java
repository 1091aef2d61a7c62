package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A file that is renamed without a sync can be empty after a power loss. This finds classes that rename and never sync. */
class DurableRenamesTest {
    private static final List<String> MODULES = List.of(
            "agent", "control", "distribution", "edge", "eventlog", "eventlog-raft", "identity", "overlay", "runtime");
    private static final Pattern SYNC =
            Pattern.compile("\\.force\\((true|false)\\)|DurableFiles\\.(publish|syncDirectory)\\(");

    private static final Set<String> EXEMPT = Set.of(
            // Valid for one boot, or written again at each start.
            "BootstrapCode",
            "DeviceNodes",
            "DriverReport",
            "FirecrackerDriver",
            "PidFile",
            "PinnedBinaries",
            "VmFiles",
            "VmGuard",
            "VmProcesses",
            // Verified by a checksum, and discarded if damaged.
            "BaseSnapshots",
            "SnapshotWriter",
            "UsageFile",
            // Diagnostic logs.
            "JsonLogFile",
            "VmmOutput",
            // The next write syncs the same directory.
            "SurvivorRestore",
            // The command can be repeated.
            "ClassFileUpgrade",
            "RecoveryCode");

    @Test
    void aClassThatRenamesAFileAlsoSyncs() throws IOException {
        Set<String> unsynced = new TreeSet<>();
        for (String module : MODULES) {
            try (Stream<Path> all = Files.walk(Path.of(System.getProperty("vt.root"), module, "src/main/java"))) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    String source = Files.readString(file);
                    if (source.contains("Files.move(") && !SYNC.matcher(source).find()) {
                        unsynced.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        assertThat(unsynced)
                .as("use DurableFiles, or list the class with a reason")
                .containsExactlyInAnyOrderElementsOf(EXEMPT);
    }
}
