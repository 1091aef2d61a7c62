package dev.vt.backup.extract;

import dev.vt.backup.Cancellation;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.IoErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the content of an ext4 image to the directory {@code files} beside it, without mounting it. Used once, by one thread.
 *
 * <p>A guest wrote the image, and a recursive {@code rdump} would trust its names. So debugfs only writes single files, named by their inode numbers.
 * This class moves them into directories that it has created itself, and never replaces an entry.
 */
final class Ext4Files {
    private static final Pattern ENTRY =
            Pattern.compile(" *(\\d+) +([0-7]+) \\(\\d+\\) +(-?\\d+) +(-?\\d+) +\\d+ +\\S+ [\\d:]+ (.+)");
    private static final Pattern NAME_BYTE = Pattern.compile("\\\\x(\\p{XDigit}{2})|.");
    private static final Pattern NO_ENTRY = Pattern.compile(" *(0 .*)?");
    private static final String LISTING = "debugfs: ls -l ";
    private static final String ROOT_INODE = "<2>";
    private static final int BATCH = 5000;
    private static final int MAX_PROBLEMS = 20;
    private static final Duration TIMEOUT = Duration.ofHours(24);

    private static final int TYPE_MASK = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int SYMLINK = 0120000;

    private static final int INCOMPATIBLE_FEATURES_AT = 0x460;
    private static final int NEEDS_RECOVERY = 4;
    private static final int JOURNAL_UUID_AT = 0x4d0;

    private final Path debugfs;
    private final Path image;
    private final Path work;
    private final Cancellation cancellation;
    private final Set<String> directories = new HashSet<>(Set.of(ROOT_INODE));
    private final Map<String, List<Path>> pending = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    Ext4Files(Path debugfs, Path image, Cancellation cancellation) {
        this.debugfs = debugfs;
        this.image = image;
        this.work = image.resolveSibling(".work");
        this.cancellation = cancellation;
    }

    /** Returns the first reasons why something was skipped. Devices, sockets and pipes have no content, and are omitted silently. */
    List<String> extract() throws IOException {
        Files.createDirectory(work);
        replayJournal();
        Map<String, Path> level = Map.of(ROOT_INODE, Files.createDirectory(image.resolveSibling("files")));
        while (!level.isEmpty()) {
            level = extractLevel(level);
        }
        copyPending();
        DurableFiles.deleteTree(work);
        return problems;
    }

