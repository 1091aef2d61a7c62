package dev.vt.control.network.route;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes the routes of deleted VMs, which frees their hostnames and ports. Runs on its reconciler thread only. */
record VmRouteCleanup(StateReader state, SystemMutations system, Routes routes, Envs envs) implements Reconciler {
    private static final Duration PERIOD = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "vm-routes";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(VmEvent.DELETED);
    }

    @Override
    public ReconcileReport reconcile() {
        List<Route> orphaned = state.read(handle -> {
            List<Route> all = Routes.toVms(handle);
            Set<String> existing = all.isEmpty()
                    ? Set.of()
                    : Vms.existing(handle).stream().map(Vm::id).collect(Collectors.toSet());
            return all.stream()
                    .filter(route ->
                            !existing.contains(route.definition().target().vmId()))
                    .toList();
        });
        List<String> problems = new ArrayList<>();
        for (Route route : orphaned) {
            if (system.asSystem(name(), draft -> delete(draft, route))
                    instanceof SystemMutations.Outcome.Refused(var problem)) {
                problems.add(route.id() + ": " + problem.code().code());
            }
        }
        return new ReconcileReport(orphaned.size(), orphaned.size() - problems.size(), problems);
    }

    /** The batch is refused if the route has been changed since it was read, for example to another target. */
    private void delete(Draft draft, Route route) {
        OrgScope org = new OrgScope(Objects.requireNonNull(route.row().orgId()));
        Env env = envs.find(org, Objects.requireNonNull(route.row().envId())).orElseThrow();
        RouteWriter writer = new RouteWriter(routes, draft, env, null);
        writer.delete(route);
        writer.finish();
    }
}
