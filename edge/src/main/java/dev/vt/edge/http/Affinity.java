package dev.vt.edge.http;

import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Route;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a visitor of a sticky route on one instance: the one in their cookie, or else the one that their address ranks highest in the nearest
 * region. Every edge of a region makes the same choice, and clients without cookies are sticky too. Pure.
 */
final class Affinity {
    private final String cookieName;
    private final String requested;
    private final int addressHash;

    Affinity(Route route, HttpHeaders request, InetAddress visitor) {
        cookieName = "vt_instance_" + HexFormat.of().toHexDigits(route.id().hashCode());
        addressHash = Arrays.hashCode(visitor.getAddress());
        requested = request.getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(cookie -> cookie.name().equals(cookieName))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
    }

    /** The cookie holds in any region that responds. Returns null if all backends are ejected or unreachable. */
    @Nullable
    Backend choose(Route route, long now) {
        return route.backends().stream()
                .filter(backend -> backend.instanceId().equals(requested)
                        && !backend.state().isOut(now)
                        && !backend.region().isSilent())
                .findFirst()
                .or(() -> route.tiers().stream()
                        .flatMap(tier -> highest(tier, now).stream())
                        .findFirst())
                .orElse(null);
    }

    private Optional<Backend> highest(List<Backend> backends, long now) {
        return backends.stream()
                .filter(backend -> !backend.state().isOut(now))
                .max(Comparator.comparingLong(this::rank));
    }

    /** Rendezvous hashing: a change of the instances moves as few visitors as possible. */
    private long rank(Backend backend) {

        return new SplittableRandom(
                        (long) addressHash << 32 ^ backend.instanceId().hashCode())
                .nextLong();
    }

    /** Sets the cookie, unless the visitor already has it. */
    void remember(String instanceId, HttpHeaders response) {
        if (!instanceId.equals(requested)) {
            response.add(
                    HttpHeaderNames.SET_COOKIE,
                    cookieName + "=" + instanceId + "; Path=/; Secure; HttpOnly; SameSite=Lax");
        }
    }
}
