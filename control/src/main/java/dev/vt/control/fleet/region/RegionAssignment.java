package dev.vt.control.fleet.region;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.RegionName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Serves the endpoint that puts machines into a region after they have joined. */
public final class RegionAssignment implements Feature {
    record Assign(
            @Doc("If absent, the machines leave their region.")
            @Text(max = 32, pattern = "^" + RegionName.PATTERN + "$")
            @Nullable
            String region,

            @Doc("Names or ids. A name stands for the node, the edge and the server that have it.")
            @Size(min = 1, max = 100)
            List<@Text(min = 1, max = 64) String> machines) {}

    private record Machine(
            AggregateKey key, int version, String name, String region, BiConsumer<Draft, String> setRegion) {
        boolean isCalled(String nameOrId) {
            return name.equals(nameOrId) || key.id().equals(nameOrId);
        }
    }

    private final Mutations mutations;
    private final Nodes nodes;
    private final Edges edges;
    private final Servers servers;

    public RegionAssignment(Mutations mutations, Nodes nodes, Edges edges, Servers servers) {
        this.mutations = mutations;
        this.nodes = nodes;
        this.edges = edges;
        this.servers = servers;
    }

    @Override
    public String name() {
        return "region_assignment";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.post("regions.assign", "/v1/regions/assign", Access.operator("nodes:admin"), call -> {
                    Assign body = RequestReader.read(call.bodyObject(), Assign.class);
                    return mutations.run(call, draft -> assign(call, draft, body), id -> Optional.empty());
                })
                .audited()
                .withSignature(new Signature(
                        "Set the region of nodes, edges and servers",
                        Signature.Kind.DELETE,
                        Assign.class,
                        Assign.class)));
    }

    private void assign(Call call, Draft draft, Assign body) {
        String region = Objects.requireNonNullElse(body.region(), "");
        List<Machine> machines = machines();
        for (String wanted : body.machines()) {
            if (machines.stream().noneMatch(machine -> machine.isCalled(wanted))) {
                draft.refuse(Problem.of(ErrorCode.NOT_FOUND, "there is no node, edge or server " + wanted)
                        .withHint("vt nodes list"));
                return;
            }
        }
        for (Machine machine : machines) {
            if (!machine.region().equals(region) && body.machines().stream().anyMatch(machine::isCalled)) {
                AggregateKey key = machine.key();
                machine.setRegion().accept(draft.expect(key, machine.version()), region);
                Audit.allowed(draft, call, "regions.assign", key.id());
                draft.change(Change.update(
                        key.type(), key.id(), machine.name(), region.isEmpty() ? "no region" : "region " + region));
            }
        }
    }

    private List<Machine> machines() {
        List<Machine> machines = new ArrayList<>();
        nodes.all()
                .forEach(node -> machines.add(new Machine(
                        node.key(),
                        node.row().resourceVersion(),
                        node.name(),
                        node.region(),
                        (draft, region) -> Nodes.setRegion(draft, node.id(), region))));
        edges.all()
                .forEach(edge -> machines.add(new Machine(
                        edge.key(),
                        edge.row().resourceVersion(),
                        edge.name(),
                        edge.region(),
                        (draft, region) -> Edges.setRegion(draft, edge.id(), region))));
        servers.live()
                .forEach(server -> machines.add(new Machine(
                        Servers.key(server.id()),
                        server.version(),
                        server.name(),
                        server.region(),
                        (draft, region) -> draft.append(Servers.region(server.id(), region)))));
        return machines;
    }
}
