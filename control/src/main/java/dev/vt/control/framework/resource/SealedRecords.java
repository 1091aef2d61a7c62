package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Describes the side records of a feature that are encrypted with the master key. Each is JSON with
 * {@code master_key_id} and a wrapped value.
 *
 * @param kind the kind of the side records
 * @param prefix the prefix of their keys; empty for all records of the kind
 * @param member the field that holds the wrapped value, in base64
 * @param context returns the authenticated data for a key and record; empty if the record is orphaned
 */
public record SealedRecords(
        String kind, String prefix, String member, BiFunction<String, JsonNode, Optional<byte[]>> context) {
    /** Describes a single record by its key. */
    public static SealedRecords one(String kind, String key, String member, byte[] context) {
        return new SealedRecords(
                kind, key, member, (found, record) -> found.equals(key) ? Optional.of(context) : Optional.empty());
    }
}
