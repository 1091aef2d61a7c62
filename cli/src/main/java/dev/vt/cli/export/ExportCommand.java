package dev.vt.cli.export;

import dev.vt.cli.apply.ProjectReader.Named;
import dev.vt.cli.core.Hints;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.output.Text;
import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt export}. The directory gets its name only when it is complete. */
@Command(name = "export", description = "Write a project's file, Compose files, images and data to a directory")
@SuppressWarnings("NullAway.Init")
final class ExportCommand extends VtCommand {
    @Parameters(paramLabel = "DIRECTORY", description = "Directory to create")
    private String directory;

    @Option(
            names = "--with-secrets",
            description = "Include the values of secrets; needs an owner who signed in within the last 10 minutes")
    private boolean withSecrets;

    @Option(names = "--no-images", description = "Do not copy the images")
    private boolean noImages;

    @Option(names = "--no-volumes", description = "Do not copy the data of volumes and databases")
    private boolean noVolumes;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason to record in the audit log; required for volumes of protected environments")
    private @Nullable String reason;

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        if (globals.app != null || globals.env != null) {
            throw usage("an export contains a whole project; replace --app and --env with --project");
        }
        Path target = session.shell()
                .workingDirectory()
                .resolve(directory)
                .toAbsolutePath()
                .normalize();
        Path parent = target.getParent();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS) || parent == null || !Files.isDirectory(parent)) {
            throw usage(directory + " must be a new directory in an existing one");
        }
        Named project = session.target().project().as(Named.class);
        // Only its owner can enter a temporary directory, which protects the secrets and the data.
        Path partial = Files.createTempDirectory(parent, ".export-");
        try {
            ProjectExport export = new ProjectExport(
                    session, partial, new ProjectExport.Parts(withSecrets, !noImages, !noVolumes, reason));
            export.write(project);
            Files.move(partial, target);
            report(session, project, target, export);
            return 0;
        } finally {
            DurableFiles.deleteTree(partial);
        }
    }

    private void report(Session session, Named project, Path target, ProjectExport export) {
        if (globals.isJson()) {
            session.print(
                    "vt.project_export/v1",
                    "export",
                    Map.of(
                            "project", project.name(),
                            "directory", target.toString(),
                            "compose_files", export.composeFiles(),
                            "warnings", export.warnings()));
            return;
        }
        session.out().println(Text.safe("OK  exported project " + project.name() + " to " + directory));
        export.composeFiles()
                .forEach(file -> session.out().println(Text.safe("  compose  " + Path.of(directory, file))));
        export.warnings().forEach(warning -> session.out().println("  warning  " + Text.safe(warning)));
        session.out().println("  Each Compose file starts with the commands that run it.");
        session.out()
                .println(Text.safe(
                        "  To create the project in another cluster: vt apply " + Hints.quote(directory) + " --wait"));
    }
}
