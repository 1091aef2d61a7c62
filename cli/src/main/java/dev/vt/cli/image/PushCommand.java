package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.output.Text;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.layout.ImageLayout;
import dev.vt.images.layout.LocalImages;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt image push}. Prints {@code REPOSITORY@DIGEST} for each image. */
@Command(name = "push", description = "Push a docker save archive, an OCI archive or an OCI layout to a registry")
@SuppressWarnings("NullAway.Init")
final class PushCommand extends VtCommand {
    private static final String STDIN = "-";

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "Tar archive (plain, gzip or zstd), OCI layout directory, or - for stdin")
    private String source;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DESTINATION",
            description = "NAME:TAG in the org's namespace of the built-in registry, or HOST/REPOSITORY:TAG"
                    + " (default: each image goes to the built-in registry under its own name)")
    private @Nullable String destination;

    @Option(names = "--select", paramLabel = "NAME", description = "Image to push, if SOURCE contains several")
    private @Nullable String select;

    @Mixin
    private LoginOptions login;

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        if (source.equals(STDIN)
                && (login.passwordStdin || session.shell().terminals().in())) {
            throw usage(
                    login.passwordStdin
                            ? "stdin cannot carry both the archive and the password"
                            : "stdin is a terminal; pipe an archive in: docker save IMAGE | vt image push -");
        }
        ImageReference given = destination == null ? null : reference(session, destination);
        try (TempDirectory scratch = new TempDirectory(session)) {
            List<LocalImages.Image> images = selected(read(session, scratch.directory()));
            Map<ImageReference, LocalImages.Image> pushes =
                    given == null ? byOwnNames(session, images) : Map.of(given, only(images));
            push(session, pushes);
            return 0;
        } catch (ImageException e) {
            throw PushTarget.failure(e, e.fix(), "reading " + sourceName());
        }
    }

    private void push(Session session, Map<ImageReference, LocalImages.Image> pushes)
            throws IOException, InterruptedException {
        PushTarget target =
                PushTarget.of(session, pushes.keySet().iterator().next().registry(), login);
        List<Map<String, String>> pushed = new ArrayList<>();
        for (Map.Entry<ImageReference, LocalImages.Image> each : pushes.entrySet()) {
            ImageReference reference = each.getKey();
            note(session, "pushing " + reference);
            ImageLayout image = each.getValue().loader().load();
            OciDigest digest = target.push(image, reference);
            pushed.add(Map.of("reference", reference.toString(), "digest", digest.toString()));
            if (!session.globals().isJson()) {
                session.out().println(reference.repository() + "@" + digest);
                session.out().flush();
            }
        }
        if (session.globals().isJson()) {
            session.print("vt.image_push/v1", "items", pushed);
        }
    }

    private List<LocalImages.Image> read(Session session, Path scratch) throws IOException {
        Path path = session.shell().workingDirectory().resolve(source);
        if (!source.equals(STDIN) && Files.isDirectory(path)) {
            return LocalImages.inDirectory(path, scratch);
        }
        if (!source.equals(STDIN) && !Files.exists(path)) {
            throw PushTarget.failure(
                    new ImageException(ImageFailure.NOT_FOUND, "there is no file or directory " + source),
                    Optional.of("for an image in Docker: docker save IMAGE | vt image push -"),
                    "reading " + source);
        }
        note(session, "reading " + sourceName());
        try (InputStream in = source.equals(STDIN) ? session.shell().in() : new FileInputStream(path.toFile())) {
            return LocalImages.inArchive(in, scratch);
        }
    }

    private String sourceName() {
        return source.equals(STDIN) ? "stdin" : source;
    }

    private static ImageReference reference(Session session, String text) {
        int slash = text.indexOf('/');
        boolean hasHost = slash > 0 && text.substring(0, slash).matches("localhost|.*[.:].*");
        return hasHost ? PushTarget.reference(text) : PushTarget.inBuiltIn(session, text);
    }

    private List<LocalImages.Image> selected(List<LocalImages.Image> images) {
        String wanted = select;
        if (wanted == null) {
            return images;
        }
        List<LocalImages.Image> matching = images.stream()
                .map(image -> new LocalImages.Image(
                        image.names().stream()
                                .filter(name -> matches(name, wanted))
                                .toList(),
                        image.loader()))
                .filter(image -> !image.names().isEmpty())
                .toList();
        if (matching.isEmpty()) {
            throw LoginOptions.invalid(
                    sourceName() + " has no image " + wanted + "; it has " + names(images),
                    "pass one of them to --select");
        }
        return matching;
    }

    /** Tools record {@code shop:1} as it is, or below {@code docker.io/library} or {@code localhost}. */
    static boolean matches(String name, String wanted) {
        return ("/" + name).endsWith("/" + wanted) || ("/" + name).endsWith("/" + wanted + ":latest");
    }

    private LocalImages.Image only(List<LocalImages.Image> images) {
        if (images.size() > 1) {
            throw LoginOptions.invalid(
                    sourceName() + " has " + images.size() + " images: " + names(images),
                    "add --select NAME, or leave out the destination to push them all");
        }
        return images.getFirst();
    }

    private Map<ImageReference, LocalImages.Image> byOwnNames(Session session, List<LocalImages.Image> images) {
        Map<ImageReference, LocalImages.Image> pushes = new LinkedHashMap<>();
        for (LocalImages.Image image : images) {
            // An OCI layout often records a tag alone, which names no repository.
            List<String> names = image.names().stream()
                    .filter(name -> name.matches("[^@]*[:/][^@]*"))
                    .toList();
            if (names.isEmpty()) {
                throw LoginOptions.invalid(
                        "an image in " + sourceName() + " has no name", "vt image push " + source + " NAME:TAG");
            }
            for (String name : names) {
                ImageReference reference = PushTarget.inBuiltIn(session, name.substring(name.lastIndexOf('/') + 1));
                if (!pushes.computeIfAbsent(reference, free -> image).equals(image)) {
                    throw LoginOptions.invalid(
                            "two images would be pushed as " + reference,
                            "vt image push " + source + " NAME:TAG --select " + name);
                }
            }
        }
        return pushes;
    }

    private static String names(List<LocalImages.Image> images) {
        return images.stream()
                .map(image -> image.names().isEmpty() ? "(unnamed)" : String.join(", ", image.names()))
                .collect(Collectors.joining(", "));
    }

    static void note(Session session, String line) {
        if (!session.globals().isJson()) {
            session.err().println(Text.safe(line));
        }
    }
}
