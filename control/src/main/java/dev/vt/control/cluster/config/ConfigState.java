package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;

/**
 * The newest revision of the configuration.
 *
 * @param revision 0 before the first revision, when the document holds this version's defaults
 */
record ConfigState(long revision, ObjectNode document) {
    static ConfigState initial() {
        return new ConfigState(0, ConfigSchema.complete(Json.object()));
    }
}
