package dev.vt.edge.table;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes of one port by normalized server name; a route without a name has the empty key. Immutable and sharded:
 * changing one name copies only its shard, so the cost stays low with ten thousand names.
 */
public final class RouteNames {
    /** A power of two. */
    private static final int PARTS = 256;

    static final RouteNames NONE = new RouteNames(emptyParts(), 0);

    private final Map<String, Route>[] parts;
    private final int size;

    private RouteNames(Map<String, Route>[] parts, int size) {
        this.parts = parts;
        this.size = size;
    }

    private static Map<String, Route>[] emptyParts() {
        @SuppressWarnings({"unchecked", "rawtypes"})
        Map<String, Route>[] parts = new Map[PARTS];
        Arrays.fill(parts, Map.of());
        return parts;
    }

    static RouteNames only(Route route) {
        Edit edit = NONE.edit();
        edit.put(route.hostname(), route);
        return edit.done();
    }

    /**
     * Uses the upper bits of a multiplicative hash, because each shard's map uses the lower bits (Knuth, The Art of
     * Computer Programming 3, 6.4).
     */
    private static int part(String name) {
        return (name.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - Integer.numberOfTrailingZeros(PARTS));
    }

    public @Nullable Route get(String name) {
        return parts[part(name)].get(name);
    }

    public int size() {
        return size;
    }

    public Stream<Route> routes() {
        return Arrays.stream(parts).flatMap(part -> part.values().stream());
    }

    /** Starts a modified copy. */
    Edit edit() {
        return new Edit(this);
    }

    /** A copy-on-write builder. Used by one thread, and not after {@link #done}. */
    static final class Edit {
        private final Map<String, Route>[] parts;
        private final BitSet copied = new BitSet(PARTS);
        private int size;

        private Edit(RouteNames before) {
            this.parts = before.parts.clone();
            this.size = before.size;
        }

        /** @return the route that had the name */
        @Nullable
        Route put(String name, Route route) {
            Route old = own(name).put(name, route);
            size += old == null ? 1 : 0;
            return old;
        }

        void remove(String name) {
            size -= own(name).remove(name) == null ? 0 : 1;
        }

        private Map<String, Route> own(String name) {
            int index = part(name);
            if (!copied.get(index)) {
                copied.set(index);
                parts[index] = new HashMap<>(parts[index]);
            }
            return parts[index];
        }

        RouteNames done() {
            return new RouteNames(parts, size);
        }
    }
}
