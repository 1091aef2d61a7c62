package dev.vt.images;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of a registry in one normal form, so that different spellings of one registry are equal.
 *
 * @param name a lower-case DNS name or an IP address; IPv6 is compressed and has no brackets
 */
public record RegistryHost(String name, int port) {
    public static final int HTTPS_PORT = 443;
    public static final RegistryHost DOCKER_HUB = new RegistryHost("docker.io", HTTPS_PORT);

    private static final Set<String> DOCKER_HUB_ALIASES =
            Set.of("index.docker.io", "registry-1.docker.io", "registry.hub.docker.com");
    private static final Pattern FORM =
            Pattern.compile("(?:([a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?)|\\[([0-9a-f:.]{2,45})])(?::([0-9]{1,5}))?");
    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    private static final Pattern ZERO_GROUPS = Pattern.compile("(?:^|:)0(?::0)+(?::|$)");

    /** @throws IllegalArgumentException if the text is not {@code host[:port]} or {@code [address][:port]} */
    public static RegistryHost parse(String text) {
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches() || text.contains("..")) {
            throw new IllegalArgumentException("not a registry host");
        }
        int port = parts.group(3) == null ? HTTPS_PORT : Integer.parseInt(parts.group(3));
        if (port > 65_535) {
            throw new IllegalArgumentException("not a port number");
        }
        return of(parts.group(1) == null ? parts.group(2) : parts.group(1), port);
    }

    public static boolean isValid(String text) {
        try {
            RegistryHost _ = parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** @param name a DNS name or an IP address, with or without brackets */
    public static RegistryHost of(String name, int port) {
        String bare = name.toLowerCase(Locale.ROOT).replaceAll("^\\[|(%[^\\]]*)?]?$", "");
        if (bare.contains(":")) {
            return of(InetAddress.ofLiteral(bare), port);
        }
        return port == HTTPS_PORT && DOCKER_HUB_ALIASES.contains(bare) ? DOCKER_HUB : new RegistryHost(bare, port);
    }

    public static RegistryHost of(InetAddress address, int port) {
        String text = address.getHostAddress().replaceFirst("%.*", "");
        return new RegistryHost(address instanceof Inet6Address ? compressed(text) : text, port);
    }

    /** The host and port of a URL. A URL without a port gives 443 for HTTP too, as an image reference would. */
    public static RegistryHost of(URI url) {
        return of(url.getHost(), url.getPort() < 0 ? HTTPS_PORT : url.getPort());
    }

    /** Replaces the longest run of zero groups (RFC 5952). */
    private static String compressed(String full) {
        return ZERO_GROUPS
                .matcher(full)
                .results()
                .reduce((longest, next) -> zeros(next) > zeros(longest) ? next : longest)
                .map(run -> full.substring(0, run.start()) + "::" + full.substring(run.end()))
                .orElse(full);
    }

    private static int zeros(MatchResult run) {
        return run.group().replace(":", "").length();
    }

    /** The address, if the name is an IP address. Makes no DNS query. */
    public Optional<InetAddress> literal() {
        try {
            return name.contains(":") || IPV4.matcher(name).matches()
                    ? Optional.of(InetAddress.ofLiteral(name))
                    : Optional.empty();
        } catch (IllegalArgumentException outOfRange) {
            return Optional.empty();
        }
    }

    public boolean isLoopback() {
        return name.equals("localhost")
                || literal().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Returns the host as one shell word, quoted if its brackets would be read as a glob. */
    public String shellWord() {
        return name.contains(":") ? "'" + this + "'" : toString();
    }

    /** Returns the form used in image references. */
    @Override
    public String toString() {
        return (name.contains(":") ? "[" + name + "]" : name) + (port == HTTPS_PORT ? "" : ":" + port);
    }
}