    /** The snapshot of a mounted volume can have synced changes only in its journal. */
    private void replayJournal() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "r")) {
            file.seek(INCOMPATIBLE_FEATURES_AT);
            if ((file.readByte() & NEEDS_RECOVERY) == 0) {
                return;
            }
            file.seek(JOURNAL_UUID_AT);
            long high = file.readLong();
            long low = file.readLong();
            if (high != 0 || low != 0) {
                // e2fsck would look for it among the devices of this machine.
                report("the file system has an external journal");
                return;
            }
        }
        if (run(debugfs.resolveSibling("e2fsck"), "output", "-p", "-E", "journal_only") > 1) {
            report("the journal could not be replayed");
        }
    }

    /** Extracts the entries of these directories, and returns their subdirectories by inode. */
    private Map<String, Path> extractLevel(Map<String, Path> parents) throws IOException {
        runDebugfs(parents.keySet().stream().map(inode -> "ls -l " + inode).toList(), "listing");
        Map<String, Path> children = new LinkedHashMap<>();
        try (BufferedReader lines = Files.newBufferedReader(work.resolve("listing"), StandardCharsets.ISO_8859_1)) {
            Path parent = null;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher entry = ENTRY.matcher(line);
                if (line.startsWith(LISTING)) {
                    parent = parents.get(line.substring(LISTING.length()));
                } else if (parent != null && entry.matches()) {
                    extractEntry(parent, entry, children);
                } else if (!NO_ENTRY.matcher(line).matches()) {
                    report("unreadable entry: " + line);
                }
            }
        }
        return children;
    }

    private void extractEntry(Path parent, Matcher entry, Map<String, Path> children) throws IOException {
        String inode = "<" + entry.group(1) + ">";
        int mode = Integer.parseInt(entry.group(2), 8);
        int type = mode & TYPE_MASK;
        String name = entry.group(5);
        if (name.equals(".") || name.equals("..")) {
            return;
        }
        Path target = child(parent, name).orElse(null);
        if (target == null || (type == DIRECTORY && !directories.add(inode))) {
            report("invalid entry in " + parent + ": " + name);
        } else if (type == DIRECTORY) {
            try {
                children.put(inode, Files.createDirectory(target));
                Files.setAttribute(target, "unix:mode", (mode & 0777) | 0700);
                if (Files.getAttribute(work, "unix:uid").equals(0)) {
                    Files.setAttribute(target, "unix:uid", Integer.valueOf(entry.group(3)));
                    Files.setAttribute(target, "unix:gid", Integer.valueOf(entry.group(4)));
                }
            } catch (IOException e) {
                report(IoErrors.describe(e));
            }
        } else if (type == REGULAR || type == SYMLINK) {
            pending.computeIfAbsent(inode, _ -> new ArrayList<>()).add(target);
            if (pending.size() == BATCH) {
                copyPending();
            }
        }
    }

    /** Uses a URI, which retains the bytes of a name in every locale. */
    private static Optional<Path> child(Path parent, String escaped) {
        String encoded = NAME_BYTE
                .matcher(escaped)
                .replaceAll(match -> "%"
                        + (match.group(1) != null
                                ? match.group(1)
                                : HexFormat.of()
                                        .toHexDigits((byte) match.group().charAt(0))))
                .toLowerCase(Locale.ROOT);
        return encoded.contains("%2f") || encoded.contains("%00")
                ? Optional.empty()
                : Optional.of(
                        parent.resolve(Path.of(URI.create("file:///" + encoded)).getName(0)));
    }

    private void copyPending() throws IOException {
        Path staged = Files.createDirectory(work.resolve("staged"));
        runDebugfs(
                pending.keySet().stream()
                        .map(inode -> "rdump " + inode + " staged")
                        .toList(),
                "output");
        for (Map.Entry<String, List<Path>> file : pending.entrySet()) {
            List<Path> names = file.getValue();
            try {
                Path first = Files.move(staged.resolve(file.getKey()), names.getFirst());
                for (Path other : names.subList(1, names.size())) {
                    Files.copy(first, other, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
                }
            } catch (IOException e) {
                report(IoErrors.describe(e));
            }
        }
        pending.clear();
        DurableFiles.deleteTree(staged);
    }

    /** debugfs exits with 0 after most errors, so its messages count too. */
    private void runDebugfs(List<String> commands, String output) throws IOException {
        Files.write(work.resolve("commands"), commands);
        int status = run(debugfs, output, "-f", "commands");
        // On a full disk debugfs cannot even write its error message, but this write fails as well.
        Files.write(work.resolve("probe"), new byte[1 << 20]);
        Files.delete(work.resolve("probe"));
        try (Stream<String> errors = Files.lines(work.resolve("errors"), StandardCharsets.ISO_8859_1)) {
            errors.filter(line -> !line.isBlank()
                            && !line.startsWith("debugfs 1.")
                            && !line.contains("while changing ownership"))
                    .forEach(this::report);
        }
        if (status != 0) {
            report("debugfs exited with status " + status);
        }
    }

    private int run(Path program, String output, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(options));
        command.add("../" + image.getFileName());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectOutput(work.resolve(output).toFile())
                .redirectError(work.resolve("errors").toFile());
        builder.environment().clear();
        Process process = builder.start();
        try (Cancellation.Registration _ = cancellation.onCancel(process::destroyForcibly)) {
            if (!process.waitFor(TIMEOUT) || cancellation.isCancelled()) {
                throw new IOException(program + " did not finish");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private void report(String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(problem);
        }
    }
}
