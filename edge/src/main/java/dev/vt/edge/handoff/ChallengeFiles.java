package dev.vt.edge.handoff;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The responses to ACME challenges that a server on this host stores as files, because the edge owns port 80. The
 * loops read them directly: the directory is on a tmpfs. A response has the name of its token, and the empty file
 * {@code HOSTNAME.host} marks the name that is being validated.
 *
 * @param directory null if the edge serves no files
 */
public record ChallengeFiles(@Nullable String directory) {
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{1,255}");
    private static final Pattern HOSTNAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,249}");
    private static final int MAX_BYTES = 1024;

    /** Whether TLS connections for this name are accepted although it has no route. */
    public boolean hasChallenge(String hostname) {
        return directory != null
                && HOSTNAME.matcher(hostname).matches()
                && Files.exists(Path.of(directory, hostname + ".host"), LinkOption.NOFOLLOW_LINKS);
    }

    /** @return null if there is no such challenge */
    public @Nullable String keyAuthorization(String token) {
        if (directory == null || !TOKEN.matcher(token).matches()) {
            return null;
        }
        try (InputStream in = Files.newInputStream(Path.of(directory, token), LinkOption.NOFOLLOW_LINKS)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII);
        } catch (IOException missing) {
            return null;
        }
    }
}
