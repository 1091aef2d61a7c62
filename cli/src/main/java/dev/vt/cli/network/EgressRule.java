package dev.vt.cli.network;

import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A destination that an environment may connect to. */
public record EgressRule(String cidr, int port) {
    private static final Pattern EMBEDDED_IPV4 =
            Pattern.compile("(64:ff9b::[0-9a-f]*(?::[0-9a-f]+)?)/(9[6-9]|1[0-9]{2})");
    private static final Pattern DESTINATION = Pattern.compile("(?:\\[(.+)]|([0-9./]+)):([0-9]{1,5})");

    /** Parses {@code PREFIX:PORT}, with an IPv6 prefix in brackets. The server validates the prefix. */
    public static Optional<EgressRule> parse(String text) {
        Matcher parts = DESTINATION.matcher(text);
        return parts.matches()
                ? Optional.of(new EgressRule(
                        Objects.requireNonNullElse(parts.group(1), parts.group(2)), Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** The API writes an IPv4 prefix inside {@code 64:ff9b::/96}. */
    String readableCidr() {
        Matcher ipv4 = EMBEDDED_IPV4.matcher(cidr);
        if (!ipv4.matches()) {
            return cidr;
        }
        byte[] bytes = InetAddress.ofLiteral(ipv4.group(1)).getAddress();
        return IntStream.range(12, 16)
                        .mapToObj(i -> Integer.toString(bytes[i] & 0xff))
                        .collect(Collectors.joining("."))
                + "/" + (Integer.parseInt(ipv4.group(2)) - 96);
    }

    /** Returns the form that {@link #parse} reads. */
    public String text() {
        String prefix = readableCidr();
        return (prefix.contains(":") ? "[" + prefix + "]" : prefix) + ":" + port;
    }

    /** Returns a text that is equal for all spellings of a rule, or the rule as written if its address is invalid. */
    public String canonical() {
        String[] parts = readableCidr().split("/", 2);
        try {
            return InetAddress.ofLiteral(parts[0]).getHostAddress() + "/" + parts[parts.length - 1] + ":" + port;
        } catch (IllegalArgumentException invalid) {
            return text();
        }
    }

    public Map<String, Object> body() {
        return Map.of("cidr", cidr, "port", port);
    }
}
