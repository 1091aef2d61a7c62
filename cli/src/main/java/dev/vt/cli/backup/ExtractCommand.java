package dev.vt.cli.backup;

import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import dev.vt.backup.extract.Extraction;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.download.TransferProgress;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.kernel.IoErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "extract",
        description = "List the backups in a store, or extract one into ordinary files; needs no server")
final class ExtractCommand extends VtCommand {
    /** Debian and Homebrew install e2fsprogs outside a user's PATH. */
    private static final String MORE_PROGRAMS =
            ":/usr/sbin:/sbin:/opt/homebrew/opt/e2fsprogs/sbin:/usr/local/opt/e2fsprogs/sbin";

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Name or ID of a volume, VM, site environment or database (default: list all)")
    private @Nullable String name;

    @Option(
            names = "--recovery-file",
            paramLabel = "FILE",
            required = true,
            description = "The recovery file of the cluster")
    @SuppressWarnings("NullAway.Init")
    private String recoveryFile;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the files (default: only list the backups)")
    private @Nullable String out;

    @Option(names = "--backup", paramLabel = "ID", description = "Backup to extract (default: the newest full one)")
    private @Nullable String backupId;

    @Override
    protected int run(Session session) {
        if ((out != null && name == null) || (backupId != null && out == null)) {
            throw usage("to extract a backup, give both NAME and --out DIR");
        }
        Cancellation cancellation = new Cancellation();
        Closeable cancel = cancellation::cancel;
        session.shell().interrupts().watch(cancel);
        try {
            RecoveryFile file =
                    RecoveryFile.read(session.shell().workingDirectory().resolve(recoveryFile));
            Catalog catalog = Catalog.fetch(file, session.shell().clock());
            List<Catalog.Subject> subjects = matching(catalog);
            if (out == null) {
                list(session, catalog, subjects);
            } else {
                extract(
                        session,
                        file,
                        catalog,
                        only(catalog, subjects),
                        session.shell().workingDirectory().resolve(out),
                        cancellation);
            }
            return 0;
        } catch (IOException | UncheckedIOException | BackupException | BackupFormatException e) {
            throw new CliException(cancellation.isCancelled() ? CliError.interrupted() : failure(e));
        } finally {
            session.shell().interrupts().forget(cancel);
        }
    }

    private static CliError failure(Exception e) {
        String message = e instanceof BackupException && e.getCause() instanceof IOException cause
                ? e.getMessage() + ": " + IoErrors.describe(cause)
                : IoErrors.describe(e);
        boolean full = message.toLowerCase(Locale.ROOT).contains("no space left");
        return CliError.of(
                "failure",
                1,
                "failure",
                message,
                full ? "free some space, or choose another disk with --out DIR" : null);
    }

    private List<Catalog.Subject> matching(Catalog catalog) {
        if (name == null) {
            return catalog.subjects();
        }
        List<Catalog.Subject> found = catalog.subjects().stream()
                .filter(subject -> subject.name().equals(name) || subject.id().equals(name))
                .filter(subject -> subject.backups().stream().anyMatch(this::isWanted))
                .toList();
        if (found.isEmpty()) {
            throw new CliException(CliError.of(
                    "not_found",
                    4,
                    "not_found",
                    "the store has no backup " + (backupId == null ? "" : backupId + " ") + "of " + name,
                    "vt backups extract --recovery-file " + recoveryFile));
        }
        return found;
    }

    private boolean isWanted(Catalog.Backup backup) {
        return backupId == null || backup.id().equals(backupId);
    }

