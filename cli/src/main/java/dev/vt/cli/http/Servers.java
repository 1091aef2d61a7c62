package dev.vt.cli.http;

import java.util.Arrays;
import java.util.List;

/**
 * The URLs of a control plane's servers, and which one is in use. Any server can handle any request. Not thread-safe.
 */
public final class Servers {
    private final List<String> addresses;
    private int current;

    private Servers(List<String> addresses) {
        this.addresses = addresses;
    }

    /** @param text comma-separated URLs, for example {@code https://a.example.com,https://b.example.com} */
    public static Servers of(String text) {
        List<String> addresses = Arrays.stream(text.split(",", -1))
                .map(address -> address.strip().replaceAll("/+$", ""))
                .filter(address -> !address.isEmpty())
                .toList();
        return new Servers(addresses.isEmpty() ? List.of(text) : addresses);
    }

    /** Returns the URL that identifies the control plane, for example in the credential store. */
    public String first() {
        return addresses.getFirst();
    }

    /** Returns the URL in use. */
    public String current() {
        return addresses.get(current);
    }

    public List<String> all() {
        return addresses;
    }

    public int size() {
        return addresses.size();
    }

    /** Switches to the next server, wrapping around after the last. */
    public void advance() {
        current = (current + 1) % addresses.size();
    }

    @Override
    public String toString() {
        return String.join(", ", addresses);
    }
}
