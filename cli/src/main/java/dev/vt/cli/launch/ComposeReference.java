package dev.vt.cli.launch;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.manifest.ComposeSettings;
import dev.vt.manifest.ManifestEdit;
import dev.vt.manifest.ManifestOverlay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@code vt.toml} that refers to a Compose file, and its lock file. */
final class ComposeReference {
    private record Named(String name) {}

    private ComposeReference() {}

    static String relative(Path directory, Path file) {
        return directory
                .toAbsolutePath()
                .normalize()
                .relativize(file.toAbsolutePath().normalize())
                .toString()
                .replace('\\', '/');
    }

    /** The secrets of an environment that is already in use are not overwritten unless the user asks for that. */
    static List<String> secretsFor(LaunchTarget target, boolean stored) {
        return stored || !target.mayBeDeployed()
                ? List.of(target.env().as(Named.class).name())
                : List.of();
    }

    /** @param image replaces the image of the main service */
    static String text(LaunchTarget target, ComposeSettings settings, @Nullable String image, Conversion conversion) {
        ManifestEdit manifest = new ManifestEdit("""
                # Each deploy converts the Compose file. Other tables here override the result; see vt manifest show.
                schema_version = "v1"
                """);
        manifest.set(List.of("app", "name"), target.app().as(Named.class).name());
        manifest.set(List.of("app", "project"), target.project().as(Named.class).name());
        if (image != null) {
            manifest.set(List.of("image", "ref"), image);
        }
        settings.addTo(manifest);
        // A value here would hide a limit that the Compose file sets later.
        return manifest.text()
                + conversion.defaultMemoryProcesses().stream()
                        .map(name -> "\n[processes." + name
                                + ".resources] # memory is 512Mi unless it is set here or in the Compose file\n")
                        .collect(Collectors.joining());
    }

    /** Does nothing for a complete manifest. */
    static void writeLock(Path manifest, LaunchDefaults defaults) throws IOException {
        Optional<ManifestOverlay> overlay = ManifestOverlay.read(Files.readAllBytes(manifest));
        if (overlay.isPresent()) {
            List<Path> _ = new ComposeStack(
                            manifest, overlay.get(), new ComposeStack.Remote(defaults::known, List::of, null))
                    .save();
        }
    }
}
