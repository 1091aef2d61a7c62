package dev.vt.control.framework.http;

import java.time.Duration;

/**
 * The timeouts that protect the server from slow clients.
 *
 * @param read the longest pause within a request
 * @param request the time allowed for the headers, and again for the body
 * @param write a client that reads nothing for this long is disconnected; it can resume its stream with a cursor
 * @param idle the time allowed between requests, and for the request line
 */
public record ClientTimeouts(Duration read, Duration request, Duration write, Duration idle) {
    public static final ClientTimeouts DEFAULT = new ClientTimeouts(
            Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(30), Duration.ofMinutes(2));
}
