package dev.vt.eventlog.apply;

import dev.vt.eventlog.Batch;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.InvalidEventException;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A validated batch: its sizes are within limits and every payload matches its schema. It is created on the proposer's
 * thread, because validating and canonicalizing payloads is most of the work of an append and does not depend on
 * ordering.
 *
 * @param payloads the RFC 8785 text of each event's payload, which is also the stored form
 * @param bytes the total size of payloads and side records
 */
public record PreparedBatch(Batch batch, List<String> payloads, int bytes) {
    private static final int MAX_PAYLOAD = 64 * 1024;
    private static final int MAX_LARGE_PAYLOAD = 256 * 1024;
    private static final int MAX_BATCH = 4 * 1024 * 1024;
    private static final int MAX_TEXT = 1024;

    public PreparedBatch {
        payloads = List.copyOf(payloads);
    }

    /** @throws InvalidEventException which names the event and the path, never a value */
    public static PreparedBatch of(Batch batch, EventSchemas schemas) {
        List<String> payloads = new ArrayList<>(batch.events().size());
        long total = 0;
        for (int i = 0; i < batch.events().size(); i++) {
            NewEvent event = batch.events().get(i);
            String problem = schemas.problem(event).orElse(null);
            if (problem != null) {
                throw new InvalidEventException("event " + i + ": " + problem);
            }
            String payload = canonical(event, i);
            int size = payload.getBytes(StandardCharsets.UTF_8).length;
            int most = event.type().equals("release.created") || event.type().startsWith("config.")
                    ? MAX_LARGE_PAYLOAD
                    : MAX_PAYLOAD;
            if (size > most) {
                throw new InvalidEventException(
                        "event " + i + ": payload of " + event.type() + " has " + size + " bytes, at most " + most);
            }
            total += size;
            payloads.add(payload);
        }
        for (SideOperation operation : batch.sideOperations()) {
            if (operation instanceof SideOperation.Put put) {
                total += put.content().length;
            }
        }
        if (total > MAX_BATCH) {
            throw new InvalidEventException("batch has " + total + " bytes, at most " + MAX_BATCH);
        }
        checkTexts(batch);
        return new PreparedBatch(batch, payloads, (int) total);
    }

    private static String canonical(NewEvent event, int index) {
        String payload;
        try {
            payload = CanonicalJson.text(event.payload());
        } catch (IllegalArgumentException e) {
            throw new InvalidEventException("event " + index + ": payload of " + event.type() + " has a fraction");
        }
        // PostgreSQL text cannot contain U+0000. Reject it here, because a projection that failed on it would halt
        // apply.
        if (payload.contains("\\u0000")) {
            throw new InvalidEventException("event " + index + ": payload of " + event.type() + " has a NUL character");
        }
        return payload;
    }

    /** Checks the length of the envelope's strings and rejects U+0000, because they also come from callers. */
    private static void checkTexts(Batch batch) {
        checkText(batch.batchId());
        checkText(batch.requestId());
        checkText(batch.actor().type());
        checkText(batch.actor().id());
        checkText(batch.idempotencyKey());
        for (NewEvent event : batch.events()) {
            checkText(event.aggregate().id());
            checkText(event.owner().orgId());
            checkText(event.owner().projectId());
            checkText(event.owner().appId());
            checkText(event.owner().envId());
            checkText(event.correlationId());
        }
        for (Precondition precondition : batch.preconditions()) {
            Preconditions.texts(precondition).forEach(PreparedBatch::checkText);
        }
        for (SideOperation operation : batch.sideOperations()) {
            switch (operation) {
                case SideOperation.Put put -> {
                    checkText(put.kind());
                    checkText(put.key());
                }
                case SideOperation.Delete delete -> {
                    checkText(delete.kind());
                    checkText(delete.key());
                }
            }
        }
    }

    /** Two strings of the maximum length fit into one PostgreSQL index entry, which holds at most 2 704 bytes. */
    private static void checkText(@Nullable String text) {
        if (text != null && (text.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT || text.indexOf('\0') >= 0)) {
            throw new InvalidEventException(
                    "a text of the batch is longer than " + MAX_TEXT + " bytes or has a NUL character");
        }
    }
}
