/**
 * JSON for records. A record is the one definition of an event payload, a request or a response: {@link RecordJson} serializes it, and
 * {@link SchemaGenerator} derives its JSON Schema from its components and their {@link Schema} annotations.
 *
 * <pre>
 * Declaration                                  Written as              If absent on reading
 * String name                                  "name": "…"             (the schema requires it)
 * &#64;Nullable String displayName                 omitted if null         null
 * &#64;OmitEmpty String description                omitted if empty        "", 0, false, or an empty list or map
 * &#64;JsonInclude(NON_EMPTY) &#64;Nullable String s   omitted if null or ""   null
 * &#64;JsonInclude(ALWAYS) &#64;Nullable String s      "s": null               null
 * &#64;JsonProperty("protected") boolean guarded   "protected": …
 * &#64;JsonUnwrapped Limits limits                 the fields of Limits, in the enclosing object
 * </pre>
 *
 * <p>Names are snake case. An {@code Instant} is an RFC 3339 string. An enum constant is its name in lower case, or the result of its
 * {@code @JsonValue} method. Maps are written in key order.
 */
@NullMarked
package dev.vt.control.framework.json;

import org.jspecify.annotations.NullMarked;
