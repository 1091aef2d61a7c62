package dev.vt.images.client;

/**
 * The connection settings for one registry.
 *
 * @param plainHttp use HTTP without TLS
 * @param guard checks the target of every request, including redirects and token services
 */
public record RegistryRoute(boolean plainHttp, RegistryTrust trust, AddressGuard guard) {
    /** TLS with the system's CAs, to any address. */
    public static final RegistryRoute DEFAULT = unguarded(false, RegistryTrust.SYSTEM);

    /** For a registry that the caller chose itself. */
    public static RegistryRoute unguarded(boolean plainHttp, RegistryTrust trust) {
        return new RegistryRoute(plainHttp, trust, AddressGuard.NONE);
    }
}
