package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.List;

/**
 * The content of a revision.
 *
 * @param revision 0 before the first revision, when the document holds this version's defaults
 * @param document every key that the writing version knew
 * @param setKeys the paths of the keys that an operator set, sorted; the others follow the defaults
 */
record ConfigState(long revision, ObjectNode document, List<String> setKeys) {
    ConfigState {
        setKeys = setKeys.stream().distinct().sorted().toList();
    }

    static ConfigState initial() {
        return new ConfigState(0, ConfigSchema.complete(Json.object()), List.of());
    }
}
