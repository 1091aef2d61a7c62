package dev.vt.images.client;

import java.time.Duration;
import java.util.Set;

/**
 * Client settings that apply to all registries.
 *
 * @param plainHttpHosts {@code host[:port]} of registries and redirect targets that use HTTP without TLS
 * @param stallTimeout a request or transfer that receives nothing for this long is aborted
 */
public record RegistryOptions(Set<String> plainHttpHosts, Duration stallTimeout) {
    public RegistryOptions {
        plainHttpHosts = Set.copyOf(plainHttpHosts);
    }

    /** For a server: with {@link Retries#brief}, a silent registry is reported before the API client's 30 s timeout. */
    public static RegistryOptions forApiCalls(Set<String> plainHttpHosts) {
        return new RegistryOptions(plainHttpHosts, Duration.ofSeconds(12));
    }

    public static RegistryOptions withPlainHttp(Set<String> hosts) {
        return new RegistryOptions(hosts, Duration.ofSeconds(60));
    }
}
