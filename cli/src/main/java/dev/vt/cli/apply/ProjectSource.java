package dev.vt.cli.apply;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.core.Hints;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.LayoutImages;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.cli.secret.SecretsFile;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Finding;
import dev.vt.manifest.ManifestOverlay;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ProjectFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A project file and the files that it names, all validated before any request is sent. */
final class ProjectSource implements AutoCloseable {
    private final Session session;
    private final Path path;
    private final ProjectFile file;
    private final Map<Path, ManifestFile> manifests = new HashMap<>();
    private @Nullable LayoutImages layout;

    /** @param given the file, or its directory */
    ProjectSource(Session session, String given) throws IOException {
        this.session = session;
        Path named = session.shell().workingDirectory().resolve(given);
        this.path = Files.isDirectory(named) ? named.resolve(ProjectFile.DEFAULT_NAME) : named;
        if (!Files.isRegularFile(path)) {
            throw new CliException(CliError.usage(
                    "manifest_not_found",
                    "project file " + path + " not found",
                    "correct the path, or write the file of an existing project: vt export DIRECTORY"));
        }
        byte[] bytes = InputFiles.bytes(path, InputFiles.MAX_BYTES);
        this.file = switch (ProjectFile.read(bytes)) {
            case ProjectFile.Result.Valid(ProjectFile valid) -> valid;
            case ProjectFile.Result.Invalid(List<Finding> errors) -> {
                if (Manifests.read(bytes) instanceof ManifestResult.Valid
                        || ManifestOverlay.read(bytes).isPresent()) {
                    throw invalid(
                            path.getFileName() + " is the manifest of an app, not a project file",
                            "vt deploy --manifest " + Hints.quote(given));
                }
                throw new CliException(
                        ManifestFile.invalid(path, errors).error().withFix("correct the lines above"));
            }
        };
    }

    ProjectFile file() {
        return file;
    }

    /** Reads the files of each environment, in the order of the project file. */
    List<DeclaredEnv> envs() throws IOException {
        List<DeclaredEnv> envs = new ArrayList<>();
        for (var app : file.apps().entrySet()) {
            for (var env : app.getValue().envs().entrySet()) {
                envs.add(env(app.getKey(), app.getValue(), env.getKey(), env.getValue()));
            }
        }
        return envs;
    }

    List<DeclaredDatabase> databases() throws IOException {
        List<DeclaredDatabase> databases = new ArrayList<>();
        for (var entry : file.databases().entrySet()) {
            String image = entry.getValue().localImage();
            String data = entry.getValue().data();
            databases.add(new DeclaredDatabase(
                    entry.getKey(),
                    entry.getValue(),
                    image == null ? null : localImage(image),
                    data == null ? null : resolve(data, "databases." + entry.getKey() + ".data")));
        }
        return databases;
    }

    private DeclaredEnv env(String appName, ProjectFile.App app, String name, ProjectFile.Env settings)
            throws IOException {
        String key = "apps." + appName + ".envs." + name;
        String manifest = settings.manifest() == null ? app.manifest() : settings.manifest();
        String secrets = settings.secretsFile();
        ManifestFile read =
                manifest == null ? null : manifest(existing(manifest, "the manifest of " + appName + "/" + name));
        Map<String, byte[]> values = new TreeMap<>();
        Optional.ofNullable(read)
                .flatMap(ManifestFile::stack)
                .ifPresent(stack -> values.putAll(stack.secretValues(name)));
        // The project file takes precedence over the files of a Compose stack.
        values.keySet().removeAll(settings.sharedSecrets().keySet());
        Optional.ofNullable(settings.databases())
                .ifPresent(attached -> values.keySet().removeAll(attached.keySet()));
        if (secrets != null) {
            values.putAll(secrets(existing(secrets, key + ".secrets_file")));
        }
        DeclaredEnv env =
                new DeclaredEnv(appName, name, settings, read, values, images(settings), volumeData(key, settings));
        checkData(key, env);
        env.effective().ifPresent(effective -> checkScale(key, settings, effective));
        checkImages(key, env);
        for (String shared : settings.sharedSecrets().keySet()) {
            if (env.secretValues().containsKey(shared)) {
                throw invalid(
                        shared + " is both in " + secrets + " and in " + key + ".shared_secrets", "remove one of them");
            }
        }
        return env;
    }

