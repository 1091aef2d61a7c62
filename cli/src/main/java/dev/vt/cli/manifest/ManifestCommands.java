package dev.vt.cli.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import dev.vt.manifest.ManifestEdit;
import dev.vt.manifest.ManifestOverlay;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt manifest}: validates, formats and prints vt.toml without a server. */
final class ManifestCommands {
    private ManifestCommands() {}

    @Command(name = "validate", description = "Validate the manifest and report every error")
    static final class Validate extends VtCommand {
        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Override
        protected int run(Session session) throws IOException {
            ManifestFile file = ManifestFile.read(session, manifest);
            if (session.globals().isJson()) {
                session.print(
                        "vt.manifest/v1",
                        "item",
                        Map.of(
                                "hash",
                                file.manifest().hash(),
                                "processes",
                                file.manifest().processNames(),
                                "warnings",
                                file.warnings().size()));
            } else {
                session.out()
                        .println("OK    " + file.path().getFileName() + " is valid, "
                                + file.manifest().hash());
            }
            return 0;
        }
    }

    @Command(
            name = "show",
            description =
                    "Print the manifest as JSON with defaults filled in; --env applies that environment's overrides")
    static final class Show extends VtCommand {
        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Override
        protected int run(Session session) throws IOException {
            ManifestFile file = ManifestFile.read(session, manifest);
            String environment = session.target().flag("env");
            Object shown = environment == null
                    ? file.manifest().normalized()
                    : file.manifest().effective(environment).processes();
            session.out().println(CanonicalJson.text(Json.toTree(shown)));
            return 0;
        }
    }

    @Command(name = "fmt", description = "Rewrite the manifest in canonical order, keeping comments")
    static final class Format extends VtCommand {
        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Option(names = "--check", description = "Do not write the file; exit with code 10 if it is not formatted")
        private boolean check;

        @Override
        protected int run(Session session) throws IOException {
            Path path = ManifestFile.locate(session, manifest);
            byte[] before = InputFiles.bytes(path, InputFiles.MAX_BYTES);
            return switch (format(session, path, before)) {
                case Manifests.FormatResult.Invalid(var errors) -> throw ManifestFile.invalid(path, errors);
                case Manifests.FormatResult.Formatted(String text) -> {
                    boolean same = text.equals(new String(before, java.nio.charset.StandardCharsets.UTF_8));
                    if (!same && !check) {
                        Files.writeString(path, text);
                    }
                    String file = String.valueOf(path.getFileName());
                    session.out()
                            .println(
                                    same
                                            ? "SAME  " + file
                                            : check
                                                    ? "DIFF  " + file + " is not formatted"
                                                    : "OK    formatted " + file);
                    yield !same && check ? 10 : 0;
                }
            };
        }
    }

    /** A file that refers to a Compose file is valid only together with it, and keeps its order. */
    private static Manifests.FormatResult format(Session session, Path path, byte[] bytes) throws IOException {
        if (ManifestOverlay.read(bytes).isEmpty()) {
            return Manifests.format(bytes);
        }
        ManifestFile _ = ManifestFile.of(session, path, bytes, ComposeStack.Remote.NONE);
        return new Manifests.FormatResult.Formatted(new ManifestEdit(new String(bytes, UTF_8)).text());
    }

    @Command(name = "convert", description = "Print a complete manifest that no longer refers to the Compose file")
    static final class Convert extends VtCommand {
        @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
        private @Nullable String manifest;

        @Override
        protected int run(Session session) throws IOException {
            ManifestFile file = ManifestFile.read(session, manifest);
            file.stack().ifPresent(ComposeStack::requireRecorded);
            if (globals.isJson()) {
                session.print("vt.manifest_text/v1", "text", file.text());
            } else {
                session.out().print(file.text());
            }
            return 0;
        }
    }

    @Command(name = "schema", description = "Print the JSON Schema of the manifest, for editors")
    static final class Schema extends VtCommand {
        @Override
        protected int run(Session session) {
            session.out().print(Manifests.jsonSchema());
            return 0;
        }
    }
}
