package dev.vt.cli.apply;

import dev.vt.cli.image.LayoutImages;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.ProjectFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An environment of the project file, with the content of the files that it names.
 *
 * @param manifest null if nothing is deployed
 * @param secretValues from {@code secrets_file}, and from the files of a Compose stack
 * @param images the local images, by the reference that they replace
 * @param volumeData by the name in the manifest; a file need not exist once its volume is filled
 */
record DeclaredEnv(
        String app,
        String name,
        ProjectFile.Env settings,
        @Nullable ManifestFile manifest,
        Map<String, byte[]> secretValues,
        Map<String, LayoutImages.Image> images,
        Map<String, Path> volumeData) {
    /** Returns the names of the databases to attach, by secret. */
    Map<String, String> databases() {
        return Objects.requireNonNullElse(settings.databases(), Map.of());
    }

    /** Returns {@code APP/ENV}, as the file refers to it. */
    String reference() {
        return app + "/" + name;
    }

    Optional<EffectiveManifest> effective() {
        return Optional.ofNullable(manifest).map(file -> file.manifest().effective(name));
    }

    /** Returns the values of {@code secrets_file} in the form of the API. */
    Map<String, Object> encodedSecrets() {
        Map<String, Object> values = new TreeMap<>();
        secretValues.forEach((key, value) ->
                values.put(key, Map.of("base64", Base64.getEncoder().encodeToString(value))));
        return values;
    }

    /** Returns the names of the shared secrets, by the environment that holds them. */
    Map<String, List<String>> sharedSecrets() {
        Map<String, List<String>> bySource = new TreeMap<>();
        settings.sharedSecrets()
                .forEach((key, from) -> bySource.computeIfAbsent(from, first -> new ArrayList<>())
                        .add(key));
        return bySource;
    }

    /** Returns the flags that select it in a suggested command. */
    String flags(String project) {
        return "--project " + project + " --app " + app + " --env " + name;
    }
}
