package dev.vt.cli.launch.convert;

import dev.vt.cli.image.ProjectTree;
import dev.vt.kernel.GuestGateway;
import dev.vt.manifest.ProjectCopy;
import dev.vt.manifest.SecretPatterns;
import dev.vt.manifest.SecretReferences;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Delivers the project files that services mount: small read-only texts as {@code files}, credentials as secrets, the rest as {@code copy}. */
final class ComposeFiles {
    private static final int MAX_FILES = 32;
    private static final int MAX_INLINE_BYTES = 32 << 10;

    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i).*(?:\\.env|passw|secret|credential|\\.key|\\.pem|\\.p12|\\.pfx|\\.jks|userlist|\\.pgpass|\\.acl|keyfile|id_ecdsa|id_rsa|id_ed25519).*");

    /** The patterns for credentials match most source code, so in a directory they apply only to files that may be configuration. */
    private static final Pattern CODE = Pattern.compile(
            "(?i)(?!.*(?:config|settings|secret)).*\\.(?:php|py|rb|[cm]?[jt]sx?|s?css|html?|md|map|svg|png|jpe?g|gif|twig|vue|po|lock)");

    private static final Pattern DOCKER_RESOLVER = Pattern.compile("\\b127\\.0\\.0\\.11\\b");

    private static final Pattern DATA_DIRECTORY =
            Pattern.compile("/var/(?:lib|log)/.*|.*[/_-](?:data|db|uploads?|media|storage|logs?|backups?)");
    private static final Pattern DATA_FILE = Pattern.compile(".*\\.(?:db|sqlite3?|rdb|aof|wt)|PG_VERSION|ibdata1");

    private final ComposeProject project;
    private final Path manifestDirectory;
    private final Conversion out;
    private final StringBuilder texts = new StringBuilder();
    private long inlineBytes;

    ComposeFiles(ComposeProject project, Path manifestDirectory, Conversion out) {
        this.project = project;
        this.manifestDirectory = manifestDirectory.toAbsolutePath().normalize();
        this.out = out;
    }

    /** Returns the configuration that was read, without comment lines. It contains secrets. */
    String text() {
        return texts.toString().replaceAll("(?m)^[ \\t]*#.*", "");
    }

    void missing(ComposeMount mount, String reason) {
        out.lose(mount.id(), mount.source() + " was not copied: " + reason);
        ComposeRestrictions.mountLost(mount.service(), mount.target(), out);
    }

    /**
     * @param persists whether a volume is mounted at the target
     * @param stored all mounts of volumes
     */
    void copy(ComposeMount mount, boolean persists, boolean isFile, List<ComposeMount> stored) throws IOException {
        Path root = project.path(mount.source());
        boolean state =
                persists && (!isFile || DATA_FILE.matcher(mount.target()).matches());
        if (!mount.source().startsWith(".")
                || !(contains(project.path("."), root) || contains(manifestDirectory, root))) {
            if (state) {
                dataLeft(mount);
                ComposeRestrictions.mountLost(mount.service(), mount.target(), out);
            } else {
                missing(mount, "it is outside the directories of the Compose file and of vt.toml");
            }
            return;
        }
        if (!Files.exists(root)) {
            if (!state) {
                missing(mount, "it does not exist");
            }
            return;
        }
        if (stored.stream()
                .filter(other ->
                        other.process().equals(mount.process()) && ComposeMount.within(mount.target(), other.target()))
                .max(Comparator.comparing(ComposeMount::target))
                .filter(ComposeMount::readOnly)
                .isPresent()) {
            missing(mount, "its target is in a read-only volume");
            return;
        }
        List<Path> files;
        try {
            files = ProjectTree.list(root).stream()
                    .filter(file -> Files.isRegularFile(file))
                    .toList();
        } catch (AccessDeniedException ownedByContainer) {
            if (state) {
                dataLeft(mount);
            } else {
                missing(mount, "it is not readable");
            }
            return;
        }
        List<Path> content = files.stream()
                .filter(file -> file.toFile().length() > 0 && !name(file).equals(".gitignore"))
                .toList();
        if (persists && content.isEmpty()) {
            return;
        }
        if (persists
                && ((!isFile && DATA_DIRECTORY.matcher(mount.target()).matches())
                        || content.stream()
                                .anyMatch(
                                        file -> DATA_FILE.matcher(name(file)).matches() || !Files.isReadable(file)))) {
            dataLeft(mount);
            return;
        }
        deliver(mount, root, files, persists, stored);
    }

    private static boolean contains(Path directory, Path file) throws IOException {
        return file.startsWith(directory)
                && (!Files.exists(file) || file.toRealPath().startsWith(directory.toRealPath()));
    }

    private void dataLeft(ComposeMount mount) {
        out.lose(
                mount.id(),
                "its existing data is not copied, so " + mount.target()
                        + " starts empty; to fill it, see vt volumes upload --help");
    }

    private void deliver(ComposeMount mount, Path root, List<Path> files, boolean persists, List<ComposeMount> stored)
            throws IOException {
        boolean single = !Files.isDirectory(root);
        long size = files.stream().mapToLong(file -> file.toFile().length()).sum();
        // Unlike a copy, files do not hide what the image has in a directory.
        boolean inline = !persists
                && (single || mount.target().equals("/docker-entrypoint-initdb.d"))
                && mount.process().files.size() + files.size() <= MAX_FILES / 2
                && inlineBytes + size <= MAX_INLINE_BYTES;
        boolean complete = inline;
        for (Path file : files) {
            String path = single ? mount.target() : mount.target() + "/" + root.relativize(file);
            if (!single
                    && (Files.isSymbolicLink(file) || CODE.matcher(name(file)).matches())) {
                complete = false;
                continue;
            }
            Optional<String> original = read(file);
            boolean hasRoom = mount.process().files.size() < MAX_FILES;
            Optional<String> text = original.map(
                    found -> hasRoom ? DOCKER_RESOLVER.matcher(found).replaceAll(GuestGateway.IPV4) : found);
            if (!text.equals(original)) {
                out.harmless(mount.id(), "the node's resolver replaces that of Docker in " + name(file));
            }
            text.ifPresent(found -> texts.append(found).append('\n'));
            boolean secret = SECRET_NAME.matcher(name(file)).matches()
                    || text.filter(ComposeFiles::hasCredential).isPresent();
            if (text.isPresent() && (inline || secret || !text.equals(original)) && hasRoom) {
                boolean inVolume = !inline
                        && stored.stream()
                                .anyMatch(other -> other.process().equals(mount.process())
                                        && ComposeMount.within(path, other.target()));
                write(
                        mount,
                        (inVolume ? ProjectCopy.STAGING : "") + path,
                        secret ? hide(mount, name(file), text.get()) : text.get(),
                        Files.isExecutable(file));
            } else {
                complete = false;
                if (secret) {
                    out.lose(
                            mount.id() + ":credentials",
                            "files that may contain credentials are too large, too many or binary for secrets, so they are stored in an image in the org's registry");
                }
            }
        }
        inlineBytes += inline ? size : 0;
        if (!complete) {
            String source = manifestDirectory.relativize(root).toString();
            mount.process()
                    .copies
                    .add(new TomlTable()
                            .set("source", source.isEmpty() ? "." : source)
                            .set("path", mount.target()));
        }
    }

    /** Delivers the {@code content} of a config. */
    void content(ComposeMount mount, Object content, boolean executable) throws IOException {
        Substitutions secrets = new Substitutions(out, mount.process(), project.variables());
        String text = secrets.text(mount.service().path("configs"), content);
        texts.append(text).append('\n');
        write(
                mount,
                mount.target(),
                hasCredential(text) || out.secrets.hasDerived(text)
                        ? SecretReferences.replace(
                                text, SecretReferences::to, part -> hide(mount, mount.source(), part))
                        : text,
                executable);
    }

    private static void write(ComposeMount mount, String path, String content, boolean executable) {
        mount.process().files.removeIf(file -> path.equals(file.get("path")));
        mount.process()
                .files
                .add(new TomlTable()
                        .set("path", path)
                        .set("executable", Optional.of(true).filter(_ -> executable))
                        .set("content", content));
    }

    private String hide(ComposeMount mount, String name, String text) {
        String reference = new Substitutions(out, mount.process(), Map.of()).hide(mount.id(), name, text);
        out.harmless(mount.id(), name + " may contain a credential, so its text is stored as " + reference);
        return reference;
    }

    private static boolean hasCredential(String text) {
        return Credentials.inFile(text)
                || text.contains("PRIVATE KEY-----")
                || SecretPatterns.find(text).isPresent();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Empty if the file is binary, or too large for a secret. */
    private static Optional<String> read(Path file) throws IOException {
        try {
            return Files.size(file) > SecretBundle.MAX_VALUE_BYTES
                    ? Optional.empty()
                    : Optional.of(Files.readString(file)).filter(text -> text.indexOf('\0') < 0);
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }
}
