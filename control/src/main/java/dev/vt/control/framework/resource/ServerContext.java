package dev.vt.control.framework.resource;

import dev.vt.kernel.IdSource;
import java.security.SecureRandom;
import java.time.Clock;

/**
 * The services that every domain is built on.
 *
 * @param state reads the views
 * @param mutations changes state on behalf of an API call
 * @param system changes state on behalf of the server or a machine
 * @param leadership reports whether this server is the leader
 */
public record ServerContext(
        StateReader state,
        Mutations mutations,
        SystemMutations system,
        Leadership leadership,
        Clock clock,
        SecureRandom random,
        IdSource ids) {}
