package dev.vt.edge.observe;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/** Formats the lines of an access log, without a JSON library because it runs per connection or request. Used by one thread. */
public final class JsonLines {
    private static final HexFormat HEX = HexFormat.of();

    private final StringBuilder out = new StringBuilder();
    private final String edgeId;
    private final boolean truncateAddresses;
    private String time = "";
    private long timeOf = -1;

    JsonLines(String edgeId, boolean truncateAddresses) {
        this.edgeId = edgeId;
        this.truncateAddresses = truncateAddresses;
    }

    /** Starts a line. The formatted time is cached for one second. */
    void begin() {
        long millis = System.currentTimeMillis();
        long second = millis / 1000;
        if (second != timeOf) {
            timeOf = second;
            String text = Instant.ofEpochSecond(second).toString();
            time = text.substring(0, text.length() - 1);
        }
        out.append("{\"ts\":\"").append(time);
        thousandths(millis % 1000);
        out.append("Z\"");
        text("edge_id", edgeId);
    }

    void end() {
        out.append("}\n");
    }

    byte[] take() {
        byte[] bytes = out.toString().getBytes(StandardCharsets.US_ASCII);
        out.setLength(0);
        return bytes;
    }

    public JsonLines number(String name, long value) {
        name(name).append(value);
        return this;
    }

    /** Adds a duration in milliseconds, unless it is negative. */
    public JsonLines millis(String name, long nanos) {
        if (nanos >= 0) {
            long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
            name(name).append(micros / 1000);
            thousandths(micros % 1000);
        }
        return this;
    }

    /** Adds a string, unless it is empty. Values come from clients, so everything except printable ASCII is escaped. */
    public JsonLines text(String name, CharSequence value) {
        if (value.isEmpty()) {
            return this;
        }
        name(name).append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                out.append("\\u").append(HEX.toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
        return this;
    }

    public JsonLines client(InetSocketAddress client) {
        return text("client", address(client.getAddress()).getHostAddress()).number("client_port", client.getPort());
    }

    private StringBuilder name(String name) {
        return out.append(",\"").append(name).append("\":");
    }

    private void thousandths(long rest) {
        out.append('.')
                .append((char) ('0' + rest / 100))
                .append((char) ('0' + rest / 10 % 10))
                .append((char) ('0' + rest % 10));
    }

    /**
     * Returns the address, truncated to /48 or /24 if so configured. Such a prefix identifies a site rather than a
     * person.
     */
    private InetAddress address(InetAddress client) {
        if (!truncateAddresses) {
            return client;
        }
        byte[] bytes = client.getAddress();
        Arrays.fill(bytes, bytes.length == 16 ? 6 : 3, bytes.length, (byte) 0);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid address length: " + bytes.length + " bytes", e);
        }
    }
}
