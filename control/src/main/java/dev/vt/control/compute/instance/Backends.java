package dev.vt.control.compute.instance;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Queries the instances that may currently receive a route's connections. */
public final class Backends {
    /**
     * One destination of a route.
     *
     * @param address the IPv6 address of the instance
     */
    public record Backend(String instanceId, String address, int port) {}

    private record Row(String routeId, Backend backend) {}

    private Backends() {}

    /** Returns the backends of every route that has any, sorted by instance id. */
    public static Map<String, List<Backend>> byRoute(Handle handle) {
        return handle
                .createQuery("SELECT * FROM route_backends ORDER BY route_id, instance_id")
                .map((row, context) -> new Row(
                        row.getString("route_id"),
                        new Backend(row.getString("instance_id"), row.getString("address"), row.getInt("port"))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Row::routeId, TreeMap::new, Collectors.mapping(Row::backend, Collectors.toList())));
    }

    /** Returns the number of backends of one route. */
    public static int count(Handle handle, String routeId) {
        return handle.createQuery("SELECT count(*) FROM route_backends WHERE route_id = :route")
                .bind("route", routeId)
                .mapTo(Integer.class)
                .one();
    }

    /** Whether an event of this type can change the result of {@link #byRoute}. */
    public static boolean changesOn(String eventType) {
        return eventType.startsWith("route.")
                || eventType.equals(InstanceEvent.STATUS_CHANGED)
                || eventType.equals(InstanceEvent.DESIRED_STATE_CHANGED);
    }
}
