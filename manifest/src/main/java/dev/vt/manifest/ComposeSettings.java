package dev.vt.manifest;

import dev.vt.manifest.toml.TomlNode.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table {@code [compose]}; {@link dev.vt.manifest.schema.ComposeSchema} describes its keys. */
public record ComposeSettings(
        String file,
        @Nullable String hostname,
        @Nullable String service,
        @Nullable Integer port,
        @Nullable String databaseHost,
        List<String> publish,
        List<String> accept,
        List<String> secretsFor,
        Map<String, String> storage) {
    static ComposeSettings of(Fields table) {
        Map<String, String> storage = new LinkedHashMap<>();
        table.textTable("storage").forEach((source, place) -> storage.put(source, place.value()));
        return new ComposeSettings(
                table.text("file").orElseThrow().value(),
                table.text("hostname").map(Text::value).orElse(null),
                table.text("service").map(Text::value).orElse(null),
                table.whole("port").map(port -> (int) port.value()).orElse(null),
                table.text("database_host").map(Text::value).orElse(null),
                table.texts("publish").stream().map(Text::value).toList(),
                table.texts("accept").stream().map(Text::value).toList(),
                table.texts("secrets_for").stream().map(Text::value).toList(),
                storage);
    }

    public void addTo(ManifestEdit manifest) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("file", file);
        values.put("hostname", hostname);
        values.put("service", service);
        values.put("port", port);
        values.put("database_host", databaseHost);
        values.put("publish", publish.isEmpty() ? null : publish);
        values.put("accept", accept.isEmpty() ? null : accept);
        values.put("secrets_for", secretsFor);
        values.forEach((key, value) -> {
            if (value != null) {
                manifest.set(List.of("compose", key), value);
            }
        });
        storage.forEach((source, place) -> manifest.set(List.of("compose", "storage", source), place));
    }
}
