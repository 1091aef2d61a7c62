package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Reply;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a mutation, from which its response is built. It is also the content of the idempotency record, so it
 * never contains a secret.
 *
 * @param requestHash SHA-256 of the method, path and canonical body
 * @param batchId used to find the event id when the request is replayed
 * @param changed whether events were appended
 * @param at the time in RFC 3339 format
 * @param version the version of the target resource after this request; the resource may be newer by the time of the
 *     response
 * @param secretShown whether the first response contained a one-time secret
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
record MutationResult(
        String requestHash,
        String batchId,
        boolean changed,
        int status,
        String operation,
        String requestId,
        String at,
        Map<String, String> ids,
        List<Change> changes,
        @Nullable String waitKind,
        @Nullable String waitId,
        @Nullable String resourceId,
        @Nullable Integer version,
        boolean secretShown) {
    MutationResult {
        changes = List.copyOf(changes);
    }

    static MutationResult of(Draft draft, String requestHash, String operation, String requestId) {
        boolean changed = !draft.events().isEmpty();
        return new MutationResult(
                requestHash,
                draft.batchId(),
                changed,
                changed ? draft.status() : 200,
                operation,
                requestId,
                draft.now().toString(),
                draft.resultIds(),
                changed ? draft.changes() : List.of(),
                draft.waitKind(),
                draft.waitId(),
                draft.resourceId(),
                draft.writtenVersion(),
                draft.oneTimeSecret() != null);
    }

    static MutationResult parse(byte[] content) {
        return Json.read(content, MutationResult.class);
    }

    byte[] bytes() {
        return Json.bytes(this);
    }

    /**
     * @param receiptStatus {@code applied}, {@code unchanged} or {@code replayed}
     * @param secret the one-time secret; only the first response has it
     */
    Reply reply(String receiptStatus, @Nullable Long eventId, @Nullable String secret, ResourceReader reader) {
        ObjectNode body = Json.object();
        Optional<ObjectNode> resource = Optional.ofNullable(resourceId).flatMap(reader::read);
        body.set("resource", resource.orElse(null));
        body.set("receipt", receipt(receiptStatus, eventId));
        if (secretShown) {
            body.put("secret", secret);
        }
        Reply.Document document = new Reply.Document(status, body, Map.of());
        if (eventId != null) {
            document = document.withHeader("Vt-Event-Id", eventId.toString());
        }
        if (resource.isPresent() && resource.get().has("resource_version")) {
            // Use the version that this request wrote, so that a client with this ETag cannot overwrite a later write.
            long seen = resource.get().get("resource_version").asLong();
            document = document.withHeader("ETag", Reply.etag(version == null ? seen : version));
        }
        return document;
    }

    private ObjectNode receipt(String receiptStatus, @Nullable Long eventId) {
        ObjectNode out = Json.object();
        out.put("operation", operation);
        out.put("status", receiptStatus);
        out.put("request_id", requestId);
        out.put("event_id", eventId);
        out.put("at", at);
        ObjectNode idsNode = out.putObject("ids");
        ids.forEach(idsNode::put);
        var changesNode = out.putArray("changes");
        changes.forEach(change -> changesNode.add(Json.toTree(change)));
        if (waitKind == null || waitId == null) {
            out.putNull("wait");
        } else {
            out.putObject("wait").put("kind", waitKind).put("id", waitId);
        }
        return out;
    }
}
