package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A node's report that no interface of its host has the address that the cluster uses for it. That is normal behind NAT.
 *
 * @param replacement the only address of the same family on the interface that used to have it; absent if the host never had
 *     the address, or the interface has none or several
 * @param source the source address of the host's route to a server
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MissingAddress(
        String address,
        @Nullable String replacement,
        @Nullable String source) {
    /** Its key in the observed state of a heartbeat. */
    public static final String FIELD = "missing_address";
}
