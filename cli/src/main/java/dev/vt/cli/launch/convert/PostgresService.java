package dev.vt.cli.launch.convert;

import dev.vt.manifest.Sizes;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Compose service that managed PostgreSQL can replace.
 *
 * @param image the image for the managed database; null for the cluster's default, because the service's is too old
 * @param memoryBytes null if the service has no limit
 */
public record PostgresService(
        String name, @Nullable String image, @Nullable Long memoryBytes) {
    /** The secret that an attachment fills with the URL. */
    public static final String URL_SECRET = "DATABASE_URL";
    /** The role for processes that cannot use that URL. The user creates it with the password of the service. */
    public static final String ROLE = "compose";

    private static final int MIN_MAJOR_VERSION = 15;
    private static final long MIN_MEMORY_BYTES = 256L << 20;
    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?postgres(?::(?<major>[0-9]{1,3})?[\\w.-]*)?(?:@sha256:\\w+)?");

    /** Returns empty unless the service runs the server of an image named {@code postgres}. */
    static Optional<PostgresService> of(String name, Section service) {
        Matcher image = IMAGE.matcher(String.valueOf(service.peek("image")));
        boolean server = Objects.toString(service.peek("command"), "postgres").matches("(?s)\\[?(?:postgres\\b|-).*");
        if (!image.matches() || !server || service.peek("build") != null || service.peek("entrypoint") != null) {
            return Optional.empty();
        }
        boolean tooOld = image.group("major") != null && Integer.parseInt(image.group("major")) < MIN_MAJOR_VERSION;
        Object limit =
                service.table("deploy").table("resources").table("limits").peek("memory");
        return Optional.of(new PostgresService(
                name,
                // The backup scripts need the GNU tools, which the Alpine variants lack.
                tooOld ? null : image.group().replaceFirst("[:-]alpine[^/]*$", ""),
                Values.size("")
                        .apply(String.valueOf(limit == null ? service.peek("mem_limit") : limit))
                        .map(size -> Math.max(MIN_MEMORY_BYTES, Sizes.bytes(size)))
                        .orElse(null)));
    }
}