    private Map<String, Path> volumeData(String key, ProjectFile.Env settings) {
        Map<String, Path> files = new LinkedHashMap<>();
        settings.volumeData().forEach((volume, named) -> files.put(volume, resolve(named, key + ".volume_data")));
        return files;
    }

    private static void checkData(String key, DeclaredEnv env) {
        for (String volume : env.volumeData().keySet()) {
            if (env.effective().orElseThrow().volumes().stream()
                    .noneMatch(each -> each.name().equals(volume))) {
                throw invalid(
                        key + ".volume_data names " + volume + ", which is not a volume of the manifest",
                        "correct the name, or remove it");
            }
        }
        for (String secret : env.databases().keySet()) {
            if (env.secretValues().containsKey(secret)) {
                throw invalid(
                        secret + " is both in " + env.settings().secretsFile() + " and in " + key + ".databases",
                        "remove one of them");
            }
        }
    }

    /** For a file that the plan will read. */
    static void requireData(Path data) {
        if (!Files.isRegularFile(data)) {
            throw invalid(
                    "the data file " + data + " does not exist",
                    "correct the path in the project file, or remove it to start without data");
        }
    }

    private Path resolve(String relative, String what) {
        try {
            return path.resolveSibling(relative).normalize();
        } catch (InvalidPathException e) {
            throw invalid(what + " is not a valid path: " + e.getReason(), "correct " + path.getFileName());
        }
    }

    private Path existing(String relative, String what) {
        Path named = resolve(relative, what);
        if (!Files.exists(named)) {
            throw invalid(
                    what + " is " + named + ", which does not exist",
                    "correct the path, which is relative to " + path.getFileName());
        }
        return named;
    }

    private ManifestFile manifest(Path named) throws IOException {
        ManifestFile known = manifests.get(named);
        if (known == null) {
            try {
                known = ManifestFile.read(session, named.toString());
            } catch (CliException e) {
                throw new CliException(e.error().during("reading " + named).withFix("correct that file"));
            }
            known.stack().ifPresent(ComposeStack::requireRecorded);
            manifests.put(named, known);
        }
        return known;
    }

    private Map<String, byte[]> secrets(Path named) throws IOException {
        try {
            return SecretsFile.read(session, named.toString());
        } catch (CliException e) {
            throw new CliException(e.error().during("reading " + named));
        }
    }

    private Map<String, LayoutImages.Image> images(ProjectFile.Env settings) throws IOException {
        Map<String, LayoutImages.Image> images = new LinkedHashMap<>();
        for (var entry : settings.localImages().entrySet()) {
            images.put(entry.getKey(), localImage(entry.getValue()));
        }
        return images;
    }

    private LayoutImages.Image localImage(String name) throws IOException {
        if (layout == null) {
            layout = new LayoutImages(session, existing(Objects.requireNonNull(file.imageLayout()), "image_layout"));
        }
        return layout.find(name);
    }

    private void checkImages(String key, DeclaredEnv env) {
        ManifestFile manifest = env.manifest();
        for (String reference : env.images().keySet()) {
            if (manifest != null
                    && !reference.equals(
                            Objects.requireNonNullElse(env.settings().image(), manifest.imageRef()))
                    && !manifest.manifest().processImages().containsValue(reference)) {
                throw invalid(
                        key + ".local_images replaces " + reference + ", which the environment does not use",
                        "remove that line from " + path.getFileName());
            }
        }
    }

    private static void checkScale(String key, ProjectFile.Env settings, EffectiveManifest manifest) {
        settings.scale().forEach((process, count) -> {
            ProcessSpec spec = manifest.process(process)
                    .filter(found -> found.schedule() == null)
                    .orElseThrow(() -> invalid(
                            key + ".scale names " + process + ", which is not a long-running process of the manifest",
                            "correct the name, or remove it"));
            if (count > 0 && spec.scaling().autoscales()) {
                throw invalid(
                        key + ".scale sets the count of " + process + ", which autoscales",
                        "remove it, and set scaling.min in the manifest");
            }
            if (!spec.scaling().allows(count)) {
                throw invalid(
                        key + ".scale." + process + " is " + count + ", but the manifest allows 0 or "
                                + spec.scaling().min() + " to " + spec.scaling().max(),
                        "change the number, or scaling in the manifest");
            }
        });
    }

    static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }

    @Override
    public void close() {
        if (layout != null) {
            layout.close();
        }
    }
}
