package dev.vt.cli.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Hints;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.cli.launch.convert.ImageFacts;
import dev.vt.cli.launch.convert.PostgresService;
import dev.vt.cli.launch.convert.PrivateFiles;
import dev.vt.cli.launch.convert.SourceFile;
import dev.vt.kernel.Digests;
import dev.vt.manifest.ComposeSettings;
import dev.vt.manifest.ManifestEdit;
import dev.vt.manifest.ManifestOverlay;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One reading of a {@code vt.toml} that refers to a Compose file. Only {@link #save} writes. Used by one thread. */
public final class ComposeStack {
    /** Flags, ports, IPv4 addresses, relative paths and restart policies. */
    private static final Pattern PLAIN =
            Pattern.compile("true|false|\\d{1,5}|\\d+(\\.\\d+){3}|[.~]+/.*|always|unless-stopped");

    private final Path manifest;
    private final Path directory;
    private final Path file;
    private final Path lockFile;
    private final ManifestOverlay overlay;
    private final ComposeSettings settings;
    private final ComposeLock lock;
    private final RecordedFiles files;
    private final StackImages images;
    private final Conversion conversion;
    private final List<String> additionalSecrets;

    /**
     * What the server knows.
     *
     * @param storedSecrets returns the names of the secrets of the environment
     * @param image the flag {@code --image}
     */
    public record Remote(
            ImageLookup images,
            Supplier<List<String>> storedSecrets,
            @Nullable String image) {
        public static final Remote NONE = new Remote(ImageLookup.OFFLINE, List::of, null);
    }

    public ComposeStack(Path manifest, ManifestOverlay overlay, Remote remote) throws IOException {
        this.manifest = manifest;
        this.overlay = overlay;
        this.settings = overlay.settings();
        this.directory = manifest.toAbsolutePath().resolveSibling("").normalize();
        this.file = directory.resolve(settings.file());
        if (!Files.isRegularFile(file) || SourceFile.isFly(file)) {
            throw invalid(
                    "the Compose file " + settings.file() + " was not found",
                    "correct compose.file in " + manifest.getFileName());
        }
        this.lockFile = ComposeLock.beside(manifest);
        this.lock = ComposeLock.read(lockFile);
        this.files = new RecordedFiles(directory, lock.masked(), false);
        // The first conversion shows which image is that of the app, and how it is built.
        Conversion draft = convert(files, _ -> ImageFacts.NONE);
        this.images = new StackImages(remote, lock.images(), draft, overlay.imageRef(), directory);
        this.conversion = convert(files, images);
        Set<String> others = new TreeSet<>(lock.additionalSecrets());
        others.addAll(remote.storedSecrets().get());
        Stream.of(lock.secrets(), names(conversion), overlay.assignedSecrets()).forEach(others::removeAll);
        if (settings.databaseHost() != null) {
            others.remove(PostgresService.URL_SECRET);
        }
        this.additionalSecrets = List.copyOf(others);
    }

    private Conversion convert(PrivateFiles privateFiles, ImageFacts.Source facts) throws IOException {
        SourceFile.Options options =
                new SourceFile.Options(directory, settings.service(), settings.port(), settings.databaseHost(), facts);
        try {
            return SourceFile.convertCompose(
                    file, settings.file(), options.with(settings.publish(), settings.storage()), privateFiles);
        } catch (CliException e) {
            throw SourceFile.IGNORE_HINT.equals(e.error().fix())
                    ? new CliException(e.error().withFix("correct the file"))
                    : e;
        }
    }

    private static Set<String> names(Conversion converted) {
        Set<String> names = new TreeSet<>(converted.secretValues().keySet());
        names.addAll(converted.missingSecrets());
        return names;
    }

    /** @throws CliException if the result would lose something, or depends on a value that is not available */
    public ManifestOverlay.Merged merged() {
        ManifestOverlay.Merged merged = merge(conversion);
        if (!files.replaced().isEmpty()) {
            Map<String, String> changed = RecordedFiles.digests(conversion);
            changed.entrySet().removeAll(lock.masked().digests().entrySet());
            if (!changed.isEmpty() || !lock.masked().equivalent() || RecordedFiles.hasPlaceholder(merged.text())) {
                throw invalid(
                        "cannot convert " + settings.file() + " without " + String.join(", ", files.replaced())
                                + (changed.isEmpty()
                                        ? ""
                                        : ", because these secrets have changed: "
                                                + String.join(", ", changed.keySet())),
                        "provide the missing files; if they are no longer used, delete " + lockFile.getFileName());
            }
        }
        conversion.requireAccepted(
                settings.accept(),
                "correct " + settings.file() + ", or add each ID to compose.accept in " + manifest.getFileName());
        return merged;
    }

    private ManifestOverlay.Merged merge(Conversion converted) {
        String image = overlay.imageRef().or(converted::image).orElse(null);
        return overlay.apply(
                converted.manifest("app", "project", image, settings.hostname()), names(converted), additionalSecrets);
    }

    /** Returns what the user has not seen at an earlier deploy, and what is missing now. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(conversion.notes());
        notes.removeAll(lock.notes());
        files.replaced()
                .forEach(name -> notes.add(name + " is missing; its settings come from " + lockFile.getFileName()
                        + ", and its secrets stay as they are stored"));
        images.unknown()
                .forEach(name -> notes.add(
                        "the ports, volumes and health check of " + name + " are unknown until a release is created"));
        newStorage()
                .forEach((source, place) -> notes.add(source + " gets new storage in " + place
                        + "; if it was renamed, give it the earlier value in [compose.storage]"));
        newAdditionalSecrets()
                .forEach(
                        name -> notes.add(
                                "the secret " + name
                                        + " goes to the processes with the app's image; to choose others, name it in their secrets.only"));
        return notes;
    }

    List<String> newAdditionalSecrets() {
        return additionalSecrets.stream()
                .filter(name -> !lock.additionalSecrets().contains(name))
                .toList();
    }

    private Map<String, String> newStorage() {
        Map<String, String> added = new LinkedHashMap<>(conversion.storage());
        added.keySet().removeAll(settings.storage().keySet());
        return added;
    }

    /** For a command that neither reads images nor saves. */
    public void requireRecorded() {
        if (!images.unknown().isEmpty() || !newStorage().isEmpty()) {
            throw invalid(
                    settings.file() + " has images or mounts that are not recorded yet",
                    "vt releases create --manifest " + Hints.quote(manifest.toString()));
        }
    }

    /** Returns the secrets that have a value in the files, including files that are missing here. */
    public Set<String> requiredSecrets() {
        return conversion.secretValues().keySet();
    }

    public boolean storesSecretsIn(String environment) {
        return settings.secretsFor().contains(environment);
    }

    /** Returns the values to store in an environment. */
    public Map<String, byte[]> secretValues(String environment) {
        Map<String, byte[]> values = new TreeMap<>(storesSecretsIn(environment) ? conversion.secretValues() : Map.of());
        values.keySet().removeAll(RecordedFiles.digests(conversion).keySet());
        return values;
    }

    /** Records what later conversions need, and returns the files that have changed. */
    public List<Path> save() throws IOException {
        List<Path> changed = new ArrayList<>();
        if (!newStorage().isEmpty()) {
            ManifestEdit edit = new ManifestEdit(InputFiles.text(manifest));
            newStorage().forEach((source, place) -> edit.set(List.of("compose", "storage", source), place));
            changed.add(Files.writeString(manifest, edit.text()));
        }
        Set<String> secrets = names(conversion);
        secrets.addAll(lock.secrets());
        ComposeLock next = new ComposeLock(
                images.known(),
                files.replaced().isEmpty() ? mask() : lock.masked(),
                List.copyOf(secrets),
                additionalSecrets,
                conversion.notes());
        if (!next.equals(lock)) {
            next.write(lockFile);
            changed.add(lockFile);
        }
        return changed;
    }

    /** A value is public if the manifest shows it anyway, or if the conversion needs it outside any secret. */
    private ComposeLock.Masked mask() throws IOException {
        String merged = merge(conversion).text();
        String source = InputFiles.text(file);
        List<String> secrets = conversion.secretValues().values().stream()
                .map(value -> new String(value, UTF_8))
                .toList();
        Set<String> doubtful = new TreeSet<>();
        BiPredicate<String, String> mayBePublic = (name, value) -> {
            boolean used = name.startsWith("COMPOSE_")
                    || Pattern.compile("(?m)^[^#\\n]*\\$\\{?" + Pattern.quote(name) + "\\b")
                            .matcher(source)
                            .find();
            return (merged.contains(value) || (used && secrets.stream().noneMatch(secret -> secret.contains(value))))
                    && !PrivateFiles.isCredential(name, value);
        };
        ComposeLock.Masked all = files.mask(mayBePublic);
        all.envFiles()
                .values()
                .forEach(values -> values.forEach((name, value) -> {
                    if (!RecordedFiles.hasPlaceholder(value)
                            && !merged.contains(value)
                            && !PLAIN.matcher(value).matches()) {
                        doubtful.add(name);
                    }
                }));
        // Such a value may belong to a label or to a service that does not run, where no pattern has examined its use.
        Set<String> hidden = new TreeSet<>(doubtful);
        BiPredicate<String, String> isPublic = mayBePublic.and((name, _) -> !hidden.contains(name));
        ComposeLock.Masked strict = verify(files.mask(isPublic), merged);
        if (strict.equivalent() || doubtful.isEmpty()) {
            return strict;
        }
        ComposeLock.Masked best = verify(all, merged);
        if (!best.equivalent()) {
            return strict;
        }
        hidden.clear();
        for (String name : doubtful) {
            hidden.add(name);
            ComposeLock.Masked next = verify(files.mask(isPublic), merged);
            if (next.equivalent()) {
                best = next;
            } else {
                hidden.remove(name);
            }
        }
        return best;
    }

    /** Converts with the placeholders, and records whether that gives the same manifest without further losses. */
    private ComposeLock.Masked verify(ComposeLock.Masked masked, String merged) throws IOException {
        if (masked.envFiles().isEmpty() && masked.secretFiles().isEmpty()) {
            return masked;
        }
        try {
            Conversion without = convert(new RecordedFiles(directory, masked, true), images);
            boolean equivalent = hash(merged).equals(hash(merge(without).text()))
                    && conversion.losses().containsAll(without.losses());
            return new ComposeLock.Masked(
                    masked.envFiles(), masked.secretFiles(), RecordedFiles.digests(without), equivalent);
        } catch (CliException needsValues) {
            return new ComposeLock.Masked(masked.envFiles(), masked.secretFiles(), Map.of(), false);
        }
    }

    /** Unlike the text, it does not depend on the order of variables. */
    private static String hash(String text) {
        return Manifests.read(text.getBytes(UTF_8)) instanceof ManifestResult.Valid valid
                ? Digests.ofJson(valid.manifest().normalized())
                : text;
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("manifest_invalid", message, fix));
    }
}
