package dev.vt.control.framework.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.SchemaGenerator;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.kernel.Json;
import java.util.EnumSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Generates the OpenAPI fragment of a resource from the {@link Signature} of each endpoint. A test writes the result to {@code api/openapi} and
 * checks it; the server only loads that file.
 */
public final class FragmentGenerator {
    private final @Nullable ResourceType<?> type;
    private final SchemaGenerator schemas = SchemaGenerator.forApi();
    private final ObjectNode responses = Json.object();

    private FragmentGenerator(@Nullable ResourceType<?> type) {
        this.type = type;
    }

    /** @throws IllegalArgumentException if an endpoint has no signature */
    public static ObjectNode generate(Feature feature) {
        FragmentGenerator generator =
                new FragmentGenerator(feature instanceof ResourceFeature<?, ?> resource ? resource.type() : null);
        ObjectNode fragment = Json.object();
        for (Endpoint endpoint : feature.endpoints()) {
            fragment.withObjectProperty("paths")
                    .withObjectProperty(endpoint.path().text())
                    .set(endpoint.method().name().toLowerCase(Locale.ROOT), generator.operation(endpoint));
        }
        ObjectNode components = fragment.putObject("components");
        components.set("responses", generator.responses);
        components.set("schemas", generator.schemas.definitions());
        return fragment;
    }

    private ObjectNode operation(Endpoint endpoint) {
        Signature signature = endpoint.signature();
        if (signature == null) {
            throw new IllegalArgumentException(endpoint.operation() + " has no signature; see Endpoint.withSignature");
        }
        ObjectNode operation =
                Json.object().put("operationId", endpoint.operation()).put("summary", signature.summary());
        Class<?> request = signature.request();
        if (request != null) {
            boolean patch = signature.kind() == Signature.Kind.MERGE_PATCH
                    || signature.kind() == Signature.Kind.START_MERGE_PATCH;
            ObjectNode schema = patch ? schemas.mergePatch(request) : schemas.object(request);
            boolean optional = signature.kind() == Signature.Kind.DELETE
                    && schema.path("required").isEmpty();
            ObjectNode body = operation.putObject("requestBody").put("required", !optional);
            body.set("content", content(schema));
        }
        if (signature.kind() == Signature.Kind.UPLOAD) {
            operation.putObject("requestBody").put("required", true).set("content", binary());
        }
        Class<?> record = signature.response();
        ObjectNode success = switch (signature.kind()) {
            case GET, UPLOAD -> response("The resource", component(record));
            case DOWNLOAD -> Json.object().put("description", "The file").set("content", binary());
            case STREAM -> stream(record);
            case LIST -> response("One page of results", page(record));
            case CREATE, UPDATE, MERGE_PATCH, START, START_MERGE_PATCH -> mutation(record);
            case CREATE_WITH_SECRET -> mutationWithSecret(record);
            case DELETE -> response("The receipt of the deletion", schemas.reference("NoResource"));
        };
        ObjectNode statuses = operation.putObject("responses").set("200", success);
        if (signature.kind() == Signature.Kind.CREATE || signature.kind() == Signature.Kind.CREATE_WITH_SECRET) {
            statuses.set("201", success);
        } else if (signature.kind() == Signature.Kind.START || signature.kind() == Signature.Kind.START_MERGE_PATCH) {
            statuses.set("202", success);
        }
        return operation;
    }

    private ObjectNode stream(Class<?> record) {
        component(record);
        ObjectNode text = Json.object().set("schema", Json.object().put("type", "string"));
        ObjectNode response = Json.object()
                .put("description", "A stream of " + name(record) + " objects, each with the fields type and ts");
        response.putObject("content").<ObjectNode>set("text/event-stream", text).set("application/x-ndjson", text);
        return response;
    }

    private ObjectNode page(Class<?> record) {
        ObjectNode items = Json.object().put("type", "array").set("items", component(record));
        return pair("items", items, "next_cursor", schemas.reference("NextCursor"));
    }

    private ObjectNode mutation(Class<?> record) {
        String name = name(record) + "Mutation";
        ObjectNode schema = resourceAndReceipt(record);
        if (!definedElsewhere(record)) {
            responses.set(name, response("The resource and the receipt", schema));
        }
        return Json.object().put("$ref", "#/components/responses/" + name);
    }

    private ObjectNode mutationWithSecret(Class<?> record) {
        ObjectNode schema = resourceAndReceipt(record);
        ObjectNode secret = schema.withObjectProperty("properties").putObject("secret");
        secret.putArray("type").add("string").add("null");
        secret.put("description", "Shown only once; null in an idempotent replay.");
        return response("The resource, the receipt, and the resource's secret if it has one", schema);
    }

    private ObjectNode resourceAndReceipt(Class<?> record) {
        return pair("resource", SchemaGenerator.orNull(component(record)), "receipt", schemas.reference("Receipt"));
    }

    private ObjectNode component(Class<?> record) {
        if (definedElsewhere(record)) {
            return schemas.reference(name(record));
        }
        ObjectNode schema = schemas.object(record);
        // The released schemas of cluster resources list the owner ids as optional, so those stay.
        if (type != null && record == type.response() && type.scope() != Scope.CLUSTER) {
            // A resource has the ids of its scope and of the levels above, and no others.
            for (Scope level : EnumSet.range(Scope.ORG, Scope.ENV)) {
                if (level.compareTo(type.scope()) <= 0) {
                    schema.withArrayProperty("required").add(level.idField());
                } else {
                    schema.withObjectProperty("properties").remove(level.idField());
                }
            }
        }
        return schemas.define(name(record), schema);
    }

    /** The fragment of a resource's own feature defines its schema and its mutation response. */
    private boolean definedElsewhere(Class<?> record) {
        return Resource.class.isAssignableFrom(record) && (type == null || record != type.response());
    }

    private static String name(Class<?> record) {
        Schema.Ref ref = record.getAnnotation(Schema.Ref.class);
        return ref == null ? record.getSimpleName() : ref.value();
    }

    /** Returns the schema of an object with two required fields. */
    private static ObjectNode pair(String first, ObjectNode firstSchema, String second, ObjectNode secondSchema) {
        ObjectNode schema = Json.object().put("type", "object");
        schema.putObject("properties").<ObjectNode>set(first, firstSchema).set(second, secondSchema);
        schema.putArray("required").add(first).add(second);
        return schema;
    }

    private static ObjectNode response(String description, ObjectNode schema) {
        return Json.object().put("description", description).set("content", content(schema));
    }

    private static ObjectNode binary() {
        ObjectNode content = Json.object();
        content.putObject("application/octet-stream")
                .putObject("schema")
                .put("type", "string")
                .put("format", "binary");
        return content;
    }

    private static ObjectNode content(ObjectNode schema) {
        return Json.object().set("application/json", Json.object().set("schema", schema));
    }
}
