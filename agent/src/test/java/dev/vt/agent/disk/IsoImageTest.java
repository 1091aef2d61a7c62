package dev.vt.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.host.HostCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the images with third-party tools. Needs genisoimage. */
class IsoImageTest {
    @TempDir
    Path directory;

    @Test
    void isoinfoReadsEveryFile() throws Exception {
        SortedMap<String, byte[]> files = new TreeMap<>(Map.of(
                "empty",
                new byte[0],
                "exact",
                "x".repeat(2048).getBytes(StandardCharsets.US_ASCII),
                "network-config",
                "grüße\n".repeat(1000).getBytes(StandardCharsets.UTF_8),
                "user-data",
                "last".getBytes(StandardCharsets.US_ASCII)));
        Path image = Files.write(directory.resolve("image"), IsoImage.of("CIDATA", files));
        assertThat(run("blkid", "-p", "-o", "export", image.toString()).lines())
                .contains("LABEL=CIDATA", "TYPE=iso9660", "BLOCK_SIZE=2048");
        assertThat(run("isoinfo", "-f", "-i", image.toString()).lines())
                .containsExactly("/empty;1", "/exact;1", "/network-config;1", "/user-data;1");
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            assertThat(run("isoinfo", "-i", image.toString(), "-x", "/" + file.getKey() + ";1"))
                    .isEqualTo(new String(file.getValue(), StandardCharsets.UTF_8));
        }
    }

    private static String run(String... program) {
        return HostCommand.run(List.of(program));
    }
}
