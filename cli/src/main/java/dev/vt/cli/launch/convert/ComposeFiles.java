package dev.vt.cli.launch.convert;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies the configuration files that Compose services mount into the manifest. */
final class ComposeFiles {
    private static final int MAX_FILES = 32;

    /** The manifest holds 64 KiB. */
    private static final int MAX_BYTES = 40 << 10;

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i).*(?:\\.env|passw|secret|credential|\\.key|\\.pem|id_rsa|id_ed25519).*");

    private final ComposeProject project;
    private final Conversion out;
    private int bytes;

    ComposeFiles(ComposeProject project, Conversion out) {
        this.project = project;
        this.out = out;
    }

    /** Copies a file, or all files of a directory, or reports why it does not and returns false. */
    boolean copy(ProcessDraft process, String path, String source, String target) throws IOException {
        Path root = project.path(source);
        Optional<String> obstacle = Optional.of("it is outside the directory of the Compose file");
        if (!Files.exists(root)) {
            obstacle = Optional.of("it does not exist");
        } else if (root.toRealPath().startsWith(project.path(".").toRealPath())) {
            obstacle = copyAll(process, path, root, target);
        }
        out.skip(
                path,
                obstacle.map(reason -> target + " has only what the image contains, because " + source
                                + " was not copied: " + reason)
                        .orElse(source + " was copied into vt.toml; make later changes there"));
        return obstacle.isEmpty();
    }

    private Optional<String> copyAll(ProcessDraft process, String path, Path root, String target) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(file -> !Files.isDirectory(file))
                    .limit(MAX_FILES + 1)
                    .sorted()
                    .toList();
        }
        if (process.files.size() + files.size() > MAX_FILES) {
            return Optional.of("it has too many files; put them into an image");
        }
        List<TomlTable> tables = new ArrayList<>();
        Map<TomlTable, Path> confidential = new LinkedHashMap<>();
        int size = 0;
        for (Path file : files) {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || bytes + size + Files.size(file) > MAX_BYTES) {
                return Optional.of("it is too large or is a link; put it into an image");
            }
            Optional<String> text = text(file);
            if (text.isEmpty()) {
                return Optional.of("it is not text; put it into an image");
            }
            String guestPath = file.equals(root) ? target : target + "/" + root.relativize(file);
            TomlTable table = new TomlTable()
                    .set("path", guestPath)
                    .set("executable", Optional.of(true).filter(_ -> Files.isExecutable(file)))
                    .set("content", text.get());
            if (SECRET_NAME.matcher(String.valueOf(file.getFileName())).matches()
                    || Credentials.inFile(text.get())
                    || text.get().contains("PRIVATE KEY-----")) {
                confidential.put(table.set("content", ""), file);
            }
            Optional<String> error = Conversion.error(table.render("[[processes.p.files]]"));
            if (error.isPresent()) {
                return error;
            }
            size += text.get().getBytes(StandardCharsets.UTF_8).length;
            tables.add(table);
        }
        Substitutions secrets = new Substitutions(out, process, Map.of());
        for (Map.Entry<TomlTable, Path> entry : confidential.entrySet()) {
            String name = String.valueOf(entry.getValue().getFileName());
            String reference = secrets.hide(path, name, Files.readString(entry.getValue()));
            entry.getKey().set("content", reference);
            out.skip(
                    path,
                    name + " may contain a credential, so its text is stored as a secret, and vt.toml has "
                            + reference);
        }
        bytes += size;
        process.files.addAll(tables);
        return Optional.empty();
    }

    private static Optional<String> text(Path file) throws IOException {
        try {
            return Optional.of(Files.readString(file)).filter(text -> text.indexOf('\0') < 0);
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }
}
