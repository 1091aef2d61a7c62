package dev.vt.distribution.command;

import dev.vt.control.server.recovery.BackupOptions;
import dev.vt.control.server.recovery.Backups;
import dev.vt.control.server.recovery.StoreSource;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command lines of {@code vt server backup} and {@code vt server restore}. */
final class BackupCommands {
    private BackupCommands() {}

    /** The flags that both commands share. */
    abstract static class Common implements RoleCommand {
        @Spec
        @Nullable
        CommandSpec spec;

        @Option(names = "--data-dir", paramLabel = "DIR", description = "Data directory of the server.")
        @Nullable
        Path dataDir;

        @Option(
                names = "--master-key-file",
                paramLabel = "FILE",
                description = "The cluster's master.key. Default: the one in the data directory.")
        @Nullable
        Path masterKeyFile;

        @Option(
                names = "--passphrase-file",
                paramLabel = "FILE",
                description = "File with a passphrase that encrypts the backup instead of the master key.")
        @Nullable
        Path passphraseFile;

        @Option(
                names = "--postgres-url",
                paramLabel = "URL",
                description = "Use this PostgreSQL database instead of the embedded one.")
        @Nullable
        URI postgresUrl;

        abstract BackupOptions options();

        static void require(String flag, @Nullable Object value, Collection<String> problems) {
            if (value == null) {
                problems.add(flag + " is required");
            }
        }

        @Override
        public int run() {
            return Backups.run(options(), System.out, System.err);
        }
    }

    @Command(
            name = "backup",
            customSynopsis = {
                "vt server backup --data-dir=DIR --out=FILE [FLAGS]",
                "       vt server backup --verify=FILE [FLAGS]"
            },
            description = {
                "Back up the event log and the images to a file, or verify a backup.",
                "The backup is encrypted and includes all keys in wrapped form. The server may keep running."
            })
    static final class Backup extends Common {
        @Option(names = "--out", paramLabel = "FILE", description = "Backup file to create.")
        @Nullable
        Path out;

        @Option(
                names = "--verify",
                paramLabel = "FILE",
                description = "Replay this backup in a temporary database. Requires --data-dir, --master-key-file or"
                        + " --passphrase-file.")
        @Nullable
        Path verify;

        /** Accepted for compatibility, without effect. */
        @Option(names = "--from", hidden = true)
        @Nullable
        Path from;

        @Override
        public void validate(Collection<String> problems) {
            RoleCommandLine.rejectRepeatedValues(Objects.requireNonNull(spec), problems);
            if (verify == null) {
                require("--out", out, problems);
                require("--data-dir", dataDir, problems);
            }
        }

        @Override
        BackupOptions options() {
            return new BackupOptions(
                    verify == null ? BackupOptions.Action.BACKUP : BackupOptions.Action.VERIFY,
                    dataDir,
                    verify == null ? Objects.requireNonNull(out) : verify,
                    passphraseFile,
                    masterKeyFile,
                    postgresUrl,
                    BackupOptions.ALL_EVENTS,
                    "");
        }
    }

    @Command(
            name = "restore",
            customSynopsis = {
                "vt server restore --data-dir=DIR --from=FILE [FLAGS]",
                "       vt server restore --data-dir=DIR --from-store=LOCATION [FLAGS]",
                "       vt server restore --data-dir=DIR --recovery-file=FILE [FLAGS]",
                "       vt server restore --data-dir=DIR --from-survivor [--confirm=CLUSTER]"
            },
            description = "Restore a backup into an empty data directory, or recover from lost quorum.")
    static final class Restore extends Common {
        private static final Set<String> SURVIVOR_FLAGS = Set.of("--data-dir", "--from-survivor", "--confirm");

        @Option(names = "--from", paramLabel = "FILE", description = "Backup file to restore.")
        @Nullable
        Path from;

        @Option(
                names = "--from-store",
                paramLabel = "LOCATION",
                description =
                        "Restore the continuous backup in this store: dir:/PATH or s3:https://HOST/BUCKET[/PREFIX].")
        @Nullable
        String fromStore;

        @Option(
                names = "--recovery-file",
                paramLabel = "FILE",
                description =
                        "Restore from the store that this file of 'vt backups setup' names. No master key is needed.")
        @Nullable
        Path recoveryFile;

