package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.kernel.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates responses and accepted requests against the OpenAPI document: an undeclared status, media type or field
 * fails the test. To that end the object schemas are closed here; real clients must tolerate unknown fields.
 */
public final class Contract {
    private static final String ID = "urn:vt:openapi";

    /** Shared by all servers in the JVM, because it is slow to build and takes 25 MB. */
    private static @Nullable Compiled shared;

    private final JsonNode document;
    private final List<Endpoint> endpoints;
    private final Compiled compiled;
    private final Set<String> exercised = new TreeSet<>();

    Contract(Supplier<ObjectNode> openApi, List<Endpoint> endpoints) {
        this.compiled = compiled(openApi);
        this.document = compiled.document();
        this.endpoints = endpoints;
    }

    private static synchronized Compiled compiled(Supplier<ObjectNode> openApi) {
        Compiled made = shared;
        if (made == null) {
            made = Compiled.of(openApi.get());
            shared = made;
        }
        return made;
    }

    /** @param root loaded once: the registry would parse and retain a copy of the document for each pointer */
    private record Compiled(JsonNode document, Schema root, Map<String, Schema> schemas) {
        static Compiled of(ObjectNode openApi) {
            ObjectNode closed = openApi.deepCopy();
            close(closed.path("paths"));
            close(closed.path("components"));
            return new Compiled(
                    closed,
                    SchemaRegistry.withDefaultDialect(
                                    SpecificationVersion.DRAFT_2020_12,
                                    builder -> builder.schemas(Map.of(ID, closed.toString())))
                            .getSchema(SchemaLocation.of(ID)),
                    new ConcurrentHashMap<>());
        }

        Schema schema(String pointer) {
            return schemas.computeIfAbsent(pointer, p -> root.getSubSchema(SchemaLocation.Fragment.of(p)));
        }
    }

    /** Forbids additional properties in object schemas that list properties and do not mention additional ones. */
    private static void close(JsonNode node) {
        if (node instanceof ObjectNode object
                && object.path("properties").isObject()
                && !object.has("additionalProperties")
                && !object.has("allOf")) {
            object.put("additionalProperties", false);
        }
        node.forEach(Contract::close);
    }

    /** Operations and statuses seen so far, as {@code apps.create 201}. */
    public Set<String> exercised() {
        synchronized (exercised) {
            return new TreeSet<>(exercised);
        }
    }

    void check(String method, String path, byte @Nullable [] request, TestReply reply) {
        if (reply.header("Content-Type").startsWith("application/problem+json")) {
            checkProblem(reply);
            return;
        }
        Optional<Endpoint> endpoint = find(method, path.split("\\?", 2)[0]);
        if (endpoint.isEmpty()) {
            return;
        }
        synchronized (exercised) {
            exercised.add(endpoint.get().operation() + " " + reply.status());
        }
        String operation = "/paths/" + escape(endpoint.get().path().text()) + "/" + method.toLowerCase(Locale.ROOT);
        String mediaType = reply.header("Content-Type").split(";", 2)[0];
        String response = resolve(operation + "/responses/" + reply.status());
        assertThat(document.at(response).isMissingNode())
                .as("%s %s answers %s, which %s does not declare", method, path, reply.status(), operation)
                .isFalse();
        String content = response + "/content/" + escape(mediaType);
        if (!mediaType.endsWith("json")) {
            assertThat(document.at(content).isMissingNode())
                    .as("%s %s answers %s, which is not declared", method, path, mediaType)
                    .isFalse();
            return;
        }
        validate(content + "/schema", reply.body(), "answer of " + method + " " + path);
        boolean binary =
                document.at(resolve(operation + "/requestBody") + "/content").has("application/octet-stream");
        if (request != null && !binary && reply.status() < 300) {
            validate(
                    resolve(operation + "/requestBody") + "/content/application~1json/schema",
                    request,
                    "request " + method + " " + path);
        }
    }

    private void checkProblem(TestReply reply) {
        validate("/components/schemas/Problem", reply.body(), "problem");
        JsonNode problem = reply.json();
        ErrorCode code = ErrorCode.of(problem.path("code").asText()).orElseThrow();
        assertThat(reply.status()).isEqualTo(code.status());
        assertThat(problem.path("status").asInt()).isEqualTo(code.status());
        assertThat(problem.path("type").asText()).isEqualTo("urn:vt:error:" + code.code());
        assertThat(problem.path("request_id").asText()).isEqualTo(reply.header("X-Request-Id"));
    }

    private Optional<Endpoint> find(String method, String path) {
        List<String> segments = List.of(path.substring(1).split("/", -1));
        return endpoints.stream()
                .filter(e -> e.method().name().equals(method)
                        && e.path().match(segments).isPresent())
                .max((a, b) -> Long.compare(literals(a), literals(b)));
    }

    private static long literals(Endpoint endpoint) {
        return endpoint.path().segments().stream()
                .filter(segment -> !segment.startsWith("{"))
                .count();
    }

    /** Follows one reference. */
    private String resolve(String pointer) {
        JsonNode node = document.at(pointer);
        return node.has("$ref") ? node.get("$ref").asText().substring(1) : pointer;
    }

    private void validate(String pointer, byte[] content, String what) {
        assertThat(document.at(pointer).isMissingNode())
                .as("%s: the contract has no %s", what, pointer)
                .isFalse();
        List<Error> errors =
                compiled.schema(pointer).validate(new String(content, StandardCharsets.UTF_8), InputFormat.JSON);
        assertThat(errors)
                .as("%s does not fit %s: %s", what, pointer, new String(content, StandardCharsets.UTF_8))
                .isEmpty();
    }

    private static String escape(String segment) {
        return segment.replace("~", "~0").replace("/", "~1");
    }
}