    private Catalog.Subject only(Catalog catalog, List<Catalog.Subject> subjects) {
        if (subjects.size() > 1) {
            String choices = subjects.stream()
                    .map(subject -> subject.kind().word() + " " + subject.id()
                            + (subject.orgId() == null ? "" : " in " + catalog.orgOf(subject)))
                    .collect(Collectors.joining(", "));
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    name + " is ambiguous: " + choices,
                    "repeat the command with one of these IDs"));
        }
        return subjects.getFirst();
    }

    private void list(Session session, Catalog catalog, List<Catalog.Subject> subjects) {
        Table table =
                new Table("KIND", "ORG", "NAME", "ID", name == null ? "NEWEST BACKUP" : "BACKUP", "TAKEN", "ONLY");
        List<Doc> items = new ArrayList<>();
        for (Catalog.Subject subject : subjects) {
            for (Catalog.Backup backup : name == null ? subject.backups().subList(0, 1) : subject.backups()) {
                items.add(new Doc(describe(catalog, subject, backup)));
                table.row(
                        subject.kind().word(),
                        catalog.orgOf(subject),
                        subject.name(),
                        subject.id(),
                        backup.id(),
                        time(backup),
                        Objects.requireNonNullElse(backup.only(), ""));
            }
        }
        session.printList("stored_backup", items, () -> {
            if (items.isEmpty()) {
                session.note("the store has no backups of volumes, VMs, sites or databases");
            } else {
                table.withoutEmpty("ONLY").print(session);
            }
        });
    }

    private static String time(Catalog.Backup backup) {
        return Instant.parse(backup.takenAt()).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static Map<String, Object> describe(Catalog catalog, Catalog.Subject subject, Catalog.Backup backup) {
        return new TreeMap<>(Map.of(
                "kind",
                subject.kind().word(),
                "org",
                catalog.orgOf(subject),
                "name",
                subject.name(),
                "id",
                subject.id(),
                "backup_id",
                backup.id(),
                "taken_at",
                backup.takenAt(),
                "scope",
                Objects.requireNonNullElse(backup.only(), "full")));
    }

    private void extract(
            Session session,
            RecoveryFile file,
            Catalog catalog,
            Catalog.Subject subject,
            Path target,
            Cancellation cancellation)
            throws IOException {
        List<Catalog.Backup> wanted =
                subject.backups().stream().filter(this::isWanted).toList();
        Catalog.Backup backup =
                wanted.stream().filter(each -> each.only() == null).findFirst().orElse(wanted.getFirst());
        Extraction extraction = extraction(session, cancellation);
        if (backup.snapshot() != null && extraction.program("restic").isEmpty()) {
            throw new CliException(CliError.of(
                    "failure",
                    1,
                    "failure",
                    "restic is not installed, or not on the PATH",
                    "install restic 0.14 or newer, for example with apt or brew"));
        }
        Path directory = emptyDirectory(target);
        session.note("extracting backup " + backup.id() + " of " + time(backup));
        List<String> notes = extraction.run(file, catalog, subject, backup, directory);
        List<String> paths = entries(directory);
        if (session.globals().isJson()) {
            Map<String, Object> result = describe(catalog, subject, backup);
            result.putAll(Map.of("paths", paths, "notes", notes));
            session.print("vt.extracted_backup/v1", "backup", result);
        } else {
            paths.forEach(session.out()::println);
            notes.forEach(note -> session.err().println("note: " + Text.safe(note)));
        }
    }

    private static Extraction extraction(Session session, Cancellation cancellation) {
        String path = session.shell().env().getOrDefault("PATH", "/usr/local/bin:/usr/bin") + MORE_PROGRAMS;
        TransferProgress progress = new TransferProgress(session, "read");
        return new Extraction(
                Stream.of(path.split(":", -1))
                        .map(Path::of)
                        .filter(Path::isAbsolute)
                        .toList(),
                session.shell().clock(),
                count -> {
                    if (cancellation.isCancelled()) {
                        throw new CliException(CliError.interrupted());
                    }
                    progress.add(count);
                },
                cancellation);
    }

    private Path emptyDirectory(Path target) throws IOException {
        if (!Files.exists(target)) {
            Files.createDirectories(
                    target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (!Files.isDirectory(target) || !entries(target).isEmpty()) {
            throw new CliException(CliError.usage(
                    "invalid_argument", out + " is not an empty directory", "choose a new directory with --out DIR"));
        }
        return target.toRealPath();
    }

    private static List<String> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(Path::toString).sorted().toList();
        }
    }
}
