package dev.vt.control.compute.vmnetwork;

import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.compute.vmnetwork.NetworkState.Live;
import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides the events or the refusal for a network command, and applies events to the state. Pure. */
final class NetworkDecider {
    /** Bounded because the plan of each member's node lists all members. */
    static final int MAX_MEMBERS = 250;

    private NetworkDecider() {}

    static Decision<NetworkEvent> decide(NetworkState state, NetworkCommand command) {
        return switch (state) {
            case NetworkState.Absent() ->
                command instanceof NetworkCommand.Create(NetworkDefinition network)
                        ? Decision.accept(new NetworkEvent.Created(network))
                        : Decision.refuse(ErrorCode.NOT_FOUND, "the network does not exist");
            case Live live -> decide(live, command);
            case NetworkState.Gone() ->
                command instanceof NetworkCommand.Delete
                        ? Decision.unchanged()
                        : Decision.refuse(Refusals.deletedProblem());
        };
    }

    private static Decision<NetworkEvent> decide(Live live, NetworkCommand command) {
        return switch (command) {
            case NetworkCommand.Create create -> Decision.refuse(ErrorCode.INVALID_STATE, "the network already exists");
            case NetworkCommand.Update(NetworkDefinition wanted) -> update(live, wanted);
            case NetworkCommand.Join join -> join(live, join);
            case NetworkCommand.Leave(String vmId) ->
                member(live, vmId).isPresent() ? Decision.accept(new NetworkEvent.VmLeft(vmId)) : Decision.unchanged();
            case NetworkCommand.Delete() ->
                live.members().isEmpty() ? Decision.accept(new NetworkEvent.Deleted()) : inUse(live);
        };
    }

    private static Decision<NetworkEvent> inUse(Live live) {
        return Decision.refuse(Problem.of(
                        ErrorCode.NETWORK_IN_USE,
                        "the network still has VMs: " + live.members().size())
                .withHint("vt vms networks leave " + live.network().name() + " "
                        + live.members().getFirst().vmId()));
    }

    /**
     * While the network has members, only its name can change: their interfaces and addresses were derived from the
     * other settings.
     */
    private static Decision<NetworkEvent> update(Live live, NetworkDefinition wanted) {
        if (wanted.equals(live.network())) {
            return Decision.unchanged();
        }
        boolean onlyItsName = wanted.equals(live.network().named(wanted.name()));
        return onlyItsName || live.members().isEmpty()
                ? Decision.accept(new NetworkEvent.Updated(wanted))
                : inUse(live);
    }

    private static Optional<NetworkMember> member(Live live, String vmId) {
        return live.members().stream()
                .filter(member -> member.vmId().equals(vmId))
                .findFirst();
    }

    private static Decision<NetworkEvent> join(Live live, NetworkCommand.Join wanted) {
        Optional<NetworkMember> known = member(live, wanted.vmId());
        if (known.isPresent()) {
            NetworkMember member = known.get();
            boolean same = (wanted.ipv6() == null || wanted.ipv6().equals(member.ipv6()))
                    && (wanted.ipv4() == null || wanted.ipv4().equals(member.ipv4()));
            return same
                    ? Decision.unchanged()
                    : Decision.refuse(
                            ErrorCode.INVALID_STATE,
                            "the VM is already in the network with a different address; it must leave first");
        }
        if (live.members().size() >= MAX_MEMBERS) {
            return Decision.refuse(ErrorCode.INVALID_STATE, "a network can have at most " + MAX_MEMBERS + " VMs");
        }
        Set<String> taken = new HashSet<>();
        live.members().forEach(member -> {
            taken.add(member.ipv6());
            taken.add(String.valueOf(member.ipv4()));
        });
        Ipv6Prefix cidr6 = live.network().cidr6();
        Ipv4Range cidr4 = live.network().cidr4();
        if (wanted.ipv4() != null && cidr4 == null) {
            return Decision.refuse(ErrorCode.INVALID_ARGUMENT, "the network has no IPv4 addresses");
        }
        for (String asked :
                Stream.of(wanted.ipv6(), wanted.ipv4()).filter(Objects::nonNull).toList()) {
            boolean inside = asked.indexOf(':') >= 0
                    ? cidr6.contains(Ipv6Prefix.parse(asked)) && !asked.equals(cidr6.address())
                    : cidr4 != null && hosts(cidr4).anyMatch(asked::equals);
            if (!inside) {
                return Decision.refuse(
                        ErrorCode.INVALID_ARGUMENT, asked + " is not a valid host address in this network");
            }
            if (taken.contains(asked)) {
                return Decision.refuse(ErrorCode.ADDRESS_IN_USE, "another VM already has the address " + asked);
            }
        }
        Optional<String> ipv6 = asked(
                wanted.ipv6(),
                LongStream.rangeClosed(1, MAX_MEMBERS)
                        .mapToObj(n -> cidr6.plus(n).address()),
                taken);
        Optional<String> ipv4 = cidr4 == null ? Optional.empty() : asked(wanted.ipv4(), hosts(cidr4), taken);
        if (ipv6.isEmpty() || (cidr4 != null && ipv4.isEmpty())) {
            return Decision.refuse(ErrorCode.ADDRESS_IN_USE, "the network has no free addresses");
        }
        return Decision.accept(
                new NetworkEvent.VmJoined(new NetworkMember(wanted.vmId(), ipv6.get(), ipv4.orElse(null))));
    }

    private static Optional<String> asked(@Nullable String wanted, Stream<String> all, Set<String> taken) {
        return wanted != null
                ? Optional.of(wanted)
                : all.filter(address -> !taken.contains(address)).findFirst();
    }

    /** Returns the host addresses: all but the network and broadcast addresses. */
    private static Stream<String> hosts(Ipv4Range range) {
        return LongStream.range(range.first() + 1, range.first() + range.size() - 1)
                .mapToObj(Ipv4Range::text);
    }

    /** Returns the state after an event. */
    static NetworkState evolve(NetworkState state, NetworkEvent event) {
        return switch (event) {
            case NetworkEvent.Created(NetworkDefinition network) -> new Live(network, List.of());
            case NetworkEvent.Updated(NetworkDefinition network) ->
                state instanceof Live live ? new Live(network, live.members()) : state;
            case NetworkEvent.VmJoined(NetworkMember member) ->
                state instanceof Live live
                        ? new Live(
                                live.network(),
                                Stream.concat(live.members().stream(), Stream.of(member))
                                        .sorted(Comparator.comparing(NetworkMember::vmId))
                                        .toList())
                        : state;
            case NetworkEvent.VmLeft(String vmId) ->
                state instanceof Live live
                        ? new Live(
                                live.network(),
                                live.members().stream()
                                        .filter(member -> !member.vmId().equals(vmId))
                                        .toList())
                        : state;
            case NetworkEvent.Deleted() -> new NetworkState.Gone();
        };
    }
}
