package dev.vt.overlay.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.api.node.NodeNetwork.Region;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.ProcessAddress;
import dev.vt.overlay.address.Subnet;
import java.util.List;
import org.junit.jupiter.api.Test;

class NearestRegionsTest {
    private static final Region FRA = region("fra", 101);
    private static final Region IAD = region("iad", 102);
    private static final Region LON = region("lon", 103);
    private static final List<Region> PLANNED = List.of(FRA, IAD, LON);

    private static Region region(String name, int block) {
        return new Region(name, List.of("node_" + name), List.of("fd00:0:0:0:" + block + "::/80"));
    }

    private static PeerView peer(String region, String state, long millis) {
        return new PeerView("node_" + region, state, 1L, millis * 1000, null, null, 0, 0);
    }

    private static Ipv6Prefix in(int block) {
        return Ipv6Prefix.parse("fd00:0:0:0:" + block + "::1");
    }

    private static Member web(int block, boolean ready) {
        return new Member("inst_" + block, "web", in(block).address(), ready, List.of());
    }

    private static List<Ipv6Prefix> serving(List<Region> order, Member... members) {
        Environment env = new Environment("env_a", "prod.shop.acme", true, true, List.of(members));
        return ProcessAddress.of(Subnet.parse("fd00::/64"), env).getFirst().nearest(order);
    }

    @Test
    void theOwnRegionIsFollowedByTheNearestThatIsUp() {
        List<Region> measured =
                NearestRegions.order(PLANNED, List.of(), List.of(peer("iad", "up", 150), peer("lon", "up", 30)));
        assertThat(measured).containsExactly(FRA, LON, IAD);

        assertThat(NearestRegions.order(
                        PLANNED, measured, List.of(peer("iad", "up", 150), peer("lon", "degraded", 30))))
                .containsExactly(FRA, IAD, LON);
    }

    @Test
    void aNewPlanDoesNotReorderRegionsAtSimilarDistances() {
        List<Region> previous = List.of(FRA, LON, IAD);

        assertThat(NearestRegions.order(PLANNED, previous, List.of(peer("iad", "up", 30), peer("lon", "up", 31))))
                .isEqualTo(previous);
    }

    @Test
    void aProcessAddressLeadsToTheFirstRegionWithAReadyInstance() {
        List<Region> order = List.of(FRA, LON, IAD);

        assertThat(serving(order, web(101, true), web(102, true), web(103, true)))
                .containsExactly(in(101));
        assertThat(serving(order, web(101, false), web(102, true), web(103, true)))
                .containsExactly(in(103));
        assertThat(serving(order, web(101, false), web(104, true))).containsExactly(in(104));
        assertThat(serving(List.of(), web(101, true), web(102, true))).containsExactly(in(101), in(102));
    }
}
