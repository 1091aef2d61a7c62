package dev.vt.control.network.overlay;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Handle;

/** Lets a managed database publish its processes under the names of their current roles. */
@FunctionalInterface
public interface ProcessNames {
    /** Maps each of these environments that renames its processes to the function from a process type to its name in DNS. */
    Map<String, UnaryOperator<String>> of(Handle handle, List<String> envIds);
}
