package dev.vt.control.compute.vmnetwork;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.compute.vmnetwork.NetworkDefinition.Gateway;
import dev.vt.control.compute.vmnetwork.NetworkDefinition.Span;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Patch;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.filter.TapGuard;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for VM networks and their members. */
final class NetworkHandlers {
    /** The body of a create request. */
    record Create(
            @Nullable String name,
            @Nullable String cidr6,
            @Nullable String cidr4,
            @Nullable Long mtu,
            @Nullable String span,
            @Nullable String gateway,
            @Nullable String bridge,
            @Nullable Long vlan) {}

    /** The body of a join request. */
    record Join(
            @Nullable String vmId,
            @Nullable String ipv6,
            @Nullable String ipv4) {}

    private static final Set<String> SPANS = Set.of("node", "cluster");
    private static final Set<String> GATEWAYS = Set.of("none");
    private static final long MAX_MTU = 9000;
    private static final long MAX_VLAN = 4094;
    private static final Pattern INTERFACE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}");

    private static final String PATH = "/v1/networks";
    private static final String ITEM = PATH + "/{network_id}";
    private static final String NAME_SCOPE = "network_name";
    private static final String VNI_SCOPE = "network_vni";
    /** Limited by the device slots that a VM has left after its disks. */
    private static final int MAX_NETWORKS_PER_VM = 3;

    private final Mutations mutations;
    private final StateReader state;
    private final VmNetworks networks;
    private final Vms vms;
    private final Supplier<String> clusterPrefix;

    NetworkHandlers(
            Mutations mutations, StateReader state, VmNetworks networks, Vms vms, Supplier<String> clusterPrefix) {
        this.mutations = mutations;
        this.state = state;
        this.networks = networks;
        this.vms = vms;
        this.clusterPrefix = clusterPrefix;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("networks.list", PATH, read, Set.of("name"), this::list),
                Endpoint.post("networks.create", PATH, write, this::create).audited(),
                Endpoint.get("networks.get", ITEM, read, this::get),
                Endpoint.patch("networks.update", ITEM, write, this::update).audited(),
                Endpoint.delete("networks.delete", ITEM, write, this::delete).audited(),
                Endpoint.post("networks.join", ITEM + "/vms", write, this::join).audited(),
                Endpoint.delete("networks.leave", ITEM + "/vms/{vm_id}", write, this::leave)
                        .audited());
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("networks")
                .filter(call, "name")
                .live()
                .page(call, handle, (row, context) -> Network.of(row).json()));
    }

    private Reply get(Call call) {
        Network network = find(call);
        if (network.row().deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(network.json());
    }

    private Reply create(Call call) {
        Create body = call.body(Create.class);
        return mutations.run(
                call,
                draft -> {
                    String id = draft.newId("net");
                    NetworkDefinition network = definition(body, id, networks.nextVni());
                    String name = network.name();
                    decided(draft, id, new NetworkState.Absent(), new NetworkCommand.Create(network));
                    draft.expect(Network.key(id), 0)
                            .race(new Precondition.Claim(VNI_SCOPE, Integer.toString(network.vni()), Network.key(id)))
                            .id("network", id)
                            .resource(id)
                            .created()
                            .change(Change.create("network", id, name));
                    claimName(draft, id, name);
                    Audit.allowed(draft, call, "networks.create", id);
                },
                this::read);
    }

    private static void claimName(Draft draft, String id, String name) {
        draft.require(
                new Precondition.Claim(NAME_SCOPE, name, Network.key(id)),
                ErrorCode.NAME_TAKEN,
                "another network is already named " + name);
    }

    private NetworkDefinition definition(Create body, String id, int vni) {
        Checks checks = new Checks().name("/name", body.name());
        Optional<Ipv6Prefix> cidr6 = parsed(checks, "/cidr6", body.cidr6(), Ipv6Prefix::parse);
        Optional<Ipv4Range> cidr4 = parsed(checks, "/cidr4", body.cidr4(), Ipv4Range::parse);
        String span = Objects.requireNonNullElse(body.span(), Span.CLUSTER.word());
        String gateway = Objects.requireNonNullElse(body.gateway(), Gateway.NONE.word());
        Lan lan = lan(checks, body);
        long mtu = Objects.requireNonNullElse(
                body.mtu(), (long) (lan == null ? NetworkDefinition.MTU : NetworkDefinition.LAN_MTU));
        checks.oneOf("/span", span, SPANS)
                .oneOf("/gateway", gateway, GATEWAYS)
                .between("/mtu", mtu, NetworkDefinition.MIN_MTU, MAX_MTU)
                .done();
        NetworkDefinition network = new NetworkDefinition(
                String.valueOf(body.name()),
                vni,
                cidr6.orElseGet(() -> lan == null ? NetworkDefinition.local(id) : NetworkDefinition.LINK_LOCAL),
                cidr4.orElse(null),
                (int) mtu,
                Span.of(span),
                Gateway.of(gateway),
                lan);
        network.problem(Ipv6Prefix.parse(clusterPrefix.get())).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
        return network;
    }

    private static @Nullable Lan lan(Checks checks, Create body) {
        String bridge = body.bridge();
        long vlan = Objects.requireNonNullElse(body.vlan(), 0L);
        checks.that(
                        bridge == null || INTERFACE.matcher(bridge).matches(),
                        "/bridge",
                        "must be the name of a bridge or interface of the nodes, for example br0")
                .that(vlan == 0 || bridge != null, "/vlan", "needs a bridge")
                .between("/vlan", vlan, 0, MAX_VLAN);
        return bridge == null ? null : new Lan(bridge, (int) vlan);
    }

    private Reply update(Call call) {
        Patch patch = call.patch("name", "cidr6", "cidr4", "mtu", "span", "gateway", "bridge", "vlan");
        return change(call, network -> new NetworkCommand.Update(changed(network, patch)), (draft, network) -> {
            String old = network.definition().name();
            String name = patch.requiredText("name", old);
            if (!name.equals(old)) {
                draft.require(new Precondition.Release(NAME_SCOPE, old, network.key()));
                claimName(draft, network.row().id(), name);
            }
            draft.change(Change.update("network", network.row().id(), name, "updated"));
        });
    }

    private NetworkDefinition changed(Network network, Patch patch) {
        NetworkDefinition old = network.definition();
        Ipv4Range cidr4 = old.cidr4();
        Lan lan = old.lan();
        String bridge = patch.text("bridge", lan == null ? null : lan.bridge());
        new Checks()
                .that(
                        (bridge == null) == (lan == null),
                        "/bridge",
                        "cannot be added or removed; create another network")
                .done();
        Create wanted = new Create(
                patch.requiredText("name", old.name()),
                patch.requiredText("cidr6", old.cidr6().toString()),
                patch.text("cidr4", cidr4 == null ? null : cidr4.cidr()),
                patch.number("mtu", old.mtu()),
                patch.requiredText("span", old.span().word()),
                patch.requiredText("gateway", old.gateway().word()),
                bridge,
                patch.number("vlan", lan == null ? 0 : lan.vlan()));
        return definition(wanted, network.row().id(), old.vni());
    }

    private static <T> Optional<T> parsed(
            Checks checks, String path, @Nullable String text, Function<String, T> parse) {
        if (text == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse.apply(text));
        } catch (IllegalArgumentException e) {
            checks.error(
                    path,
                    "invalid",
                    "must be a prefix, for example " + (path.endsWith("6") ? "fd55::/64" : "10.9.0.0/24"));
            return Optional.empty();
        }
    }

    private Reply delete(Call call) {
        return change(
                call,
                network -> new NetworkCommand.Delete(),
                (draft, network) -> draft.require(new Precondition.ReleaseAll(network.key()))
                        .change(Change.delete(
                                "network",
                                network.row().id(),
                                network.definition().name())));
    }

    /** Takes effect at the next start, when the VM's interfaces are created. */
    private Reply join(Call call) {
        Join body = call.body(Join.class);
        Checks checks = new Checks().id("/vm_id", body.vmId(), "vm");
        Optional<String> ipv6 =
                parsed(checks, "/ipv6", body.ipv6(), Ipv6Prefix::parse).map(Ipv6Prefix::address);
        Optional<String> ipv4 =
                parsed(checks, "/ipv4", body.ipv4(), Ipv4Range::parse).map(range -> Ipv4Range.text(range.first()));
        checks.done();
        String vmId = Objects.requireNonNull(body.vmId());
        NetworkCommand.Join wanted = new NetworkCommand.Join(vmId, ipv6.orElse(null), ipv4.orElse(null));
        return change(
                call, found -> found.definition().lan() == null ? wanted : inLan(found, wanted), (draft, network) -> {
                    Vm vm = vms.find(vmId)
                            .filter(found -> found.status() != VmStatus.DELETED)
                            .orElseThrow(Refusals::notFound);
                    stopped(draft, vm);
                    if (networks.countOf(vmId) >= MAX_NETWORKS_PER_VM) {
                        draft.refuse(Problem.of(
                                ErrorCode.INVALID_STATE, "a VM can join at most " + MAX_NETWORKS_PER_VM + " networks"));
                    }
                    List<Disk> disks = state.read(handle -> Disks.attached(handle, vmId));
                    if (!disks.isEmpty() && disks.getLast().slot() + 1 + networks.countOf(vmId) >= DataDisk.SLOTS) {
                        draft.refuse(Problem.of(
                                        ErrorCode.INVALID_STATE,
                                        "the VM has no free slot: data disks and joined networks share "
                                                + DataDisk.SLOTS)
                                .withHint(
                                        "vt vms disks detach " + disks.getLast().name()));
                    }
                    draft.require(new Precondition.Alive(vm.key()), ErrorCode.NOT_FOUND, "the VM was deleted")
                            .change(Change.update(
                                    "network",
                                    network.row().id(),
                                    network.definition().name(),
                                    vm.name() + " joins"));
                });
    }

    private static NetworkCommand inLan(Network network, NetworkCommand.Join wanted) {
        String mac = network.mac(wanted.vmId());
        if (wanted.ipv6() != null || wanted.ipv4() != null) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_ARGUMENT, "the LAN assigns the addresses in a bridged network")
                    .withHint("join without an address, and reserve one for " + mac + " in the LAN's DHCP server"));
        }
        return new NetworkCommand.Join(wanted.vmId(), TapGuard.linkLocal(mac), null);
    }

    private Reply leave(Call call) {
        String vmId = call.pathParameter("vm_id");
        return change(call, found -> new NetworkCommand.Leave(vmId), (draft, network) -> {
            Vm vm = vms.find(vmId).orElseThrow(Refusals::notFound);
            stopped(draft, vm);
            draft.change(Change.update(
                    "network", network.row().id(), network.definition().name(), vm.name() + " leaves"));
        });
    }

    private static void stopped(Draft draft, Vm vm) {
        draft.expect(vm.key(), vm.row().resourceVersion());
        if (vm.status() != VmStatus.STOPPED) {
            draft.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "a VM can join or leave a network only while it is stopped; it is "
                                    + vm.status().word())
                    .withHint("vt vms stop " + vm.name()));
        }
    }

    /** Adds further content to the batch of an accepted command. */
    @FunctionalInterface
    private interface Accepted {
        void add(Draft draft, Network network);
    }

    private Reply change(Call call, Function<Network, NetworkCommand> command, Accepted accepted) {
        return mutations.run(
                call,
                draft -> {
                    Network network = find(call);
                    String id = network.row().id();
                    draft.target(network.key(), network.row().resourceVersion())
                            .id("network", id)
                            .resource(id);
                    if (decided(draft, id, network.state(), command.apply(network))) {
                        accepted.add(draft, network);
                        Audit.allowed(draft, call, call.endpoint().operation(), id);
                    }
                },
                this::read);
    }

    private static boolean decided(Draft draft, String id, NetworkState state, NetworkCommand command) {
        return draft.decided(NetworkDecider.decide(state, command), event -> Network.encode(id, event));
    }

    private Optional<ObjectNode> read(String id) {
        return networks.find(id).filter(network -> !network.row().deleted()).map(Network::json);
    }

    private Network find(Call call) {
        return networks.find(call.pathParameter("network_id")).orElseThrow(Refusals::notFound);
    }
}
