package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Converts records to syslog messages (RFC 5424) with octet-counting framing (RFC 6587 section 3.4.1). */
final class SyslogMessages {
    /** The user facility. The severities of stdout and stderr match those of other container runtimes. */
    private static final int USER = 1 << 3;

    private static final int ERROR = 3;
    private static final int WARNING = 4;
    private static final int NOTICE = 5;
    private static final int INFORMATIONAL = 6;

    /** A custom SD-ID needs an enterprise number; 32473 is reserved for documentation (RFC 5612). */
    private static final String ELEMENT = "vt@32473";

    private static final int MAX_HOST = 255;
    private static final int MAX_APP = 48;
    private static final int MAX_PROCESS = 128;

    private SyslogMessages() {}

    static byte[] of(ObjectNode record) {
        boolean gap = !record.has("line");
        String stream = gap ? "gap" : record.path("stream").asText();
        int severity = switch (stream) {
            case "stderr" -> ERROR;
            case "gap" -> WARNING;
            case "system" -> NOTICE;
            default -> INFORMATIONAL;
        };
        String header = "<" + (USER | severity) + ">1 " + record.path("ts").asText()
                + ' ' + name(record, "node_id", MAX_HOST)
                + ' ' + name(record, "process_type", MAX_APP)
                + ' ' + name(record, "instance_id", MAX_PROCESS)
                + ' ' + stream
                + " [" + ELEMENT
                + parameter(record, "org_id")
                + parameter(record, "app_id")
                + parameter(record, "env_id")
                + parameter(record, "release_id")
                + parameter(record, "boot_id")
                + parameter(record, gap ? "to_seq" : "seq")
                + "] ";
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.writeBytes(header.getBytes(StandardCharsets.UTF_8));
        message.writeBytes(gap ? GapMessage.text(record).getBytes(StandardCharsets.UTF_8) : line(record));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes((message.size() + " ").getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(message.toByteArray());
        return out.toByteArray();
    }

    private static byte[] line(ObjectNode record) {
        String line = record.path("line").asText();
        return record.path("encoding").asText().equals("base64")
                ? Base64.getDecoder().decode(line)
                : line.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a header field: printable ASCII without spaces, or a dash if empty. */
    private static String name(ObjectNode record, String member, int maxLength) {
        String text = record.path(member).asText().replaceAll("[^!-~]", "_");
        return text.isEmpty() ? "-" : text.substring(0, Math.min(maxLength, text.length()));
    }

    private static String parameter(ObjectNode record, String member) {
        String text = record.path(member).asText();
        return text.isEmpty() ? "" : ' ' + member + "=\"" + text.replaceAll("([\"\\\\\\]])", "\\\\$1") + '"';
    }
}
