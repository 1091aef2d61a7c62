package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** A valid manifest in normalized form. Immutable. */
public final class Manifest {
    private final ObjectNode normalized;

    private Manifest(ObjectNode normalized) {
        this.normalized = normalized;
    }

    static Manifest of(ObjectNode normalized) {
        return new Manifest(normalized);
    }

    /**
     * Restores a manifest from the normalized JSON of a {@code release.created} event, which was validated when the
     * release was created.
     */
    public static Manifest ofNormalized(JsonNode normalized) {
        return new Manifest(Normalizer.complete(normalized.deepCopy()));
    }

    /** A copy of the normalized JSON. */
    public ObjectNode normalized() {
        return normalized.deepCopy();
    }

    public String schemaVersion() {
        return normalized.path("schema_version").asText();
    }

    /** Returns {@code sha256:} and the hash of the normalized JSON without {@code app}, {@code image.ref} and {@code image.build}. */
    public String hash() {
        return hashOf(normalized);
    }

    static String hashOf(ObjectNode document) {
        ObjectNode hashed = document.deepCopy();
        hashed.remove("app");
        hashed.withObject("/image").remove(List.of("ref", "build"));
        hashed.path("processes")
                .forEach(process ->
                        ((ObjectNode) process).remove(List.of(Normalizer.EXPLICIT_TERM, Normalizer.FIRST_PORT)));
        return Digests.ofJson(hashed);
    }

    /**
     * Returns the processes that set TERM as their stop signal, sorted. The hash does not distinguish them from
     * processes that set no signal.
     */
    public List<String> processesWithExplicitTerm() {
        return processNames().stream()
                .filter(name -> normalized.path("processes").path(name).has(Normalizer.EXPLICIT_TERM))
                .toList();
    }

    /** The port that a process declares first. Empty if it declares none, has a health check, or if the release was stored before this was recorded. */
    public Optional<Integer> firstPort(String process) {
        JsonNode port = normalized.path("processes").path(process).path(Normalizer.FIRST_PORT);
        return port.isNumber() ? Optional.of(port.asInt()) : Optional.empty();
    }

    public Optional<String> imageRef() {
        return text("image", "ref");
    }

    /** Returns the image reference of each process that has its own. */
    public SortedMap<String, String> processImages() {
        SortedMap<String, String> images = new TreeMap<>();
        normalized.path("processes").properties().stream()
                .filter(process -> process.getValue().has("image"))
                .forEach(process -> images.put(
                        process.getKey(), process.getValue().get("image").asText()));
        return images;
    }

    /** @param reference returns the new reference, given a process that has its own image and the old one */
    public Manifest withProcessImages(BinaryOperator<String> reference) {
        ObjectNode changed = normalized();
        processImages()
                .forEach((process, image) -> changed.withObjectProperty("processes")
                        .withObjectProperty(process)
                        .put("image", reference.apply(process, image)));
        return new Manifest(changed);
    }

    public BuildSpec build() {
        JsonNode build = normalized.path("image").path("build");
        return build.isObject() ? Json.convert(build, BuildSpec.class) : BuildSpec.DEFAULT;
    }

    /** Returns a {@code vt.toml} with the same hash. It has no comments, and omits the keys that have their default. */
    public String text() {
        return TomlText.ofManifest(normalized());
    }

    public List<String> processNames() {
        List<String> names = new ArrayList<>();
        normalized.path("processes").fieldNames().forEachRemaining(names::add);
        return names.stream().sorted().toList();
    }

    /** Whether it has the key {@code shared} or {@code file}, or a mount that is nested, repeated or of a subpath. */
    public boolean usesBindMounts() {
        return normalized.path("volumes").findValue("shared") != null
                || normalized
                        .path("processes")
                        .valueStream()
                        .anyMatch(process -> process.path("mounts").findValue("file") != null)
                || normalized
                        .path("processes")
                        .valueStream()
                        .anyMatch(process ->
                                !MountLayout.of(process, normalized).binds().isEmpty());
    }

    public boolean hasUdpPorts() {
        return normalized().path("processes").valueStream().anyMatch(Ports::hasUdp);
    }

    public boolean substitutesSecrets() {
        return normalized()
                .path("processes")
                .valueStream()
                .anyMatch(process -> process.path(SubstitutionRules.KEY).asBoolean());
    }

    /** Returns the environments that have overrides. All others use the base document. */
    public List<String> environments() {
        List<String> names = new ArrayList<>();
        normalized.path(Overrides.ENVIRONMENTS).fieldNames().forEachRemaining(names::add);
        return names.stream().sorted().toList();
    }

    /** Returns the manifest with the overrides of this environment applied. */
    public EffectiveManifest effective(String environment) {
        return EffectiveManifest.of(Normalizer.complete(Overrides.merge(normalized, environment)));
    }

    private Optional<String> text(String table, String key) {
        JsonNode value = normalized.path(table).path(key);
        return value.isTextual() ? Optional.of(value.asText()) : Optional.empty();
    }
}
