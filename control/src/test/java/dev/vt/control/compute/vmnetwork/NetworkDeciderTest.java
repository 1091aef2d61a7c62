package dev.vt.control.compute.vmnetwork;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.testing.EventGoldens;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.eventlog.EventSchemas;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Address assignment, validation and deletion of networks. */
class NetworkDeciderTest {
    private static final String VM = "vm_01k9ejze95es8r65rzyjka7901";
    private static final NetworkDefinition LAN =
            new NetworkDefinition("lan", 7, Ipv6Prefix.parse("fd55:0:0:1::/64"), Ipv4Range.parse("10.9.0.0/29"));
    private static final NetworkDefinition ON_ONE_NODE = new NetworkDefinition(
            "lan",
            7,
            LAN.cidr6(),
            LAN.cidr4(),
            9000,
            NetworkDefinition.Span.NODE,
            NetworkDefinition.Gateway.NONE,
            null);

    private static final GoldenEvents GOLDEN = new GoldenEvents(
            "network",
            EventSchemas.builder()
                    .resource(NetworkFeature.class, "network.events.json")
                    .upcast(NetworkEvent.CREATED, 1, old -> old)
                    .upcast(NetworkEvent.UPDATED, 1, old -> old));

    private static NetworkState after(NetworkState state, NetworkCommand command) {
        return switch (NetworkDecider.decide(state, command)) {
            case Decision.Accepted<NetworkEvent>(List<NetworkEvent> events) -> {
                NetworkState next = state;
                for (NetworkEvent event : events) {
                    next = NetworkDecider.evolve(next, event);
                }
                yield next;
            }
            case Decision.Refused<NetworkEvent>(var problem) -> throw new AssertionError(problem);
        };
    }

    private static Optional<ErrorCode> refusal(NetworkState state, NetworkCommand command) {
        return NetworkDecider.decide(state, command) instanceof Decision.Refused<NetworkEvent>(var problem)
                ? Optional.of(problem.code())
                : Optional.empty();
    }

    private static NetworkCommand join(String vm) {
        return new NetworkCommand.Join(vm, null, null);
    }

    @Test
    void eventsAreGoldenAndRoundTrip() {
        Map.of(
                        "created_spanning", new NetworkEvent.Created(LAN),
                        "updated", new NetworkEvent.Updated(ON_ONE_NODE),
                        "vm_joined", new NetworkEvent.VmJoined(new NetworkMember(VM, "fd55:0:0:1::1", "10.9.0.1")),
                        "vm_left", new NetworkEvent.VmLeft(VM),
                        "deleted", new NetworkEvent.Deleted())
                .forEach((name, event) -> {
                    EventGoldens.check(NetworkFeature.class, "network", name, event.type(), event.payload());
                    assertThat(NetworkEvent.parse(event.type(), event.payload()))
                            .isEqualTo(event);
                });
    }

    @Test
    void onlyABridgedNetworkNeedsTheSecondEventVersion() {
        NetworkDefinition office = new NetworkDefinition(
                "office",
                7,
                NetworkDefinition.LINK_LOCAL,
                null,
                1500,
                NetworkDefinition.Span.CLUSTER,
                NetworkDefinition.Gateway.NONE,
                new Lan("br0", 20));
        for (NetworkEvent event : List.of(new NetworkEvent.Created(office), new NetworkEvent.Updated(office))) {
            JsonNode golden = GOLDEN.read(event.type() + "@" + event.version());
            assertThat(golden).isEqualTo(event.payload());
            assertThat(NetworkEvent.parse(event.type(), golden)).isEqualTo(event);
        }
        assertThat(new NetworkEvent.Created(LAN).version()).isEqualTo(1);
    }

    @Test
    void theFirstNetworksSpanTheCluster() {
        assertThat(NetworkEvent.parse(NetworkEvent.CREATED, GOLDEN.read("network.created@1")))
                .isEqualTo(new NetworkEvent.Created(LAN));
    }

