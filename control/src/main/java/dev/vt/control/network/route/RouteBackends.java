package dev.vt.control.network.route;

import dev.vt.control.compute.instance.Backends;
import dev.vt.control.compute.instance.Backends.Backend;
import dev.vt.control.compute.vm.Vms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Queries the backends of routes: the ready instances of a process, or a VM while it is running. */
public final class RouteBackends {
    private RouteBackends() {}

    /** Returns the backends of every route that has any. */
    public static Map<String, List<Backend>> byRoute(Handle handle) {
        Map<String, List<Backend>> backends = new HashMap<>(Backends.byRoute(handle));
        List<Route> routes = Routes.toVms(handle);
        Map<String, Vms.Member> running = Vms.members(handle, Routes.vmIds(routes)).stream()
                .filter(Vms.Member::running)
                .collect(Collectors.toMap(Vms.Member::vmId, vm -> vm));
        for (Route route : routes) {
            RouteDefinition.Target target = route.definition().target();
            if (running.get(target.vmId()) instanceof Vms.Member vm) {
                backends.put(route.id(), List.of(new Backend(vm.vmId(), vm.address(), target.port())));
            }
        }
        return backends;
    }

    static int count(Handle handle, Route route) {
        String vmId = route.definition().target().vmId();
        if (vmId == null) {
            return Backends.count(handle, route.id());
        }
        return Vms.members(handle, List.of(vmId)).stream().anyMatch(Vms.Member::running) ? 1 : 0;
    }
}
