package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The compiled {@link EdgeTable.HttpOptions} of a route. Empty text and an empty list turn an option off.
 *
 * @param maxBodyBytes {@link Long#MAX_VALUE} if there is no limit
 */
public record HttpOptions(
        boolean stripPrefix,
        boolean sticky,
        boolean compress,
        boolean http2,
        long maxBodyBytes,
        AddressList allow,
        String passwordSha256,
        String redirectTo,
        String maintenance,
        boolean noindex) {
    private static final HttpOptions NONE =
            new HttpOptions(false, false, false, false, Long.MAX_VALUE, AddressList.EMPTY, "", "", "", false);

    static HttpOptions compile(String routeId, EdgeTable.@Nullable HttpOptions source) {
        if (source == null) {
            return NONE;
        }
        return new HttpOptions(
                Boolean.TRUE.equals(source.stripPrefix()),
                Boolean.TRUE.equals(source.sticky()),
                Boolean.TRUE.equals(source.compress()),
                Boolean.TRUE.equals(source.http2()),
                Objects.requireNonNullElse(source.maxBodyBytes(), Long.MAX_VALUE),
                AddressList.parse("the allow list of route " + routeId, source.allow()),
                Objects.requireNonNullElse(source.passwordSha256(), ""),
                Objects.requireNonNullElse(source.redirectTo(), ""),
                Objects.requireNonNullElse(source.maintenance(), ""),
                Boolean.TRUE.equals(source.noindex()));
    }
}
