package dev.vt.control.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.testkit.SyncedFiles;
import dev.vt.testkit.TestIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirTest {
    @TempDir
    Path temporary;

    @Test
    void theServerKeepsItsId() {
        TestIds ids = new TestIds();
        Path root = temporary.resolve("data");
        String first;
        try (DataDir dataDir = DataDir.open(root)) {
            first = dataDir.serverId(ids);
        }
        try (DataDir dataDir = DataDir.open(root)) {
            assertThat(dataDir.serverId(ids)).isEqualTo(first);
        }
    }

    @Test
    void eachFileIsSyncedBeforeItsRenameAndTheDirectoryAfterIt() throws Exception {
        Path key = Files.writeString(temporary.resolve("key"), "key");
        try (DataDir dataDir = DataDir.open(temporary.resolve("data"))) {
            Path root = dataDir.root();
            List<String> synced = SyncedFiles.during(root, () -> {
                dataDir.serverId(new TestIds());
                dataDir.takeMasterKey(key);
                dataDir.recover();
                dataDir.recovered();
            });

            assertThat(String.join(" ", synced)).matches("(\\.new-\\d+ data ){3}data");
            assertThat(Files.getPosixFilePermissions(dataDir.masterKey()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void oneServerAtATime() {
        Path root = temporary.resolve("data");
        try (DataDir held = DataDir.open(root)) {
            assertThatThrownBy(() -> DataDir.open(root)).isInstanceOf(DataDirBusyException.class);
            assertThat(held.root()).isDirectory();
        }
        DataDir.open(root).close();
    }

    @Test
    void othersCannotListIt() throws IOException {
        Path root = temporary.resolve("data");
        try (DataDir dataDir = DataDir.open(root)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dataDir.root())))
                    .isEqualTo("rwx--x--x");
        }
    }
}
