package dev.vt.cli.log;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Formats a log record as one line: {@code time process/<last 6 characters of the instance ID> stream line}. */
public final class LogLine {
    private LogLine() {}

    public static String of(Session session, Doc record, boolean timestamps) {
        String type = record.str("type");
        if ("gap".equals(type)) {
            return "-- " + record.str("count") + (record.number("count") == 1 ? " line dropped" : " lines dropped");
        }
        if ("partial".equals(type)) {
            return "-- node " + session.labels().of(record.str("node_id"))
                    + (record.flag("ended") ? " is reachable again" : " is unreachable; its lines are missing");
        }
        String id = record.str("instance_id");
        String line = record.str("line");
        if ("base64".equals(record.str("encoding"))) {
            line = new String(Base64.getDecoder().decode(line), StandardCharsets.ISO_8859_1);
        }
        return (timestamps ? record.str("ts") + " " : "")
                + record.str("process_type") + "/" + id.substring(Math.max(0, id.length() - 6)) + " "
                + record.str("stream")
                + " " + Text.safe(line);
    }
}
