package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pool with reflinks, on XFS in a loop device. Needs root and xfsprogs. */
@Tag("slow")
class ReflinkPoolTest extends PoolContract {
    private static Path directory;
    private static Path mounted;

    @BeforeAll
    static void mount() throws IOException {
        directory = Files.createTempDirectory("vvn-xfs");
        Path image = directory.resolve("image");
        mounted = Files.createDirectory(directory.resolve("mounted"));
        HostCommand.run(List.of("truncate", "-s", "512M", image.toString()));
        HostCommand.run(List.of("mkfs.xfs", "-q", "-m", "reflink=1", image.toString()));
        HostCommand.run(List.of("mount", "-o", "loop", image.toString(), mounted.toString()));
    }

    @AfterAll
    static void unmount() throws IOException {
        HostCommand.run(List.of("umount", mounted.toString()));
        Files.delete(directory.resolve("image"));
        Files.delete(mounted);
        Files.delete(directory);
    }

    @AfterEach
    void empty() throws IOException {
        Pool pool = newPool();
        pool.removeStaged();
        pool.delete("vol_0000000000000000000000000a");
        assertThat(contents()).isEmpty();
    }

    @Override
    protected Pool newPool() {
        return DirPool.open("default", mounted.resolve("pool"));
    }

    @Override
    protected List<String> contents() throws IOException {
        List<String> names = new ArrayList<>();
        for (String part : List.of("devices", "snapshots", "partial")) {
            try (Stream<Path> files = Files.list(mounted.resolve("pool").resolve(part))) {
                files.forEach(file -> names.add(part + "/" + file.getFileName()));
            }
        }
        return names;
    }

    /** The probe detects reflink support, and snapshots need no pause. */
    @Test
    void sharesBlocks() {
        assertThat(newPool().facts().method()).isEqualTo("reflink");
        assertThat(newPool().pausesWriters()).isFalse();
    }
}
