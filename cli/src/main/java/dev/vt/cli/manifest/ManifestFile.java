package dev.vt.cli.manifest;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.manifest.Finding;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestOverlay;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A validated manifest file: the text that is sent to the server, and its parsed form.
 *
 * @param stack present if the file refers to a Compose file, whose conversion the text then includes
 */
public record ManifestFile(
        Path path, String text, Manifest manifest, List<Finding> warnings, Optional<ComposeStack> stack) {
    public ManifestFile {
        warnings = List.copyOf(warnings);
    }

    /**
     * @param given the {@code --manifest} flag, or null for {@code vt.toml}
     * @throws CliException {@code manifest_not_found}, or {@code manifest_invalid} with every error
     */
    public static ManifestFile read(Session session, @Nullable String given) throws IOException {
        return read(session, given, ComposeStack.Remote.NONE);
    }

    public static ManifestFile read(Session session, @Nullable String given, ComposeStack.Remote remote)
            throws IOException {
        Path path = locate(session, given);
        return of(session, path, InputFiles.bytes(path, InputFiles.MAX_BYTES), remote);
    }

    static ManifestFile of(Session session, Path path, byte[] bytes, ComposeStack.Remote remote) throws IOException {
        Optional<ManifestOverlay> overlay = ManifestOverlay.read(bytes);
        if (overlay.isPresent()) {
            return ofCompose(session, path, overlay.get(), remote);
        }
        return switch (Manifests.read(bytes)) {
            case ManifestResult.Valid(Manifest manifest, List<Finding> warnings) -> {
                warnings.forEach(warning -> session.err().println("warning: " + line(path, warning)));
                yield new ManifestFile(
                        path, new String(bytes, StandardCharsets.UTF_8), manifest, warnings, Optional.empty());
            }
            case ManifestResult.Invalid(List<Finding> errors, List<Finding> warnings) -> throw invalid(path, errors);
        };
    }

    private static ManifestFile ofCompose(
            Session session, Path path, ManifestOverlay overlay, ComposeStack.Remote remote) throws IOException {
        requireNoErrors(path, overlay.errors());
        ComposeStack stack = new ComposeStack(path, overlay, remote);
        ManifestOverlay.Merged merged = stack.merged();
        stack.notes().forEach(note -> session.err().println("note: " + Text.safe(session.hint(note))));
        merged.ignored()
                .forEach(name -> session.err()
                        .println(Text.safe("warning: [processes." + name + "] in " + path.getFileName()
                                + " is ignored, because no service has that name")));
        requireNoErrors(path, merged.findings());
        merged.findings().forEach(warning -> session.err().println("warning: " + line(path, warning)));
        return switch (Manifests.read(merged.text().getBytes(StandardCharsets.UTF_8))) {
            case ManifestResult.Valid valid ->
                new ManifestFile(path, merged.text(), valid.manifest(), merged.findings(), Optional.of(stack));
            case ManifestResult.Invalid tooLarge -> throw invalid(path, tooLarge.errors());
        };
    }

    private static void requireNoErrors(Path path, List<Finding> findings) {
        List<Finding> errors =
                findings.stream().filter(finding -> !finding.code().isWarning()).toList();
        if (!errors.isEmpty()) {
            throw invalid(path, errors);
        }
    }

    public static Path locate(Session session, @Nullable String given) {
        Path path = session.shell().workingDirectory().resolve(given == null ? "vt.toml" : given);
        if (!Files.isRegularFile(path)) {
            throw new CliException(CliError.usage(
                    "manifest_not_found",
                    "manifest " + path.getFileName() + " not found",
                    given == null ? "vt launch" : "correct --manifest"));
        }
        return path;
    }

    public String imageRef() {
        return manifest.imageRef().orElse("");
    }

    /** {@code vt.toml:12:3 E_UNKNOWN_KEY procceses: unknown key (did you mean 'processes'?)}. */
    public static String line(Path path, Finding finding) {
        return path.getFileName() + ":" + finding.line() + ":" + finding.column() + " " + finding.code() + " "
                + (finding.path().isEmpty() ? "" : finding.path() + ": ") + finding.message()
                + (finding.nearest() == null ? "" : " (did you mean '" + finding.nearest() + "'?)");
    }

    public static CliException invalid(Path path, List<Finding> errors) {
        List<Object> list = new ArrayList<>();
        for (Finding finding : errors) {
            Map<String, Object> error = new LinkedHashMap<>();
            error.put("file", String.valueOf(path.getFileName()));
            error.put("code", finding.code().name());
            error.put("path", finding.path());
            error.put("line", (long) finding.line());
            error.put("column", (long) finding.column());
            error.put("message", finding.message());
            if (finding.nearest() != null) {
                error.put("nearest", finding.nearest());
            }
            list.add(error);
        }
        int count = errors.size();
        CliError error = CliError.usage(
                "manifest_invalid",
                path.getFileName() + " has " + count + (count == 1 ? " error" : " errors"),
                "correct the lines above, then: vt manifest validate");
        return new CliException(error.withDetails(new Doc(Map.of("errors", list))));
    }
}