    @Test
    void onlyItsNameChangesWhileVmsAreInIt() {
        NetworkState state = new NetworkState.Live(LAN, List.of());
        NetworkState joined = after(state, join(VM));

        assertThat(after(state, new NetworkCommand.Update(ON_ONE_NODE)))
                .isEqualTo(new NetworkState.Live(ON_ONE_NODE, List.of()));
        assertThat(refusal(joined, new NetworkCommand.Update(ON_ONE_NODE))).contains(ErrorCode.NETWORK_IN_USE);
        assertThat(after(joined, new NetworkCommand.Update(LAN.named("wan"))))
                .isEqualTo(new NetworkState.Live(LAN.named("wan"), ((NetworkState.Live) joined).members()));
        assertThat(after(joined, new NetworkCommand.Update(LAN))).isEqualTo(joined);
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, 1350, true", "CLUSTER, 1351, false", "CLUSTER, 1279, false", "NODE, 9000, true"})
    void framesFitThroughTheMesh(NetworkDefinition.Span span, int mtu, boolean fits) {
        assertThat(new NetworkDefinition("lan", 7, LAN.cidr6(), null, mtu, span, NetworkDefinition.Gateway.NONE, null)
                        .problem(Ipv6Prefix.parse("fd00:1:2::/48"))
                        .isEmpty())
                .isEqualTo(fits);
    }

    @Test
    void everyVmHasAddressesOfItsOwnUntilNoneAreLeft() {
        NetworkState state = new NetworkState.Live(LAN, List.of());
        Set<String> seen = new HashSet<>();
        for (int n = 1; n <= 6; n++) {
            state = after(state, join("vm_" + n));
            NetworkMember newest = ((NetworkState.Live) state).members().getLast();
            assertThat(seen.add(newest.ipv6())).isTrue();
            assertThat(seen.add(String.valueOf(newest.ipv4()))).isTrue();
        }
        assertThat(seen).contains("fd55:0:0:1::1", "10.9.0.1", "10.9.0.6").doesNotContain("10.9.0.0", "10.9.0.7");
        assertThat(refusal(state, join("vm_7"))).contains(ErrorCode.ADDRESS_IN_USE);

        state = after(state, new NetworkCommand.Leave("vm_3"));
        state = after(state, join("vm_7"));
        assertThat(((NetworkState.Live) state).members().getLast())
                .isEqualTo(new NetworkMember("vm_7", "fd55:0:0:1::3", "10.9.0.3"));
    }

    @Test
    void anAddressMayBeAskedForOnce() {
        NetworkState state =
                after(new NetworkState.Live(LAN, List.of()), new NetworkCommand.Join(VM, "fd55:0:0:1::99", "10.9.0.1"));

        assertThat(refusal(state, new NetworkCommand.Join("vm_2", "fd55:0:0:1::99", null)))
                .contains(ErrorCode.ADDRESS_IN_USE);
        assertThat(refusal(state, new NetworkCommand.Join("vm_2", "fd55:0:0:2::1", null)))
                .contains(ErrorCode.INVALID_ARGUMENT);
        assertThat(refusal(state, new NetworkCommand.Join("vm_2", null, "10.9.0.7")))
                .as("the broadcast address")
                .contains(ErrorCode.INVALID_ARGUMENT);
        assertThat(((NetworkState.Live) after(state, join("vm_2"))).members())
                .contains(new NetworkMember("vm_2", "fd55:0:0:1::1", "10.9.0.2"));
        assertThat(after(state, join(VM))).as("the same again").isEqualTo(state);
        assertThat(refusal(state, new NetworkCommand.Join(VM, "fd55:0:0:1::98", null)))
                .contains(ErrorCode.INVALID_STATE);
    }

    @Test
    void onlyAnEmptyNetworkIsDeleted() {
        NetworkState state = after(new NetworkState.Live(LAN, List.of()), join(VM));

        assertThat(refusal(state, new NetworkCommand.Delete())).contains(ErrorCode.NETWORK_IN_USE);
        NetworkState gone = after(after(state, new NetworkCommand.Leave(VM)), new NetworkCommand.Delete());
        assertThat(gone).isEqualTo(new NetworkState.Gone());
        assertThat(after(gone, new NetworkCommand.Delete())).isEqualTo(gone);
        assertThat(refusal(gone, join(VM))).contains(ErrorCode.RESOURCE_DELETED);
    }

    @ParameterizedTest
    @CsvSource({
        "fd55::/64, 10.0.0.0/24, true",
        "fd55::/64, 172.31.0.0/16, true",
        "fd55::/64, 172.32.0.0/16, false",
        "fd55::/64, 8.8.8.0/24, false",
        "fd55::/64, 10.0.0.0/30, false",
        "fd55::/32, , false",
        "fd55::1/128, , false",
        "fd00:1:2:3::/64, , false",
        "fe80::/64, , false",
        "64:ff9b::/96, , false"
    })
    void prefixesLeaveThePlatformsNetworkAlone(String cidr6, String cidr4, boolean fits) {
        assertThat(new NetworkDefinition(
                                "lan", 1, Ipv6Prefix.parse(cidr6), cidr4 == null ? null : Ipv4Range.parse(cidr4))
                        .problem(Ipv6Prefix.parse("fd00:1:2::/48"))
                        .isEmpty())
                .isEqualTo(fits);
    }
}
