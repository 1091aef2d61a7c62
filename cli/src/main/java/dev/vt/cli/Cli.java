package dev.vt.cli;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.ErrorPrinter;
import dev.vt.cli.shell.Shell;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.NearestName;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of the CLI: runs one command line and returns its exit code. */
public final class Cli {
    private Cli() {}

    public static int run(Shell shell, String[] given) {
        if (given.length > 0 && given[0].equals(Completion.WORD)) {
            return Completion.run(shell, List.of(given).subList(1, given.length));
        }
        List<String> words = List.of(Arguments.expandShortcuts(Arguments.flagsLast(given)));
        if (Arguments.wantAllCommands(words)) {
            shell.out().print(CommandTree.allCommandsHelp());
            shell.out().flush();
            return 0;
        }
        String[] args = CommandTree.withCurrentNames(words).toArray(String[]::new);
        boolean json = Arguments.wantJson(args);
        CommandLine root = CommandTree.forCommand(shell, firstWord(args), wordsAfterCommand(args));
        root.setOut(new PrintWriter(shell.out(), true, StandardCharsets.UTF_8));
        root.setErr(new PrintWriter(shell.err(), true, StandardCharsets.UTF_8));
        root.setParameterExceptionHandler((e, arguments) -> fail(shell, misuse(e), json));
        root.setExecutionExceptionHandler((e, line, result) -> fail(shell, explain(e), json));
        if (args.length == 0) {
            root.usage(shell.out());
            return 0;
        }
        int exit = root.execute(args);
        shell.out().flush();
        shell.err().flush();
        return exit;
    }

    private static String firstWord(String[] args) {
        for (String arg : args) {
            if (!arg.startsWith("-")) {
                return arg;
            }
        }
        return "";
    }

    private static List<String> wordsAfterCommand(String[] args) {
        return args.length == 0 || args[0].startsWith("-")
                ? List.of()
                : List.of(args).subList(1, args.length);
    }

    private static int fail(Shell shell, CliError error, boolean json) {
        shell.out().flush();
        ErrorPrinter.print(shell.err(), error, json);
        return error.exitCode();
    }

    /**
     * Converts a parse error to a usage error that suggests the closest known name and points to the command's help.
     */
    private static CliError misuse(ParameterException e) {
        CommandLine line = e.getCommandLine();
        String message = String.valueOf(e.getMessage());
        @Nullable String fix = line.getCommandSpec().qualifiedName() + " --help";
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().getFirst();
            Set<String> known = CommandTree.visibleNames(line);
            known.addAll(line.getCommandSpec().optionsMap().keySet());
            message = "'" + word + "' is not a command or flag of "
                    + line.getCommandSpec().qualifiedName()
                    + NearestName.of(word, known)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse("");
        } else if (line.getCommandSpec().userObject() instanceof CommandTree.Parent) {
            message = line.getCommandSpec().qualifiedName() + " requires a subcommand: "
                    + String.join(", ", CommandTree.visibleNames(line));
        }
        return CliError.usage("invalid_argument", message.lines().findFirst().orElse(message), fix);
    }

    private static CliError explain(Exception e) {
        return switch (e) {
            case CliException known -> known.error();
            case ParameterException misuse -> misuse(misuse);
            case NoSuchFileException absent ->
                CliError.usage("invalid_argument", "file not found: " + absent.getFile(), "check the path");
            case IOException io -> CliError.of("failure", 1, "failure", IoErrors.describe(io), null);
            case UncheckedIOException io -> explain(Objects.requireNonNull(io.getCause()));
            case InvalidPathException path ->
                CliError.usage("invalid_argument", "invalid path: " + path.getReason(), "check the path");
            case InterruptedException interrupted -> CliError.interrupted();
            default ->
                CliError.of(
                        "internal",
                        7,
                        "internal",
                        "internal error in vt: " + e.getClass().getName() + ": " + e.getMessage(),
                        "report this bug, with the command and its --debug output");
        };
    }
}
