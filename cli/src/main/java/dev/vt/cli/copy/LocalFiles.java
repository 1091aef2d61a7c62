package dev.vt.cli.copy;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads and sets Unix attributes, also on a file system that has none. */
final class LocalFiles {
    private LocalFiles() {}

    static boolean isUnix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    static int permissions(Path path) throws IOException {
        return isUnix(path) ? (int) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS) & 07777 : 0755;
    }

    /** @param name {@code uid} or {@code gid} */
    static long owner(Path path, String name) throws IOException {
        return isUnix(path)
                ? Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:" + name, NOFOLLOW_LINKS))
                : 0;
    }

    static void setPermissions(Path path, int mode) throws IOException {
        if (isUnix(path)) {
            Files.setAttribute(path, "unix:mode", mode & 0777);
        }
    }

    static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    }

    /** Returns the files, directories and links in a directory, and warns of the rest. */
    static List<Path> children(Path directory, PrintStream warnings) throws IOException {
        List<Path> children = new ArrayList<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path child : all.sorted().toList()) {
                if (attributes(child).isOther()) {
                    warnings.println(Text.safe("warning: skipped the special file " + child));
                } else {
                    children.add(child);
                }
            }
        }
        return children;
    }
}
