package dev.vt.runtime.firecracker;

import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An HTTP/1.1 response (RFC 9112) in the subset that Firecracker sends: a status line, header fields and a body with a
 * Content-Length. Anything else is rejected, because a guest may have compromised the process.
 */
record ApiResponse(int status, byte[] body) {
    static final int MAX_HEAD = 8 << 10;
    static final int MAX_BODY = 64 << 10;
    private static final int MAX_FAULT = 512;
    private static final byte[] END_OF_HEAD = {'\r', '\n', '\r', '\n'};

    /**
     * Parses a response once it is complete.
     *
     * @param length the number of bytes received so far
     * @return empty if more bytes are needed
     * @throws IOException if the response is malformed or exceeds the limits
     */
    static Optional<ApiResponse> parse(byte[] bytes, int length) throws IOException {
        int end = endOfHead(bytes, Math.min(length, MAX_HEAD));
        if (end < 0) {
            if (length >= MAX_HEAD) {
                throw new IOException("the response header is too long");
            }
            return Optional.empty();
        }
        String[] lines = new String(bytes, 0, end, StandardCharsets.ISO_8859_1).split("\r\n", -1);
        int status = status(lines[0]);
        int size = 0;
        for (int i = 1; i < lines.length; i++) {
            int colon = lines[i].indexOf(':');
            if (colon <= 0) {
                throw new IOException("the response has a malformed header line");
            }
            String name = lines[i].substring(0, colon).toLowerCase(Locale.ROOT);
            if (name.equals("transfer-encoding")) {
                throw new IOException("the response has a transfer encoding");
            }
            if (name.equals("content-length")) {
                size = size(lines[i].substring(colon + 1).strip());
            }
        }
        int from = end + END_OF_HEAD.length;
        return length - from < size
                ? Optional.empty()
                : Optional.of(new ApiResponse(status, Arrays.copyOfRange(bytes, from, from + size)));
    }

    private static int endOfHead(byte[] bytes, int limit) {
        for (int at = 0; at + END_OF_HEAD.length <= limit; at++) {
            if (Arrays.equals(bytes, at, at + END_OF_HEAD.length, END_OF_HEAD, 0, END_OF_HEAD.length)) {
                return at;
            }
        }
        return -1;
    }

    private static int status(String line) throws IOException {
        if (!line.matches("HTTP/1\\.[01] [1-5][0-9][0-9]( .*)?")) {
            throw new IOException("the response does not start with a status line");
        }
        return Integer.parseInt(line.substring(9, 12));
    }

    private static int size(String text) throws IOException {
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > MAX_BODY) {
            throw new IOException("the response body is longer than " + MAX_BODY + " bytes");
        }
        return Integer.parseInt(text);
    }

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns Firecracker's error message, limited to 512 printable characters. */
    String fault() {
        String text;
        try {
            text = Json.parse(body).path("fault_message").asText();
        } catch (IllegalArgumentException e) {
            text = "no reason given";
        }
        return text.substring(0, Math.min(text.length(), MAX_FAULT)).replaceAll("[^\\x20-\\x7e]", "?");
    }
}
