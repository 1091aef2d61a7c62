package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A handler's response. */
public sealed interface Reply {
    /** A JSON document with these extra headers. */
    record Document(int status, JsonNode body, Map<String, String> headers) implements Reply {
        public Document {
            headers = Map.copyOf(headers);
        }

        public Document withHeader(String name, String value) {
            Map<String, String> more = new TreeMap<>(headers);
            more.put(name, value);
            return new Document(status, body, more);
        }
    }

    /** Bytes of another media type. */
    record Bytes(int status, String contentType, byte[] content) implements Reply {}

    /**
     * A file. A failure before its first byte becomes the response; a later one drops the connection, so that the client sees an
     * incomplete body.
     *
     * @param fileName only letters, digits, dots, hyphens and underscores
     * @param bytes the length; −1 if it is unknown
     * @param content called at most once; the server closes the stream
     */
    record Download(String fileName, long bytes, Supplier<InputStream> content) implements Reply {
        public Download(String fileName, Supplier<InputStream> content) {
            this(fileName, -1, content);
        }
    }

    /**
     * A stream of SSE, or of NDJSON if the client asks for it. The body runs on the connection's thread until it
     * returns.
     *
     * @param release always runs once, even if the body never does
     */
    record Stream(StreamBody body, Runnable release) implements Reply {}

    static Document ok(JsonNode body) {
        return new Document(200, body, Map.of());
    }

    /** Returns a 200 response for one resource, with its {@code resource_version} as the ETag. */
    static Document resource(ObjectNode resource) {
        return ok(resource)
                .withHeader("ETag", etag(resource.path("resource_version").asLong()));
    }

    static Document page(List<? extends JsonNode> items, @Nullable String nextCursor) {
        ObjectNode body = Json.object();
        ArrayNode array = body.putArray("items");
        items.forEach(array::add);
        body.put("next_cursor", nextCursor);
        return ok(body);
    }

    static Reply stream(StreamBody body) {
        return new Stream(body, () -> {});
    }

    static String etag(long resourceVersion) {
        return "\"" + resourceVersion + "\"";
    }
}
