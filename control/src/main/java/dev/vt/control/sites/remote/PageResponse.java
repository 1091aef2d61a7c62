package dev.vt.control.sites.remote;

import org.jspecify.annotations.Nullable;

/**
 * The answer of a host's web server.
 *
 * @param location the target of a redirect
 * @param body its first few kilobytes
 */
public record PageResponse(int status, @Nullable String location, String body) {}
