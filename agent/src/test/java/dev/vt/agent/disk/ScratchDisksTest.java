package dev.vt.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.host.HostCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDisksTest {
    private static final long SIZE = 4L << 30;

    @Test
    void scratchDisksAreEmptySparseFileSystems(@TempDir Path directory) throws Exception {
        ScratchDisks disks = new ScratchDisks(directory, directory.resolve("memory"));
        Path first = disks.create("inst_1", SIZE);
        Files.write(first, new byte[] {1}); // data from one boot must not survive to the next
        for (Path disk : List.of(disks.create("inst_1", SIZE), disks.create("inst_2", SIZE))) {
            assertThat(disk).hasSize(SIZE);
            assertThat(HostCommand.run(List.of("e2fsck", "-fn", disk.toString())))
                    .contains("11/");
            assertThat(HostCommand.run(List.of("du", "-k", disk.toString())).split("\\s")[0])
                    .satisfies(kib -> assertThat(Integer.parseInt(kib)).isLessThan(2048));
        }
        disks.retainOnly(Set.of("inst_2"));
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(directory.resolve("inst_2.img"));
        }
    }
}
