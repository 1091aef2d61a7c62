package dev.vt.control.compute.log;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * A reader's position in each instance of its query: the {@code boot:seq} of the last record. It is valid only with the
 * same filters. Mutable; used by one thread.
 */
final class LogCursor {
    private final String filters;
    private final Map<String, String> after = new TreeMap<>();

    private LogCursor(String filters) {
        this.filters = filters;
    }

    /** @param filters a canonical form of all filters that select records */
    static LogCursor start(String filters) {
        return new LogCursor(
                Digests.sha256Hex(filters.getBytes(StandardCharsets.UTF_8)).substring(0, 16));
    }

    /** @throws ProblemException {@code cursor_invalid} */
    static LogCursor parse(String text, String filters) {
        LogCursor cursor = start(filters);
        try {
            JsonNode document = Json.parse(Base64.getUrlDecoder().decode(text));
            if (document.path("f").asText().equals(cursor.filters)) {
                document.path("a")
                        .properties()
                        .forEach(entry -> cursor.after.put(
                                entry.getKey(), entry.getValue().asText()));
                return cursor;
            }
        } catch (IllegalArgumentException malformed) {
            // Fall through to the refusal: a cursor is opaque, so malformed and foreign ones get the same error.
        }
        throw new ProblemException(Problem.of(ErrorCode.CURSOR_INVALID, "the cursor does not belong to this query")
                .withHint("start again without a cursor"));
    }

    Map<String, String> after() {
        return Map.copyOf(after);
    }

    LogCursor copy() {
        LogCursor copy = new LogCursor(filters);
        copy.after.putAll(after);
        return copy;
    }

    boolean isStart() {
        return after.isEmpty();
    }

    void passed(ObjectNode record) {
        String instance = record.path("instance_id").asText();
        // A gap record advances the cursor to the last sequence number that it covers.
        long last = record.path("seq").asLong(record.path("to_seq").asLong());
        if (!instance.isEmpty() && last > 0) {
            after.put(instance, record.path("boot_id").asText() + ":" + last);
        }
    }

    String text() {
        ObjectNode document = Json.object().put("f", filters);
        ObjectNode positions = document.putObject("a");
        after.forEach(positions::put);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(document));
    }
}
