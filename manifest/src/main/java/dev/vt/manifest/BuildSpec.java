package dev.vt.manifest;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code image.build}, which only the client uses.
 *
 * @param context relative to the manifest's directory
 * @param dockerfile relative to the context
 */
public record BuildSpec(
        @Nullable String context,
        @Nullable String dockerfile,
        @Nullable String target,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> args) {
    public static final BuildSpec DEFAULT = new BuildSpec(null, null, null, Map.of());

    public BuildSpec {
        args = Collections.unmodifiableMap(new TreeMap<>(args));
    }
}
