package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.Shape.FlagShape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.schema.Shape.TableShape;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of a process by schema key, including those that it inherits. Immutable. The hash and the differences
 * follow the schema, so they cover a new key without a change here.
 */
public final class ProcessSettings {
    private final ObjectNode values;

    ProcessSettings(ObjectNode values) {
        this.values = values.deepCopy();
    }

    boolean has(String key) {
        return values.has(key);
    }

    public List<String> aliases() {
        return EffectiveManifest.list(values.path("aliases"), String.class);
    }

    /** Whether the process has keys that agents and servers before feature level 6 would ignore. */
    public boolean hasAliasesOrCopies() {
        return values.has("aliases") || values.has("copy");
    }

    /** Returns the input of {@code group_spec_hash}. A key that is not set is omitted, so a new key changes no hash. */
    public ObjectNode groupDocument() {
        ObjectNode out = Json.object();
        for (KnownKey key : ManifestSchema.PROCESS.keys()) {
            if (key.inGroupHash() && values.has(key.jsonName())) {
                out.set(key.jsonName(), values.get(key.jsonName()).deepCopy());
            }
        }
        return out;
    }

    /** Returns the paths of the keys whose values differ, such as {@code user} or {@code stop.signal}, in schema order. */
    public List<String> changedKeys(ProcessSettings other) {
        List<String> paths = new ArrayList<>();
        compare("", ManifestSchema.PROCESS, values, other.values, paths);
        return paths;
    }

    private static void compare(String prefix, TableShape table, JsonNode from, JsonNode to, List<String> paths) {
        for (KnownKey key : table.keys()) {
            JsonNode before = from.path(key.jsonName());
            JsonNode after = to.path(key.jsonName());
            if (key.shape() instanceof TableShape inner) {
                compare(prefix + key.name() + ".", inner, before, after, paths);
            } else if (!text(key, before).equals(text(key, after))) {
                paths.add(prefix + key.name());
            }
        }
    }

    /** Values are compared as text, because a stored number and a parsed one can have different node types. */
    private static String text(KnownKey key, JsonNode value) {
        if (value.isMissingNode()) {
            return key.shape() instanceof FlagShape ? "false" : "";
        }
        return CanonicalJson.text(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProcessSettings settings
                && changedKeys(settings).isEmpty();
    }

    @Override
    public int hashCode() {
        return CanonicalJson.text(values.path("resources")).hashCode();
    }
}
