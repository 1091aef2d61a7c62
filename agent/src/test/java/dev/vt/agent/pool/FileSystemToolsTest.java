package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.host.HostCommand;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the sandboxed file system tools, including that their output is reproducible. */
class FileSystemToolsTest {
    private static final String UUID = "6ba7b810-9dad-41d1-80b4-00c04fd430c8";

    @TempDir
    Path directory;

    private final FileSystemTools tools = new FileSystemTools();
    private Path device;

    @BeforeEach
    void makeDevice() throws Exception {
        device = directory.resolve("device");
        try (RandomAccessFile file = new RandomAccessFile(device.toFile(), "rw")) {
            file.setLength(1L << 30);
        }
        Files.setPosixFilePermissions(device, java.nio.file.attribute.PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void createsAValidSparseFileSystemWithTheUuid() throws Exception {
        tools.makeExt4(device, UUID);
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device.toString())))
                .contains(UUID);
        assertThat(tools.passesCheck(device)).isTrue();
        assertThat(HostCommand.run(List.of("stat", "-c", "%b", device.toString()))
                        .strip())
                .satisfies(blocks -> assertThat(Long.parseLong(blocks) * 512).isLessThan(2L << 20));
        assertThat(Files.getAttribute(device, "unix:uid")).isEqualTo(Files.getAttribute(directory, "unix:uid"));
    }

    /** A copy of a volume in use must pass the check after its journal is replayed. */
    @Test
    void aJournalToReplayIsNoDefect() throws Exception {
        tools.makeExt4(device, UUID);
        HostCommand.run(List.of("debugfs", "-w", "-R", "feature needs_recovery", device.toString()));
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device.toString())))
                .contains("needs_recovery");
        assertThat(tools.passesCheck(device)).isTrue();
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device.toString())))
                .doesNotContain("needs_recovery");
    }

    @Test
    void aBadUuidMakesNone() {
        assertThatThrownBy(() -> tools.makeExt4(device, "no-uuid"))
                .isInstanceOf(ToolException.class)
                .hasMessageContaining("mke2fs");
    }

    @Test
    void anEmptyOrBrokenDeviceIsNotSound() throws Exception {
        assertThat(tools.passesCheck(device)).isFalse();
        tools.makeExt4(device, UUID);
        // A guest filled the inode table with noise. The check fails without harming the host.
        byte[] noise = new byte[64 << 10];
        new Random(7).nextBytes(noise);
        try (RandomAccessFile file = new RandomAccessFile(device.toFile(), "rw")) {
            for (long at = 256 << 10; at < 2 << 20; at += noise.length) {
                file.seek(at);
                file.write(noise);
            }
        }
        assertThat(tools.passesCheck(device)).isFalse();
    }
}
