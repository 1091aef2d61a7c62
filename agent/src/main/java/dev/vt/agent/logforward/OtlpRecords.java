package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts records to OTLP's {@code ExportLogsServiceRequest} in protobuf JSON, where 64-bit numbers are strings. Each
 * boot of an instance is a resource, with OpenTelemetry's conventional attribute names where they exist.
 */
final class OtlpRecords {
    private static final int INFO = 9;
    private static final int WARN = 13;

    private OtlpRecords() {}

    static ObjectNode of(List<ObjectNode> records) {
        ObjectNode out = Json.object();
        ArrayNode resources = out.putArray("resourceLogs");
        Map<String, ArrayNode> byBoot = new HashMap<>();
        for (ObjectNode record : records) {
            byBoot.computeIfAbsent(text(record, "instance_id") + "/" + text(record, "boot_id"), boot -> {
                        ObjectNode resource = resources.addObject();
                        resource.putObject("resource").set("attributes", resource(record));
                        ObjectNode scope = resource.putArray("scopeLogs").addObject();
                        scope.putObject("scope").put("name", "vt");
                        return scope.putArray("logRecords");
                    })
                    .add(log(record));
        }
        return out;
    }

    private static ArrayNode resource(ObjectNode record) {
        ArrayNode out = Json.array();
        text(out, "service.name", text(record, "process_type"));
        text(out, "service.namespace", text(record, "app_id"));
        text(out, "service.instance.id", text(record, "instance_id"));
        text(out, "host.id", text(record, "node_id"));
        text(out, "vt.org_id", text(record, "org_id"));
        text(out, "vt.env_id", text(record, "env_id"));
        text(out, "vt.release_id", text(record, "release_id"));
        text(out, "vt.boot_id", text(record, "boot_id"));
        return out;
    }

    private static ObjectNode log(ObjectNode record) {
        Instant ts = Instant.parse(text(record, "ts"));
        String nanos = Long.toString(ts.getEpochSecond() * 1_000_000_000 + ts.getNano());
        ObjectNode out = Json.object().put("timeUnixNano", nanos).put("observedTimeUnixNano", nanos);
        ArrayNode attributes = Json.array();
        if (record.has("line")) {
            out.put("severityNumber", INFO);
            // Both formats use base64 for data that is not UTF-8.
            out.putObject("body")
                    .put(
                            text(record, "encoding").equals("base64") ? "bytesValue" : "stringValue",
                            text(record, "line"));
            text(attributes, "log.iostream", text(record, "stream"));
            number(attributes, "vt.seq", record.path("seq").asLong());
            if (record.path("truncated").asBoolean()) {
                attribute(attributes, "vt.truncated").put("boolValue", true);
            }
        } else {
            out.put("severityNumber", WARN);
            out.putObject("body").put("stringValue", GapMessage.text(record));
            text(attributes, "vt.gap.reason", text(record, "reason"));
            number(attributes, "vt.gap.from_seq", record.path("from_seq").asLong());
            number(attributes, "vt.gap.to_seq", record.path("to_seq").asLong());
        }
        out.set("attributes", attributes);
        return out;
    }

    private static String text(ObjectNode record, String member) {
        return record.path(member).asText();
    }

    private static void text(ArrayNode attributes, String key, String value) {
        attribute(attributes, key).put("stringValue", value);
    }

    private static void number(ArrayNode attributes, String key, long value) {
        attribute(attributes, key).put("intValue", Long.toString(value));
    }

    private static ObjectNode attribute(ArrayNode attributes, String key) {
        return attributes.addObject().put("key", key).putObject("value");
    }
}
