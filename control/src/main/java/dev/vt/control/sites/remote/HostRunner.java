package dev.vt.control.sites.remote;

import dev.vt.control.sites.host.HostEndpoint;
import dev.vt.control.sites.host.SshKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs programs on hosts. Tests replace it with a fake. Every method blocks, and throws {@link HostException} if a program that it needs is not
 * installed on this server. Thread-safe.
 */
public interface HostRunner {
    /** A host, and the key with which to sign in. */
    record Target(String name, HostEndpoint endpoint, SshKeys.Pair key) {}

    /** The standard streams of a program. They are not closed. */
    record Streams(InputStream in, OutputStream out, OutputStream err) {}

    /** The exit code of ssh if it could not connect. */
    int SSH_FAILED = 255;

    /**
     * Runs {@code playbooks/<name>.yml}. Its output is one JSON event per line.
     *
     * @param stop polled several times a second; once it is true the program and its children are ended
     * @return the exit code
     */
    int playbook(
            Target target, String name, HostRequest request, OutputStream out, OutputStream err, BooleanSupplier stop);

    /** Runs a command as the SSH user. No argument is interpreted by a shell. Returns the exit code. */
    int command(Target target, List<String> argv, Streams streams, BooleanSupplier stop);

    /** Returns the key that the host presents, as {@code <type> <base64>}, regardless of the pinned one. */
    String hostKey(Target target);

    /**
     * Requests a page from the web server at a host's address.
     *
     * @throws IOException with a message for users
     */
    PageResponse page(String address, URI url, Duration timeout) throws IOException;

    /** Deletes the files that a killed server left behind. Called once, at start-up. */
    default void deleteLeftovers() {}
}
