package dev.vt.control.framework.http;

import org.jspecify.annotations.Nullable;

/**
 * The request and response of an endpoint, from which its OpenAPI operation is generated.
 *
 * @param request the body; null if the endpoint has none
 * @param response the record that the response contains, in the way that {@code kind} describes
 */
public record Signature(
        String summary, Kind kind, @Nullable Class<? extends Record> request, Class<? extends Record> response) {
    /** The standard forms of an operation. */
    public enum Kind {
        /** Returns the record. */
        GET,
        /** Like {@link #GET}, but the body of the request is binary. */
        UPLOAD,
        /** Returns a file instead of the record. */
        DOWNLOAD,
        /** Returns a page of records. */
        LIST,
        /** Returns the record and a receipt, with status 201 if it was created. */
        CREATE,
        /** Like {@link #CREATE}, but the response may also have a one-time secret. */
        CREATE_WITH_SECRET,
        /** Returns the record and a receipt. */
        UPDATE,
        /** Like {@link #UPDATE}, but the body is a JSON Merge Patch of the request record. */
        MERGE_PATCH,
        /** Returns the record and a receipt, with status 202 if it started an operation. */
        START,
        /** Like {@link #START}, but the body is a JSON Merge Patch of the request record. */
        START_MERGE_PATCH,
        /** Returns a stream of the record, as SSE or NDJSON. */
        STREAM,
        /** Returns only a receipt. */
        DELETE
    }
}
