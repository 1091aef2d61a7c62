package dev.vt.overlay.address;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.kernel.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The pair of virtual addresses that stands for a process, whichever instances it has. It is a hash of the environment's
 * id and the process's name, so it is the same on every node and nothing is stored (ADR 202).
 *
 * @param members the process's instances, ready or not
 */
public record ProcessAddress(String envId, String process, Ipv6Prefix ipv6, String ipv4, List<Member> members) {
    /** A part of the reserved range of RFC 1112, which no network routes. */
    public static final String IPV4_RANGE = "240.0.0.0/5";

    private static final Ipv6Prefix EMBEDDED_RANGE = Translation.prefix(IPV4_RANGE);

    public ProcessAddress {
        members = List.copyOf(members);
    }

    /** Returns the addresses of an environment's processes and aliases, by name. A standalone VM has none, because its own is stable. */
    public static List<ProcessAddress> of(Subnet subnet, Environment env) {
        if (env.envId().equals(Environment.VMS)) {
            return List.of();
        }
        Map<String, List<Member>> byName = new TreeMap<>();
        for (Member member : env.members()) {
            byName.computeIfAbsent(member.process(), _ -> new ArrayList<>()).add(member);
            if (member.alias() instanceof NodeNetwork.Alias alias) {
                byName.computeIfAbsent(alias.name(), _ -> new ArrayList<>()).add(member);
            }
        }
        return byName.entrySet().stream()
                .map(process -> of(subnet, env.envId(), process.getKey(), process.getValue()))
                .toList();
    }

    /** Returns the addresses that an environment can use: its own, and those of the environments that admit it. */
    public static List<ProcessAddress> usableBy(NodeNetwork network, String envId) {
        Subnet subnet = Subnet.parse(network.subnet());
        Set<String> admitting = network.allowances().stream()
                .filter(allowance -> allowance.fromEnvId().equals(envId))
                .map(Allowance::toEnvId)
                .collect(Collectors.toSet());
        return network.environments().stream()
                .filter(env -> env.envId().equals(envId) || admitting.contains(env.envId()))
                .flatMap(env -> of(subnet, env).stream())
                .toList();
    }

    private static ProcessAddress of(Subnet subnet, String envId, String process, List<Member> members) {
        // Running guests have cached the result, so this function must never change.
        long hash = ByteBuffer.wrap(Digests.sha256((envId + "/" + process).getBytes(StandardCharsets.UTF_8)))
                .getLong();
        return new ProcessAddress(
                envId,
                process,
                within(subnet.processes(), hash),
                Translation.extract(within(EMBEDDED_RANGE, hash)),
                members);
    }

    private static Ipv6Prefix within(Ipv6Prefix range, long hash) {
        return range.plus(hash & (1L << 128 - range.length()) - 1);
    }

    /** Returns the alias that this address stands for, if any. */
    public Optional<NodeNetwork.Alias> alias() {
        return Optional.ofNullable(members.getFirst().alias())
                .filter(alias -> alias.name().equals(process));
    }

    /** @param address an IPv6 address, or an IPv4 address in {@link Translation#PREFIX} */
    public boolean is(Ipv6Prefix address) {
        return address.equals(ipv6) || address.equals(Translation.prefix(ipv4));
    }

    /** Returns the ready instances of the first region that has any, or else all of them. */
    public List<Ipv6Prefix> nearest(List<NodeNetwork.Region> regions) {
        List<Ipv6Prefix> ready = ready();
        for (NodeNetwork.Region region : regions) {
            List<Ipv6Prefix> blocks =
                    region.blocks().stream().map(Ipv6Prefix::parse).toList();
            List<Ipv6Prefix> there = ready.stream()
                    .filter(address -> blocks.stream().anyMatch(block -> block.contains(address)))
                    .toList();
            if (!there.isEmpty()) {
                return there;
            }
        }
        return ready;
    }

    /** Returns the addresses of the ready instances in all regions, sorted. */
    public List<Ipv6Prefix> ready() {
        return members.stream()
                .filter(Member::ready)
                .map(member -> Ipv6Prefix.parse(member.address()))
                .sorted()
                .toList();
    }
}
