package dev.vt.backup.s3;

import dev.vt.api.node.BackupStore;
import java.net.URI;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a bucket, and the region for which its requests are signed. Pure.
 *
 * @param authority of the endpoint, without a default port
 */
record S3Location(String scheme, String authority, String bucket, boolean pathStyle, String region) {
    private static final String DEFAULT_REGION = "us-east-1";
    private static final Pattern AWS =
            Pattern.compile("s3(\\.dualstack)?(?:[.-]([a-z]{2}(?:-[a-z]+)+-\\d+))?\\.amazonaws\\.com");

    /** The region is a first guess, which the store can correct. */
    static S3Location of(BackupStore store) {
        URI endpoint = URI.create(Objects.requireNonNull(store.endpoint()));
        int defaultPort = endpoint.getScheme().equals("https") ? 443 : 80;
        String authority = endpoint.getRawAuthority().replaceFirst(":" + defaultPort + "$", "");
        Matcher aws = AWS.matcher(authority);
        String named = aws.matches() ? aws.group(2) : null;
        return new S3Location(
                endpoint.getScheme(),
                authority,
                Objects.requireNonNull(store.bucket()),
                store.pathStyle(),
                Objects.requireNonNullElse(store.region(), Objects.requireNonNullElse(named, DEFAULT_REGION)));
    }

    /** AWS serves a bucket only at the endpoint of its region. Other stores keep their endpoint. */
    S3Location in(String actual) {
        Matcher aws = AWS.matcher(authority);
        String moved = aws.matches()
                ? "s3" + Objects.requireNonNullElse(aws.group(1), "") + "." + actual + ".amazonaws.com"
                : authority;
        return new S3Location(scheme, moved, bucket, pathStyle, actual);
    }

    String endpoint() {
        return scheme + "://" + authority;
    }

    /** Ends with a slash. */
    String url() {
        return scheme + "://" + (pathStyle ? authority + "/" + bucket : bucket + "." + authority) + "/";
    }
}