        @Option(
                names = "--rehearse",
                arity = "0",
                description = "Restore a copy that never writes to a backup store and runs no jobs.")
        boolean rehearse;

        @Option(
                names = "--store-credentials-file",
                paramLabel = "FILE",
                description =
                        "File with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and optionally AWS_REGION, as NAME=VALUE lines. Default: the environment.")
        @Nullable
        Path storeCredentialsFile;

        @Option(
                names = "--store-ca-file",
                paramLabel = "FILE",
                description = "CA certificate of an S3 store, if a private CA signed its certificate.")
        @Nullable
        Path storeCaFile;

        @Option(
                names = "--cluster",
                paramLabel = "CLUSTER",
                description = "ID of the cluster to restore, if the store has several.")
        @Nullable
        String cluster;

        @Option(names = "--to-event", paramLabel = "ID", description = "Restore only the events up to this event id.")
        @Nullable
        String toEvent;

        @Option(
                names = "--seen-event",
                paramLabel = "ID",
                description =
                        "Continue the event ids above this one. Needed only if vt cluster status asks for it after a restore.")
        @Nullable
        String seenEvent;

        @Option(
                names = "--from-survivor",
                arity = "0",
                description = "Make this stopped server the only member of the cluster, after a majority of the servers"
                        + " is permanently lost.")
        boolean fromSurvivor;

        @Option(
                names = "--confirm",
                paramLabel = "CLUSTER",
                description =
                        "The cluster's id, to confirm --from-survivor. Without it, the command only prints what it"
                                + " would do.")
        @Nullable
        String confirm;

        /** Accepted for compatibility, without effect. */
        @Option(names = "--out", hidden = true)
        @Nullable
        Path out;

        /** Accepted for compatibility, without effect. */
        @Option(names = "--verify", hidden = true)
        @Nullable
        Path verify;

        @Override
        public void validate(Collection<String> problems) {
            CommandSpec command = Objects.requireNonNull(spec);
            RoleCommandLine.rejectRepeatedValues(command, problems);
            require("--data-dir", dataDir, problems);
            if (fromSurvivor) {
                command.options().stream()
                        .filter(option -> !option.originalStringValues().isEmpty())
                        .map(OptionSpec::longestName)
                        .filter(flag -> !SURVIVOR_FLAGS.contains(flag))
                        .forEach(flag -> problems.add(flag + " cannot be combined with --from-survivor"));
                return;
            }
            if (recoveryFile != null) {
                if (Stream.of(
                                from,
                                fromStore,
                                storeCredentialsFile,
                                storeCaFile,
                                cluster,
                                masterKeyFile,
                                passphraseFile)
                        .anyMatch(Objects::nonNull)) {
                    problems.add("--recovery-file names the store, the cluster and the key; omit the flags for those");
                }
            } else if (fromStore == null) {
                require("--from", from, problems);
                if (storeCredentialsFile != null || storeCaFile != null || cluster != null) {
                    problems.add("--store-credentials-file, --store-ca-file and --cluster require --from-store");
                }
            } else if (from != null || passphraseFile != null) {
                problems.add("--from and --passphrase-file cannot be combined with --from-store");
            }
            if (confirm != null) {
                problems.add("--confirm requires --from-survivor");
            }
            if (toEvent != null && !toEvent.matches("[1-9][0-9]{0,17}")) {
                problems.add("--to-event: expected an event id");
            }
            // Overlay addresses are numbered from the event id, and have 48 bits for that.
            if (seenEvent != null && !seenEvent.matches("[1-9][0-9]{0,12}")) {
                problems.add("--seen-event: expected an event id");
            }
        }

        @Override
        BackupOptions options() {
            return new BackupOptions(
                    fromSurvivor ? BackupOptions.Action.SURVIVE : BackupOptions.Action.RESTORE,
                    dataDir,
                    Objects.requireNonNull(from == null ? dataDir : from),
                    passphraseFile,
                    masterKeyFile,
                    postgresUrl,
                    toEvent == null ? BackupOptions.ALL_EVENTS : Long.parseLong(toEvent),
                    Objects.requireNonNullElse(confirm, ""),
                    fromStore == null
                            ? null
                            : new StoreSource(fromStore, storeCredentialsFile, storeCaFile, cluster, System::getenv),
                    seenEvent == null ? 0 : Long.parseLong(seenEvent),
                    recoveryFile,
                    rehearse);
        }
    }
}
