package dev.vt.overlay.lan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.WorkloadSpec.Lan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The interfaces of a host that may lead to a LAN. Agents report them in their heartbeats. Pure.
 *
 * @param vlanDevices whether the kernel can create 802.1Q devices
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HostLinks(List<Link> links, boolean vlanDevices) {
    /** The member of a node's observed state that has this record. */
    public static final String OBSERVED = "host_links";

    /** The alias prefix of the devices that an agent creates. */
    static final String OWN_ALIAS = "vt ";

    private static final int MAX_LINKS = 500;
    private static final int MAX_NAMES_SHOWN = 8;
    private static final Set<String> GUEST_KINDS = Set.of("tun", "macvlan", "macvtap");

    /**
     * An Ethernet interface or a bridge.
     *
     * @param master the bridge or bond that it is a port of
     * @param parent for a VLAN device, the interface that carries it
     * @param vlan for a VLAN device, its id; otherwise 0
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Link(
            String name,
            boolean up,
            int mtu,
            boolean bridge,
            boolean filtersVlans,
            @Nullable String master,
            @Nullable String parent,
            int vlan) {}

    public HostLinks {
        links = List.copyOf(links);
    }

    /** Reads the output of {@code ip -j -d link show}. Of the agents' own devices, only VLAN devices are included. */
    static HostLinks parse(JsonNode listing, boolean vlanDevices) {
        return new HostLinks(
                listing.valueStream()
                        .filter(link -> link.path("link_type").asText().equals("ether"))
                        .filter(link -> !GUEST_KINDS.contains(kind(link)))
                        .filter(link -> kind(link).equals("vlan")
                                || !link.path("ifalias").asText().startsWith(OWN_ALIAS))
                        .limit(MAX_LINKS)
                        .map(HostLinks::link)
                        .toList(),
                vlanDevices);
    }

    private static String kind(JsonNode link) {
        return link.path("linkinfo").path("info_kind").asText();
    }

    private static Link link(JsonNode link) {
        JsonNode data = link.path("linkinfo").path("info_data");
        boolean vlan = kind(link).equals("vlan");
        return new Link(
                link.path("ifname").asText(),
                link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("UP")),
                link.path("mtu").asInt(),
                kind(link).equals("bridge"),
                data.path("vlan_filtering").asInt() == 1,
                link.path("master").textValue(),
                vlan ? link.path("link").textValue() : null,
                vlan ? data.path("id").asInt() : 0);
    }

    /** @param mtu the MTU of the guest's interface */
    public Attachment attachment(Lan lan, int mtu) {
        Link link = named(lan.bridge()).orElse(null);
        if (link == null) {
            return new Attachment.Impossible("the node has no bridge or interface " + lan.bridge() + others());
        }
        if (link.master() != null) {
            // A device on a port would take frames away from its bridge, and so possibly from the host.
            return new Attachment.Impossible(
                    link.name() + " is a port of " + link.master() + "; bridge the network to " + link.master());
        }
        if (!link.up()) {
            return new Attachment.Impossible(link.name() + " is down; fix: ip link set " + link.name() + " up");
        }
        if (link.mtu() < mtu) {
            return new Attachment.Impossible(
                    link.name() + " has the MTU " + link.mtu() + ", and the network needs " + mtu);
        }
        if (link.bridge() && (lan.vlan() == 0 || link.filtersVlans())) {
            return new Attachment.BridgePort(link.name(), link.mtu(), lan.vlan());
        }
        return lan.vlan() == 0 ? new Attachment.Macvlan(link.name()) : inVlan(lan, mtu);
    }

    /** An interface can have only one device for a VLAN, so one that the host has is shared. */
    private Attachment inVlan(Lan lan, int mtu) {
        Optional<Link> existing = links.stream()
                .filter(link -> lan.bridge().equals(link.parent()) && link.vlan() == lan.vlan())
                .findFirst();
        if (existing.isPresent()) {
            String master = existing.get().master();
            return attachment(new Lan(master == null ? existing.get().name() : master, 0), mtu);
        }
        return vlanDevices
                ? new Attachment.NewVlan(lan.bridge(), lan.vlan())
                : new Attachment.Impossible("the node's kernel lacks 802.1Q, which VLAN " + lan.vlan() + " needs;"
                        + " fix: modprobe 8021q");
    }

    private Optional<Link> named(String name) {
        return links.stream().filter(link -> link.name().equals(name)).findFirst();
    }

    private String others() {
        String names = links.stream()
                .filter(link -> link.master() == null)
                .limit(MAX_NAMES_SHOWN)
                .map(Link::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : " (it has " + names + ")";
    }
}
