package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The requested page of a list. Pagination is by key, so an item that exists throughout the listing appears exactly
 * once.
 *
 * @param limit 1 to 200
 * @param after the last key of the previous page, or null
 * @param binding a digest of the path, filters and order, which ties a cursor to its list
 */
public record PageRequest(int limit, @Nullable String after, boolean descending, String binding) {
    /** The query parameters that every list accepts. */
    public static final Set<String> PARAMETERS = Set.of("limit", "cursor", "order");

    private static final int DEFAULT_LIMIT = 50;
    static final int MAX_LIMIT = 200;

    static PageRequest of(String path, Map<String, List<String>> query, int maxItems) {
        // A client that asks for more than the configured page size gets a shorter page, and follows its cursor.
        int limit = Math.min(single(query, "limit").map(PageRequest::limit).orElse(DEFAULT_LIMIT), maxItems);
        String order = single(query, "order").orElse("asc");
        new Checks().oneOf("order", order, Set.of("asc", "desc")).done();
        Map<String, List<String>> filters = new TreeMap<>(query);
        filters.remove("limit");
        filters.remove("cursor");
        String binding = Digests.sha256Hex((path + "?" + filters + order).getBytes(StandardCharsets.UTF_8))
                .substring(0, 16);
        String after = single(query, "cursor").map(c -> decode(c, binding)).orElse(null);
        return new PageRequest(limit, after, order.equals("desc"), binding);
    }

    /** The cursor of the page after the item with this key. */
    public String cursorAfter(String key) {
        ObjectNode cursor = Json.object().put("k", key).put("b", binding);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(cursor));
    }

    private static String decode(String cursor, String binding) {
        try {
            JsonNode decoded = Json.parse(Base64.getUrlDecoder().decode(cursor));
            if (decoded.path("b").asText().equals(binding) && decoded.path("k").isTextual()) {
                return decoded.path("k").textValue();
            }
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
        throw invalid();
    }

    private static ProblemException invalid() {
        return new ProblemException(Problem.of(
                        ErrorCode.CURSOR_INVALID,
                        "the cursor is invalid, or was issued for a different list, filter or order")
                .withHint("start the list again without a cursor"));
    }

    private static int limit(String text) {
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException e) {
            value = -1;
        }
        new Checks().between("limit", value, 1, MAX_LIMIT).done();
        return (int) value;
    }

    private static Optional<String> single(Map<String, List<String>> query, String name) {
        List<String> values = query.getOrDefault(name, List.of());
        new Checks()
                .that(values.size() <= 1, name, "must not be given more than once")
                .done();
        return values.stream().findFirst();
    }
}
