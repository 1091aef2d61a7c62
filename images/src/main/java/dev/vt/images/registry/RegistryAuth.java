package dev.vt.images.registry;

import java.util.Optional;

/** Authenticates registry requests. Called concurrently, once per request. */
@FunctionalInterface
public interface RegistryAuth {
    /**
     * @param token the password of Basic credentials (any user name) or the Bearer token
     * @return the caller's permissions; empty if the token is not valid
     */
    Optional<RegistryAccess> authenticate(byte[] token);
}
