package dev.vt.cli.compose;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.cli.launch.convert.Dockerfiles;
import dev.vt.cli.launch.convert.ImageFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Looks up each image of a stack once. It falls back on the lock file, but never ignores a failure, because a {@code VOLUME} would be lost. */
final class StackImages implements ImageFacts.Source {
    private final ComposeStack.Remote remote;
    private final Map<String, ImageFacts> recorded;
    private final Conversion draft;
    private final Optional<String> override;
    private final Path directory;
    private final Map<String, ImageFacts> known = new TreeMap<>();
    private final Set<String> unknown = new TreeSet<>();

    /** @param override the manifest's {@code image.ref} */
    StackImages(
            ComposeStack.Remote remote,
            Map<String, ImageFacts> recorded,
            Conversion draft,
            Optional<String> override,
            Path directory) {
        this.remote = remote;
        this.recorded = recorded;
        this.draft = draft;
        this.override = override;
        this.directory = directory;
    }

    @Override
    public ImageFacts of(@Nullable String given) throws IOException {
        boolean ofApp = Objects.equals(given, draft.image().orElse(null));
        String reference = ofApp ? override.orElse(given) : given;
        String flag = ofApp ? remote.image() : null;
        if (reference != null) {
            return lookUp(reference, requireNonNullElse(flag, reference));
        }
        Optional<Path> dockerfile = ImageBuild.file(directory, draft.build());
        if (dockerfile.isPresent()) {
            return Dockerfiles.read(InputFiles.text(dockerfile.get()));
        }
        return flag == null ? ImageFacts.NONE : lookUp(flag, flag);
    }

    /** @param actual the image that runs in place of the reference */
    private ImageFacts lookUp(String reference, String actual) {
        if (!known.containsKey(reference) && !unknown.contains(reference)) {
            find(reference, actual)
                    .or(() -> Optional.ofNullable(recorded.get(reference)))
                    .ifPresentOrElse(facts -> known.put(reference, facts), () -> unknown.add(reference));
        }
        return known.getOrDefault(reference, ImageFacts.NONE);
    }

    private Optional<ImageFacts> find(String reference, String actual) {
        try {
            return remote.images().find(actual);
        } catch (CliException e) {
            if (!recorded.containsKey(reference) || e.error().code().equals("interrupted")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Map<String, ImageFacts> known() {
        return Map.copyOf(known);
    }

    Set<String> unknown() {
        return unknown;
    }
}
