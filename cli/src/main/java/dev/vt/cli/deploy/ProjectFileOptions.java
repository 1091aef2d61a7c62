package dev.vt.cli.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.ProjectFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments with which {@code vt apply} and {@code vt plan} act on a project file instead of one environment. */
@SuppressWarnings("NullAway.Init")
final class ProjectFileOptions {
    private static final Set<String> OF_ONE_DEPLOY = Set.of(
            "--manifest",
            "--image",
            "--release",
            "--process",
            "--plan-hash",
            "--allow-destructive",
            "--show-values",
            "--build-arg",
            "--build-target",
            "--builder",
            "--dockerfile",
            "--platform");

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Project file, or its directory (default: vt-project.toml, if there is no vt.toml)")
    private @Nullable String file;

    @Option(names = "--prune", description = "Also delete what the project file does not declare")
    boolean prune;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Returns the project file, or empty if the command acts on one environment. */
    Optional<String> file(Session session) {
        Optional<String> deployFlag = command.commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName)
                .filter(OF_ONE_DEPLOY::contains)
                .findFirst();
        if (file != null && deployFlag.isPresent()) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    deployFlag.get() + " has no effect with a project file",
                    "remove " + deployFlag.get()));
        }
        Path directory = session.shell().workingDirectory();
        boolean byDefault = deployFlag.isEmpty()
                && !Files.exists(directory.resolve("vt.toml"))
                && Files.exists(directory.resolve(ProjectFile.DEFAULT_NAME));
        if (file == null && !byDefault && prune) {
            throw new CliException(CliError.usage(
                    "invalid_argument", "--prune needs a project file", "add the path of " + ProjectFile.DEFAULT_NAME));
        }
        return Optional.ofNullable(file == null && byDefault ? ProjectFile.DEFAULT_NAME : file);
    }
}
