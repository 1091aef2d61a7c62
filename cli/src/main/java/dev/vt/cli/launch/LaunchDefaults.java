package dev.vt.cli.launch;

import dev.vt.cli.compose.ImageLookup;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.launch.convert.CommandCheck;
import dev.vt.cli.launch.convert.Dockerfiles;
import dev.vt.cli.launch.convert.ImageFacts;
import dev.vt.cli.launch.convert.Values;
import dev.vt.images.ImageHealthCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the values that {@code vt launch} was not given. A failed lookup becomes a warning, because the user can
 * edit the manifest.
 */
final class LaunchDefaults {
    private final Session session;
    private final List<String> warnings = new ArrayList<>();

    private final Map<String, ImageFacts> images = new HashMap<>();
    private final Set<String> unreadable = new HashSet<>();

    LaunchDefaults(Session session) {
        this.session = session;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Derives an app name from the directory or, in the home or root directory, from the image. */
    static String appName(Session session, Path directory, @Nullable String image) {
        Path absolute = directory.toAbsolutePath().normalize();
        boolean home = absolute.toString().equals(session.shell().env().get("HOME"));
        return Optional.ofNullable(home ? null : absolute.getFileName())
                .flatMap(name -> Values.name(name.toString()))
                .or(() -> Optional.ofNullable(image)
                        .flatMap(ref -> Values.name(ref.replaceFirst("^.*/", "").replaceFirst("[:@].*", ""))))
                .orElse("app");
    }

    /** The environment's hostname under the cluster's app domain; null if there is none. */
    @Nullable
    String hostname(Doc env) {
        String hostname = "";
        try {
            hostname = session.api()
                    .get(
                            session.target().orgPath() + "/envs/" + env.str("id") + "/default-hostname",
                            "reading the app domain")
                    .str("hostname");
        } catch (CliException e) {
            // Not found: the server is older than this query.
            if (e.error().exitCode() != 4) {
                throw e;
            }
        }
        if (hostname.isEmpty()) {
            warnings.add("no https address: specify --hostname, or ask an operator to set edge.app_domain");
            return null;
        }
        return hostname;
    }

    /** Returns the facts of an image that has been read. */
    Optional<ImageFacts> known(String reference) {
        return Optional.ofNullable(images.get(reference)).filter(_ -> !unreadable.contains(reference));
    }

    /** @param reference null for the image that the Dockerfile builds */
    ImageFacts image(Doc app, Optional<Path> dockerfile, @Nullable String reference) throws IOException {
        if (reference != null) {
            return images.computeIfAbsent(reference, _ -> inspect(app, reference));
        }
        return dockerfile.isPresent() ? Dockerfiles.read(InputFiles.text(dockerfile.get())) : ImageFacts.NONE;
    }

    private ImageFacts inspect(Doc app, String reference) {
        try {
            return ImageLookup.inspect(
                    session.api().once(), session.target().orgPath() + "/apps/" + app.str("id"), reference);
        } catch (CliException e) {
            if (session.shell().interrupts().raised()) {
                throw e;
            }
            unreadable.add(reference);
            warnings.add("check the ports, volumes and health check in vt.toml, because " + reference
                    + " could not be read: " + e.error().message());
            return ImageFacts.NONE;
        }
    }

    /** Returns the image's health check if it can be written to the manifest, and warns otherwise. */
    @Nullable
    ImageHealthCheck healthCheck(ImageFacts image) {
        ImageHealthCheck check = image.healthCheck();
        Optional<String> obstacle = check == null ? Optional.empty() : CommandCheck.obstacle(check.command());
        obstacle.ifPresent(reason -> warnings.add("the HEALTHCHECK of the image does not run, because " + reason));
        return obstacle.isPresent() ? null : check;
    }
}
