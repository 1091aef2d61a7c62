package dev.vt.cli.postgres;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt postgres dump}. */
@Command(name = "dump", description = "Save a database to a file with pg_dump; it needs no local PostgreSQL client")
@SuppressWarnings("NullAway.Init")
final class DumpCommand extends DatabaseCommand {
    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "File to create, or - for stdout; plain SQL if it ends in .sql, otherwise for pg_restore")
    private String file;

    @Parameters(index = "2..*", paramLabel = "-- ARG", description = "Arguments for pg_dump")
    private List<String> arguments = List.of();

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        Path path = session.shell().workingDirectory().resolve(file).toAbsolutePath();
        boolean piped = file.equals("-");
        if (piped && (globals.isJson() || session.shell().terminals().out())) {
            throw usage("a dump to stdout needs a pipe or a redirection, and no --json");
        }
        if (!piped
                && (file.startsWith("-")
                        || Files.exists(path)
                        || !Files.isDirectory(requireNonNull(path.getParent())))) {
            throw usage(file + " must be a new file in an existing directory");
        }
        if (arguments.stream().anyMatch(argument -> argument.matches("-f.*|--file(=.*)?"))) {
            throw usage("pg_dump runs in the instance, so it cannot take --file");
        }
        Database database = database(session);
        DatabaseTransfer transfer = new DatabaseTransfer(session, database.id(), "vt postgres dump");
        if (piped) {
            transfer.dump(session.out(), arguments);
            if (session.out().checkError()) {
                throw new IOException("cannot write the dump to stdout");
            }
            return 0;
        }
        List<String> all = new ArrayList<>(arguments);
        if (file.endsWith(".sql")) {
            all.addFirst("--format=plain");
        }
        transfer.dump(path, all);
        long bytes = Files.size(path);
        if (globals.isJson()) {
            session.print(
                    "vt.database_dump/v1",
                    "dump",
                    Map.of("database_id", database.id(), "file", path.toString(), "size_bytes", bytes));
        } else {
            session.out()
                    .println(Text.safe("OK  saved database " + database.name() + " to " + file + " ("
                            + Text.roundedSize(bytes) + ")"));
        }
        return 0;
    }
}
