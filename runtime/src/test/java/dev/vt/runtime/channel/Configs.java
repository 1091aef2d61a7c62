package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;

/** Guest configs for tests on a plain process. */
final class Configs {
    private Configs() {}

    static GuestConfig shell(String script) {
        return of(List.of("sh", "-c", script));
    }

    static GuestConfig of(List<String> argv) {
        return with(argv, Map.of("PATH", "/usr/bin:/bin"), List.of(), false);
    }

    static GuestConfig substituting(List<String> argv, String name) {
        ObjectNode document = (ObjectNode) Json.toTree(with(argv, Map.of("URL", "u:${secret:A}@"), List.of(), true));
        document.put("secrets_env", true).putArray("substitute_secrets").add(name);
        return Json.convert(document, GuestConfig.class);
    }

    static GuestConfig with(
            List<String> argv, Map<String, String> vars, List<GuestConfig.Prestart> prestart, boolean secrets) {
        return new GuestConfig(
                GuestConfig.VERSION,
                InitProcess.INSTANCE,
                "web-1",
                new GuestConfig.Process(argv, "/", vars, 0, 0, List.of()),
                prestart,
                null,
                secrets,
                GuestConfig.Scratch.MEMORY,
                null,
                List.of(),
                "TERM",
                5000);
    }
}
