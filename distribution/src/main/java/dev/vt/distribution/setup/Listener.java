package dev.vt.distribution.setup;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A listening socket of this machine.
 *
 * @param address a literal; {@code *} for all addresses of both families
 * @param owners empty for a socket of the kernel
 */
record Listener(Protocol protocol, String address, int port, List<Owner> owners) {
    static final List<String> COMMAND = List.of("ss", "--no-header", "--listening", "--numeric", "--processes", "-tu");

    private static final Pattern LINE =
            Pattern.compile("(tcp|udp)\\s+\\S+\\s+\\d+\\s+\\d+\\s+\\[?([0-9a-f:.*]+)]?(?:%\\S+)?:(\\d+)\\s(.*)");
    private static final Pattern OWNER = Pattern.compile("\\(\"([^\"]*)\",pid=(\\d+),");

    enum Protocol {
        TCP,
        UDP;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Owner(String program, long pid) {}

    /** Parses the output of {@link #COMMAND}. */
    static List<Listener> parse(String output) {
        return output.lines().flatMap(line -> parseLine(line).stream()).toList();
    }

    private static Optional<Listener> parseLine(String line) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            return Optional.empty();
        }
        List<Owner> owners = OWNER.matcher(fields.group(4))
                .results()
                .map(owner -> new Owner(owner.group(1).replaceAll("\\p{Cntrl}", "?"), Long.parseLong(owner.group(2))))
                .toList();
        return Optional.of(new Listener(
                Protocol.valueOf(fields.group(1).toUpperCase(Locale.ROOT)),
                fields.group(2),
                Integer.parseInt(fields.group(3)),
                owners));
    }

    /** Several processes share the socket of a server with workers. The one with the lowest pid is usually their parent. */
    Optional<Owner> oldestOwner() {
        return owners.stream().min(Comparator.comparingLong(Owner::pid));
    }

    /** Whether this socket prevents vt from binding the port. vt's sockets on {@code ::} cover both families. */
    boolean blocks(Port wanted) {
        if (protocol != wanted.protocol() || port != wanted.number()) {
            return false;
        }
        if (address.equals("*") || wanted.address().equals(Port.ALL_ADDRESSES)) {
            return true;
        }
        InetAddress held = InetAddress.ofLiteral(address);
        boolean sameFamily = (held instanceof Inet4Address) == (wanted.address() instanceof Inet4Address);
        return (sameFamily && (held.isAnyLocalAddress() || wanted.address().isAnyLocalAddress()))
                || held.equals(wanted.address());
    }
}
