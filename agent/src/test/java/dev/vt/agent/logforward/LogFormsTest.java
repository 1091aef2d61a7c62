package dev.vt.agent.logforward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogDestination;
import dev.vt.api.node.LogDestination.Protocol;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the formats and field names that collectors receive. */
class LogFormsTest {
    private static final String WHOSE =
            "\"org_id\":\"org_1\",\"app_id\":\"app_1\",\"env_id\":\"env_1\",\"process_type\":\"web\","
                    + "\"instance_id\":\"inst_1\",\"boot_id\":\"boot_1\",\"release_id\":\"rel_1\",\"node_id\":\"node_1\"}";

    private static ObjectNode record(String more) {
        return (ObjectNode)
                Json.parse(("{\"v\":1,\"ts\":\"2026-01-02T03:04:05.678Z\"," + more + "," + WHOSE).getBytes(UTF_8));
    }

    private static final ObjectNode LINE =
            record("\"type\":\"log\",\"seq\":7,\"stream\":\"stderr\",\"line\":\"caf\u00e9 \\\"x\\\"\"");
    private static final ObjectNode BYTES =
            record("\"type\":\"log\",\"seq\":8,\"stream\":\"stdout\",\"line\":\"/wE=\",\"encoding\":\"base64\"");
    private static final ObjectNode GAP =
            record("\"type\":\"gap\",\"count\":3,\"from_seq\":9,\"to_seq\":11,\"reason\":\"rate\"");

    /** RFC 5424 section 6, with the length in bytes as in RFC 6587 section 3.4.1. */
    @Test
    void syslogMessagesHaveTheirLengthBeforeThem() {
        String data =
                " [vt@32473 org_id=\"org_1\" app_id=\"app_1\" env_id=\"env_1\" release_id=\"rel_1\" boot_id=\"boot_1\"";
        String line = "<11>1 2026-01-02T03:04:05.678Z node_1 web inst_1 stderr" + data + " seq=\"7\"] caf\u00e9 \"x\"";
        assertThat(new String(SyslogMessages.of(LINE), UTF_8)).isEqualTo(line.getBytes(UTF_8).length + " " + line);
        assertThat(SyslogMessages.of(BYTES)).endsWith((byte) ']', (byte) ' ', (byte) 0xff, (byte) 1);
        assertThat(new String(SyslogMessages.of(GAP), UTF_8))
                .contains("<12>1 ", " gap [vt@", "to_seq=\"11\"] 3 lines dropped (rate)");
        ObjectNode hostile = LINE.deepCopy().put("process_type", "a b\n").put("env_id", "x\"] <0>1");
        assertThat(new String(SyslogMessages.of(hostile), UTF_8)).contains(" a_b_ ", "env_id=\"x\\\"\\] <0>1\"");
    }

    @Test
    void otlpRecordsAreGroupedByBoot() {
        ObjectNode other = LINE.deepCopy().put("boot_id", "boot_2");
        ObjectNode request = OtlpRecords.of(List.of(LINE, other, BYTES, GAP));
        assertThat(request.at("/resourceLogs")).hasSize(2);
        assertThat(request.at("/resourceLogs/0/resource/attributes/0").toString())
                .isEqualTo("{\"key\":\"service.name\",\"value\":{\"stringValue\":\"web\"}}");
        assertThat(request.at("/resourceLogs/0/scopeLogs/0/logRecords/0").toString())
                .isEqualTo("{\"timeUnixNano\":\"1767323045678000000\",\"observedTimeUnixNano\":\"1767323045678000000\","
                        + "\"severityNumber\":9,\"body\":{\"stringValue\":\"caf\u00e9 \\\"x\\\"\"},\"attributes\":["
                        + "{\"key\":\"log.iostream\",\"value\":{\"stringValue\":\"stderr\"}},"
                        + "{\"key\":\"vt.seq\",\"value\":{\"intValue\":\"7\"}}]}");
        assertThat(request.at("/resourceLogs/0/scopeLogs/0/logRecords/1/body/bytesValue")
                        .asText())
                .isEqualTo("/wE=");
        assertThat(request.at("/resourceLogs/0/scopeLogs/0/logRecords/2/body/stringValue")
                        .asText())
                .isEqualTo("3 lines dropped (rate)");
    }

    @Test
    void destinationsHaveNoPlaceForACredential() {
        assertThat(LogDestination.parse("otel=https://otel.example.com"))
                .isEqualTo(new LogDestination("otel", Protocol.OTLP, true, "otel.example.com", 443, "/v1/logs"));
        assertThat(LogDestination.parse("otel=http://[::1]:4318/a/b"))
                .isEqualTo(new LogDestination("otel", Protocol.OTLP, false, "::1", 4318, "/a/b"));
        assertThat(LogDestination.parse("siem=syslog+tls://siem:6514").tls()).isTrue();
        assertThat(LogDestination.parse("a=tcp://127.0.0.1:5170").protocol()).isEqualTo(Protocol.LINES);
        assertThat(LogDestination.parse("a=file").protocol()).isEqualTo(Protocol.FILE);
        for (String wrong : List.of(
                "https://otel",
                "a=",
                "a=file:/etc/cron.d/a",
                "a=https://user:hunter2@otel",
                "a=https://otel/v1/logs?token=hunter2",
                "a=https://otel/#hunter2",
                "a=syslog://siem",
                "a=tcp://host:70000",
                "a=tcp://host:1/path",
                "a=ftp://host:21",
                "../a=file")) {
            assertThatThrownBy(() -> LogDestination.parse(wrong))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
