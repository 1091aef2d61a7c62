package dev.vt.distribution.command;

import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.masterkey.MasterKeyCommand;
import dev.vt.kernel.Ids;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code vt admin keys}, which is also available as {@code vt server keys}. */
@Command(
        name = "keys",
        description = "Rotate, back up and restore the cluster's master key, which wraps all other keys.",
        footer = {
            "To rotate the master key without affecting workloads:",
            "  1. vt admin keys add               on one server; the old key stays in use",
            "  2. vt admin keys add --from FILE   on each other server, with the first one's master.key",
            "  3. vt admin keys use ID            on every server, followed by a restart",
            "  4. vt admin keys retire OLD-ID     on every server, when the rewrap has finished",
            "After step 3 the leader rewraps all keys; the metric vt_secret_rewrap_remaining shows how many are left."
                    + " Earlier backups need the old key, so retain it as long as you retain them."
        },
        subcommands = {
            KeyCommands.ListKeys.class,
            KeyCommands.Add.class,
            KeyCommands.Use.class,
            KeyCommands.Retire.class,
            KeyCommands.Source.class,
            KeyCommands.Split.class,
            KeyCommands.Combine.class
        })
final class KeyCommands {
    /** The flag that all key commands share. */
    abstract static class Common implements RoleCommand {
        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                required = true,
                description = "Data directory of the server.")
        Path dataDir = Path.of("");

        MasterKeyCommand keys() {
            SecureRandom random = new SecureRandom();
            return new MasterKeyCommand(
                    DataDir.masterKeyOf(dataDir.toAbsolutePath().normalize()),
                    System.out,
                    System.err,
                    Ids.uuidV7(Clock.systemUTC(), random),
                    random);
        }
    }

    @Command(name = "list", description = "List the ids of the master keys.")
    static final class ListKeys extends Common {
        @Override
        public int run() {
            return keys().list();
        }
    }

    @Command(name = "add", description = "Generate or import a master key, without activating it.")
    static final class Add extends Common {
        @Option(
                names = "--from",
                paramLabel = "FILE",
                description = "Import the keys of this file: another server's master.key, or a retired key.")
        @Nullable
        Path from;

        @Override
        public int run() {
            return from == null ? keys().add() : keys().addFrom(from);
        }
    }

    @Command(name = "use", description = "Make a key the primary one, from the server's next start.")
    static final class Use extends Common {
        @Parameters(paramLabel = "ID", description = "Id of the key.")
        String id = "";

        @Override
        public int run() {
            return keys().use(id);
        }
    }

    @Command(
            name = "retire",
            description = {
                "Move a key that is no longer used out of master.key.",
                "'vt admin keys add --from FILE' brings it back."
            })
    static final class Retire extends Common {
        @Parameters(paramLabel = "ID", description = "Id of the key.")
        String id = "";

        @Option(names = "--to", paramLabel = "FILE", required = true, description = "New file for the retired key.")
        Path to = Path.of("");

        @Override
        public int run() {
            return keys().retire(id, to);
        }
    }

    @Command(
            name = "source",
            customSynopsis = {
                "vt admin keys source --data-dir=DIR -- PROGRAM [ARG...]",
                "       vt admin keys source file --data-dir=DIR"
            },
            description = {
                "Load the keys from a program at each start, so that they are not stored in plain text.",
                "",
                "Encrypt a copy of master.key, then name a program that prints it, such as a KMS client or:",
                "",
                "  /usr/bin/systemd-creds decrypt --name=vt /etc/vt/master.cred -    (the TPM, as root)",
                "  /usr/bin/age -d /etc/vt/master.age                                (a passphrase)",
                "",
                "The program must print the same keys. master.key then holds the program's command line instead of the"
                        + " keys. 'source file' writes the keys back to master.key, which add, use and retire require."
            })
    static final class Source extends Common {
        @Spec
        @Nullable
        CommandSpec spec;

        @Parameters(paramLabel = "PROGRAM", description = "The word file, or after -- a program and its arguments.")
        List<String> words = new ArrayList<>();

        /** Returns the arguments after {@code --}. */
        private List<String> program() {
            return Objects.requireNonNull(spec).commandLine().getParseResult().originalArgs().stream()
                    .dropWhile(arg -> !arg.equals("--"))
                    .skip(1)
                    .toList();
        }

        @Override
        public void validate(Collection<String> problems) {
            if (!words.equals(program().isEmpty() ? List.of("file") : program())) {
                problems.add("expected either 'file' or '-- PROGRAM [ARG...]'");
            }
        }

        @Override
        public int run() {
            return program().isEmpty() ? keys().sourceFile() : keys().sourceProgram(program());
        }
    }

    @Command(
            name = "split",
            description = {
                "Split the keys into shares for safekeeping.",
                "Any K shares restore all keys, and fewer reveal nothing. Store them in different places, on removable"
                        + " media or on paper. Split again after add and use, because shares hold only the keys that"
                        + " existed when they were created."
            })
    static final class Split extends Common {
        @Option(
                names = "--to",
                paramLabel = "FILE",
                required = true,
                description = "New file for one share. Repeat it for each share.")
        List<Path> files = new ArrayList<>();

        @Option(
                names = "--threshold",
                paramLabel = "K",
                description = "Number of shares needed to restore. Default: 2.")
        int threshold = 2;

        @Override
        public int run() {
            return keys().split(files, threshold);
        }
    }

    @Command(
            name = "combine",
            description = {
                "Restore master.key from its shares.",
                "If master.key exists, it is only compared with the shares, which tests them."
            })
    static final class Combine extends Common {
        @Option(
                names = "--from",
                paramLabel = "FILE",
                required = true,
                description = "File with a share, or - to read shares from standard input. Repeatable.")
        List<String> sources = new ArrayList<>();

        @Override
        public int run() {
            return keys().combine(sources, System.in);
        }
    }
}
