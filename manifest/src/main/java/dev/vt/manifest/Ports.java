package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.manifest.toml.TomlNode.Text;

/** Reads the protocol and the default name of a declared port, before and after normalization. */
final class Ports {
    static final String UDP = "udp";

    private Ports() {}

    static boolean isUdp(Fields port) {
        return port.text("protocol").map(Text::value).orElse("").equals(UDP);
    }

    static boolean isUdp(JsonNode port) {
        return port.path("protocol").asText().equals(UDP);
    }

    static boolean hasUdp(JsonNode process) {
        return process.path("ports").valueStream().anyMatch(Ports::isUdp);
    }

    static String defaultName(long number, boolean udp) {
        return "p" + number + (udp ? "-udp" : "");
    }
}
