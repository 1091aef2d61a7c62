package dev.vt.cli.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists what a {@code copy} of the manifest takes from the project. */
public final class ProjectTree {
    private static final Set<String> LEFT_OUT = Set.of(".git", "vt.toml", "vt.lock");

    private ProjectTree() {}

    /** Returns the root and everything below it, sorted. Only a root that is a link is followed. */
    public static List<Path> list(Path root) throws IOException {
        List<Path> paths = new ArrayList<>(List.of(root));
        if (Files.isDirectory(root)) {
            try (Stream<Path> children = Files.list(root)) {
                for (Path child : children.sorted().toList()) {
                    if (!LEFT_OUT.contains(String.valueOf(child.getFileName()))) {
                        paths.addAll(Files.isSymbolicLink(child) ? List.of(child) : list(child));
                    }
                }
            }
        }
        return paths;
    }
}
