package dev.vt.control.network.overlay;

import dev.vt.api.node.NodeNetwork;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Lets a managed database publish its processes under the names of their current roles. */
@FunctionalInterface
public interface ProcessNames {
    /** The names of a process in DNS. */
    record Published(String name, NodeNetwork.@Nullable Alias alias) {}

    /** Maps each of these environments that renames its processes to the function from a process type to its name in DNS. */
    Map<String, Function<String, Published>> of(Handle handle, List<String> envIds);
}
