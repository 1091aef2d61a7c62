package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Reads a resource from the views and returns its JSON for the API. */
@FunctionalInterface
public interface ResourceReader {
    Optional<ObjectNode> read(String id);
}
