package dev.vt.cli.compose;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.ManifestOverlay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Explains what the next deploy of the Compose stack in the working directory does with secrets that were set directly. */
public final class SecretNotes {
    private record Env(String name) {}

    private SecretNotes() {}

    public static void print(Session session, Collection<String> names) {
        Path manifest = session.shell().workingDirectory().resolve("vt.toml");
        try {
            Optional<ManifestOverlay> overlay = Files.isRegularFile(manifest)
                    ? ManifestOverlay.read(InputFiles.bytes(manifest, InputFiles.MAX_BYTES))
                            .filter(found -> found.errors().isEmpty())
                    : Optional.empty();
            if (overlay.isEmpty()) {
                return;
            }
            ComposeStack stack = new ComposeStack(
                    manifest,
                    overlay.get(),
                    new ComposeStack.Remote(ImageLookup.OFFLINE, () -> List.copyOf(names), null));
            if (stack.storesSecretsIn(session.target().env().as(Env.class).name())) {
                names.stream()
                        .filter(stack.requiredSecrets()::contains)
                        .forEach(name -> session.err()
                                .println("warning: the Compose files here also set " + name
                                        + "; change it there, or their next deploy restores it"));
            }
            stack.newAdditionalSecrets()
                    .forEach(name -> session.note("the next deploy of the Compose file here gives " + name
                            + " to the processes with the app's image"));
        } catch (IOException | CliException e) {
            session.note("the Compose files here were not checked for these secrets: " + e.getMessage());
        }
    }
}
