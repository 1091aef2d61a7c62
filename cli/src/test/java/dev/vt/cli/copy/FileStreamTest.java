package dev.vt.cli.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileStreamTest {
    @TempDir
    Path home;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);

    private Path tree() throws IOException {
        Path tree = home.resolve("tree");
        Files.createDirectories(tree.resolve("sub/empty"));
        LocalFiles.setPermissions(Files.writeString(tree.resolve("sub/run"), "x".repeat(100_000)), 0750);
        Files.createSymbolicLink(tree.resolve("link"), Path.of("sub/run"));
        return tree;
    }

    private void unpack() throws IOException {
        FileStream.unpack(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), home.resolve("copy"));
    }

    @Test
    void aTreeKeepsItsContentModesAndLinks() throws IOException {
        FileStream.pack(tree(), "tree", out, System.err);

        unpack();

        assertThat(home.resolve("copy/link")).isSymbolicLink().hasContent("x".repeat(100_000));
        assertThat(home.resolve("copy/sub/empty")).isEmptyDirectory();
        assertThat(LocalFiles.permissions(home.resolve("copy/sub/run"))).isEqualTo(0750);
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "../outside", "a/b", ""})
    void anEntryCannotNameAPath(String name) throws IOException {
        new FileStream.Entry(0040755, ".", 0, 0).write(out);
        new FileStream.Entry(0040755, name, 0, 0).write(out);

        assertThatThrownBy(this::unpack).hasMessage("the instance sent an invalid entry");
    }

    @Test
    void aLinkInTheTargetIsReplacedAndNotFollowed() throws IOException {
        Path outside = Files.createDirectory(home.resolve("outside"));
        Files.createSymbolicLink(Files.createDirectory(home.resolve("copy")).resolve("sub"), outside);
        FileStream.pack(tree(), "tree", out, System.err);

        unpack();

        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void anInterruptedDownloadKeepsTheOldFile() throws IOException {
        Files.writeString(home.resolve("copy"), "old");
        new FileStream.Entry(0100644, ".", 0, 10).write(out);

        assertThatThrownBy(this::unpack).isInstanceOf(EOFException.class);
        assertThat(home.resolve("copy")).hasContent("old");
    }

    @Test
    void anArchiveListsEachDirectoryBeforeItsEntries() throws IOException {
        new DirectoryArchive(new DirectoryArchive.FileOwner(33, 34), System.err).write(tree(), out);

        List<String> entries = new ArrayList<>();
        TarReader tar = new TarReader(new ByteArrayInputStream(bytes.toByteArray()));
        for (TarEntry entry = tar.next(); entry != null; entry = tar.next()) {
            entries.add(entry.name() + " " + entry.uid() + ":" + entry.gid());
        }
        assertThat(entries)
                .containsExactly(". 33:34", "./link 33:34", "./sub 33:34", "./sub/empty 33:34", "./sub/run 33:34");
    }
}
