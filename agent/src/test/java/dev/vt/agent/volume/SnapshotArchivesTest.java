package dev.vt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.DirPool;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.StagedDevice;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the archive of a real file system with the tree from which it was created. Needs root and a built guest. */
@Tag("slow")
class SnapshotArchivesTest {
    private static final Path READER = Path.of(System.getProperty("vt.root"), "guest/build/vt-container");
    private static final String LIST = """
            find . -path ./lost+found -prune -o ! -type s ! -type c -printf '%p %y %m %U:%G %l\\n' | sort
            find . -type f -printf '%p %n %Ts ' -exec sha256sum {} \\; | sort""";

    @TempDir
    Path directory;

    private Pool pool;
    private Path device;

    @BeforeEach
    void createVolume() throws Exception {
        pool = DirPool.open("default", directory.resolve("pool"));
        try (StagedDevice staged = pool.stage("vol_a", 32L << 20)) {
            shell("""
                    mkdir -p tree/empty "tree/$(printf 'long%%.0s' $(seq 40))/deep" && cd tree
                    head -c 700001 /dev/urandom > large && : > nothing && echo text > "$(printf 'not-utf8-\\377')"
                    printf middle | dd of=sparse bs=1 seek=1000000 status=none && truncate -s 3M sparse
                    ln large long*/deep/ && ln -s /etc/passwd link && mkfifo fifo && mknod device c 1 3
                    chown 3000000:70 large && chmod 4750 large && touch -d 2001-02-03 large
                    mke2fs -q -F -t ext4 -d . %s""".formatted(staged.path()));
            staged.commit();
        }
        device = pool.device("vol_a").orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theArchiveHasTheFilesOfTheVolume(boolean afterCrash) throws Exception {
        if (afterCrash) {
            shell("debugfs -w -R 'feature needs_recovery' " + device);
        }
        try (OutputStream out = Files.newOutputStream(directory.resolve("volume.tar"))) {
            archive(out);
        }

        assertThat(shell("mkdir copy && cd copy && tar --numeric-owner -xpf ../volume.tar\n" + LIST))
                .contains("./large f 4750 3000000:70")
                .isEqualTo(shell("cd tree\n" + LIST));
        assertThat(directory.resolve("pool/partial")).isEmptyDirectory();
    }

    @Test
    void anArchiveFillsANewFileSystemWithTheSameFiles() throws Exception {
        shell("debugfs -w -R 'ea_set large user.note kept' " + device);
        ByteArrayOutputStream exported = new ByteArrayOutputStream();
        archive(exported);
        shell("truncate -s 32M new.raw && mke2fs -q -t ext4 new.raw");

        VolumeUploads.unpack(READER, new ByteArrayInputStream(exported.toByteArray()), directory.resolve("new.raw"));

        Files.writeString(directory.resolve("list.sh"), LIST);
        assertThat(shell("mkdir new && unshare -m sh -ec 'mount -o ro new.raw new; cd new; sh ../list.sh'"))
                .isEqualTo(shell("cd tree\n" + LIST));
        assertThat(shell("debugfs -R 'ea_list large' new.raw")).contains("user.note", "kept");
    }

    @Test
    void aDamagedFileSystemIsReported() throws Exception {
        shell("debugfs -w -R 'sif large block[0] 0' " + device);

        assertThatThrownBy(() -> archive(OutputStream.nullOutputStream())).hasMessage("the file system is damaged");
    }

    private void archive(OutputStream out) throws Exception {
        pool.takeSnapshot("vol_a", "snap_a", () -> false);
        new SnapshotArchives(Map.of("default", pool), new FileSystemTools(), () -> READER)
                .write("snap_a", "exec_a", out);
    }

    private String shell(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
