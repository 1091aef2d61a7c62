package dev.vt.control.cluster.config.section;

import java.util.List;

/**
 * Workload logs.
 *
 * @param forwarders the destinations to which each node also sends its instances' logs: {@code NAME=file}, or
 *     {@code NAME=URL} optionally followed by a space and the id of the environment whose secrets hold the
 *     credentials
 */
public record LogsSection(
        @Key(form = "[a-z][a-z0-9-]{0,31}=(file|[a-z+]{3,10}://[A-Za-z0-9._~:/\\[\\]-]{1,255}( env_[0-9a-z]{1,64})?)")
        List<String> forwarders) {
    public LogsSection {
        forwarders = List.copyOf(forwarders);
    }
}
