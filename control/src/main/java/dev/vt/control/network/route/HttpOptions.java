package dev.vt.control.network.route;

import dev.vt.api.edge.EdgeTable;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.manifest.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an edge does with the requests of an HTTP route besides forwarding them. False, 0 and empty values turn an option off.
 *
 * @param passwordSha256 the hash of a random password, in hexadecimal
 * @param redirectTo an origin, such as {@code https://example.com}
 * @param maintenance the text of the maintenance page
 */
@Ref("options")
public record HttpOptions(
        @OmitEmpty boolean stripPrefix,
        @OmitEmpty boolean sticky,
        @OmitEmpty boolean compress,
        @OmitEmpty boolean http2,
        @OmitEmpty @Range(min = 0) long maxBodyBytes,
        @OmitEmpty @Size(max = MAX_ALLOWED) List<@Text(max = 49) String> allow,
        @OmitEmpty @Text(max = 64) String passwordSha256,
        @OmitEmpty @Text(max = 267) String redirectTo,
        @OmitEmpty @Text(max = MAX_MESSAGE) String maintenance,
        @OmitEmpty boolean noindex) {
    static final HttpOptions NONE = new HttpOptions(false, false, false, false, 0, List.of(), "", "", "", false);

    private static final int MAX_ALLOWED = 256;
    private static final int MAX_MESSAGE = 500;

    public HttpOptions {
        allow = List.copyOf(allow);
    }

    /** The options in a request. */
    @Ref("RouteOptionsChange")
    @Doc("Only for kind http. An absent option is unchanged; false, 0 or an empty value turns it off.")
    record Change(
            @Doc("Whether the path prefix is removed from the path that the process receives.") @Nullable
            Boolean stripPrefix,

            @Doc("Whether each visitor is sent to the same instance.") @Nullable
            Boolean sticky,

            @Doc("Whether text responses are compressed with gzip.") @Nullable
            Boolean compress,

            @Doc("Whether the process speaks HTTP/2 without TLS, as gRPC servers do.") @Nullable
            Boolean http2,

            @Doc("The size of the largest request body.") @Range(min = 0) @Nullable
            Long maxBodyBytes,

            @Doc("The addresses and CIDR blocks of the visitors that are served.") @Size(max = MAX_ALLOWED) @Nullable
            List<String> allow,

            @Doc(
                    "The SHA-256 of the password for basic authentication, in hexadecimal. The event log retains it, so the password must have 128 random bits.")
            @Text(pattern = "^([0-9a-f]{64})?$")
            @Nullable
            String passwordSha256,

            @Doc(
                    "An origin, such as https://example.com, to which every request is redirected with its path and query.")
            @Text(max = 267)
            @Nullable
            String redirectTo,

            @Doc("The text of a page that answers every request with status 503.") @Text(max = MAX_MESSAGE) @Nullable
            String maintenance,

            @Doc("Whether responses ask search engines not to index them.") @Nullable
            Boolean noindex) {
        HttpOptions applyTo(HttpOptions base) {
            return new HttpOptions(
                    Objects.requireNonNullElse(stripPrefix, base.stripPrefix()),
                    Objects.requireNonNullElse(sticky, base.sticky()),
                    Objects.requireNonNullElse(compress, base.compress()),
                    Objects.requireNonNullElse(http2, base.http2()),
                    Objects.requireNonNullElse(maxBodyBytes, base.maxBodyBytes()),
                    Objects.requireNonNullElse(allow, base.allow()),
                    Objects.requireNonNullElse(passwordSha256, base.passwordSha256()),
                    Objects.requireNonNullElse(redirectTo, base.redirectTo()),
                    Objects.requireNonNullElse(maintenance, base.maintenance()),
                    Objects.requireNonNullElse(noindex, base.noindex()));
        }
    }

    /** The options in a response. */
    @Ref("RouteOptions")
    @Doc("The options of an http route. Those that are off are absent.")
    record Shown(
            @OmitEmpty boolean stripPrefix,
            @OmitEmpty boolean sticky,
            @OmitEmpty boolean compress,
            @OmitEmpty boolean http2,
            @OmitEmpty @Range(min = 0) long maxBodyBytes,
            @OmitEmpty List<String> allow,
            @OmitEmpty boolean passwordProtected,
            @OmitEmpty String redirectTo,
            @OmitEmpty String maintenance,
            @OmitEmpty boolean noindex) {}

    Shown shown() {
        return new Shown(
                stripPrefix,
                sticky,
                compress,
                http2,
                maxBodyBytes,
                allow,
                !passwordSha256.isEmpty(),
                redirectTo,
                maintenance,
                noindex);
    }

    /** Returns these options with the password, noindex and the maintenance page of others. A manifest cannot express those. */
    HttpOptions withSwitchesOf(HttpOptions others) {
        return new HttpOptions(
                stripPrefix,
                sticky,
                compress,
                http2,
                maxBodyBytes,
                allow,
                others.passwordSha256,
                redirectTo,
                others.maintenance,
                others.noindex);
    }

    HttpOptions unlisted(String password) {
        return new HttpOptions(
                stripPrefix, sticky, compress, http2, maxBodyBytes, allow, password, redirectTo, maintenance, true);
    }

    /** Describes the options that a manifest sets, in its terms. */
    public String summary() {
        List<String> parts = new ArrayList<>();
        if (stripPrefix) {
            parts.add("strip_prefix");
        }
        if (sticky) {
            parts.add("sticky");
        }
        if (compress) {
            parts.add("compress");
        }
        if (http2) {
            parts.add("http2");
        }
        if (maxBodyBytes > 0) {
            parts.add("max_body " + Sizes.text(maxBodyBytes));
        }
        if (!allow.isEmpty()) {
            parts.add("allow " + String.join(" ", allow));
        }
        if (!redirectTo.isEmpty()) {
            parts.add("redirect to " + redirectTo);
        }
        return "[" + String.join(", ", parts) + "]";
    }

    public EdgeTable.HttpOptions forEdges() {
        return new EdgeTable.HttpOptions(
                stripPrefix ? true : null,
                sticky ? true : null,
                compress ? true : null,
                http2 ? true : null,
                maxBodyBytes == 0 ? null : maxBodyBytes,
                allow.isEmpty() ? null : allow,
                passwordSha256.isEmpty() ? null : passwordSha256,
                redirectTo.isEmpty() ? null : redirectTo,
                maintenance.isEmpty() ? null : maintenance,
                noindex ? true : null);
    }
}
