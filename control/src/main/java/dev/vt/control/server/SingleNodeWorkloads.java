package dev.vt.control.server;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.instance.Instances.Location;
import dev.vt.control.fleet.doctor.SingleNodeWorkload;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.postgres.database.Databases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Finds the processes and databases that run on only one node, for the doctor. Thread-safe. */
record SingleNodeWorkloads(StateReader state) implements Supplier<List<SingleNodeWorkload>> {
    /** @param process empty for a database, whose processes replace each other */
    private record Group(String envId, String process) {}

    @Override
    public List<SingleNodeWorkload> get() {
        return state.read(SingleNodeWorkloads::find);
    }

    private static List<SingleNodeWorkload> find(Handle handle) {
        List<Location> locations = Instances.locations(handle);
        Map<String, String> databases = Databases.namesByEnv(handle);
        Map<Group, Set<String>> nodes = locations.stream()
                .collect(Collectors.groupingBy(
                        each -> new Group(each.envId(), databases.containsKey(each.envId()) ? "" : each.processType()),
                        Collectors.mapping(Location::nodeId, Collectors.toSet())));
        Map<String, String> paths =
                envPaths(handle, locations.stream().map(Location::envId).collect(Collectors.toSet()));
        List<SingleNodeWorkload> found = new ArrayList<>();
        nodes.forEach((group, ids) -> {
            if (ids.size() == 1) {
                found.add(describe(
                        group,
                        paths.getOrDefault(group.envId(), group.envId()),
                        databases.get(group.envId()),
                        ids.iterator().next()));
            }
        });
        found.sort(Comparator.comparing(SingleNodeWorkload::description));
        return found;
    }

    private static SingleNodeWorkload describe(Group group, String path, @Nullable String database, String nodeId) {
        return database != null
                ? new SingleNodeWorkload(
                        "database " + database + " (" + path + ")",
                        nodeId,
                        "in its project: vt postgres standby add " + database)
                : new SingleNodeWorkload(
                        "process " + group.process() + " of " + path,
                        nodeId,
                        "in that environment, unless it has a volume: vt scale " + group.process() + "=2");
    }

    private static Map<String, String> envPaths(Handle handle, Set<String> ids) {
        List<Env> envs = Envs.withIds(handle, ids);
        Map<String, String> orgs = Orgs.namesById(
                handle,
                envs.stream()
                        .map(env -> Objects.requireNonNull(env.row().orgId()))
                        .toList());
        Map<String, String> apps = Apps.namesById(
                handle,
                envs.stream()
                        .map(env -> Objects.requireNonNull(env.row().appId()))
                        .toList());
        return envs.stream()
                .collect(Collectors.toMap(
                        Env::id,
                        env -> orgs.get(env.row().orgId()) + "/"
                                + apps.get(env.row().appId()) + "/" + env.name()));
    }
}
