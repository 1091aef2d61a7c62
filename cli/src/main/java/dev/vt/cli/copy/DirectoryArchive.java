package dev.vt.cli.copy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes a directory as a tar archive in the order that a node requires.
 *
 * @param owner null to keep the local owners
 */
record DirectoryArchive(@Nullable FileOwner owner, PrintStream warnings) {
    record FileOwner(long uid, long gid) {}

    void write(Path directory, OutputStream out) throws IOException {
        // Not closed on failure, because the end marker would make a partial archive look complete.
        TarWriter tar = new TarWriter(out);
        write(tar, directory.toRealPath(), ".");
        tar.finish();
    }

    private void write(TarWriter tar, Path path, String name) throws IOException {
        BasicFileAttributes file = LocalFiles.attributes(path);
        TarEntry entry = new TarEntry(
                file.isDirectory()
                        ? TarEntry.Type.DIRECTORY
                        : file.isSymbolicLink() ? TarEntry.Type.SYMLINK : TarEntry.Type.FILE,
                bytes(name),
                file.isSymbolicLink() ? bytes(Files.readSymbolicLink(path).toString()) : "",
                LocalFiles.permissions(path),
                owner == null ? LocalFiles.owner(path, "uid") : owner.uid(),
                owner == null ? LocalFiles.owner(path, "gid") : owner.gid(),
                Math.max(0, file.lastModifiedTime().to(TimeUnit.SECONDS)),
                file.isRegularFile() ? file.size() : 0,
                Map.of(),
                0);
        try (InputStream content = file.isRegularFile() ? Files.newInputStream(path) : null) {
            tar.write(entry, content);
        }
        if (file.isDirectory()) {
            for (Path child : LocalFiles.children(path, warnings)) {
                write(tar, child, name + "/" + child.getFileName());
            }
        }
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
