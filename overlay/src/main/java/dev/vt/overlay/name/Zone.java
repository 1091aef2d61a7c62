package dev.vt.overlay.name;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The DNS names of a plan and their visibility. Immutable.
 *
 * <p>{@code <process>.<env>.<app>.<org>} resolves to the ready instances, and {@code <instance>.i} to one instance. A
 * name is visible only to clients that may reach it. Apps with the same name in two projects of an org share their DNS
 * names; a client then sees its own environment in preference to others that it may reach.
 */
public final class Zone {
    /** The zone's name, without the trailing dot. */
    public static final String NAME = "vt.internal";

    /** The zone before the first plan. */
    public static final Zone EMPTY = new Zone(List.of(), List.of(), Ipv4Addresses.NONE, 1, 1);

    private final Ipv4Addresses members;
    private final long ttlSeconds;
    private final long negativeTtlSeconds;
    private final Map<String, List<Name>> names = new HashMap<>();
    private final Map<Ipv6Prefix, String> envOf = new HashMap<>();
    private final Map<String, Environment> envs = new HashMap<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();

    /**
     * The records of one name.
     *
     * @param envId the environment of the instances
     * @param addresses the addresses of the ready instances
     * @param ports the ports that have {@code SRV} records
     */
    record Name(String envId, List<String> addresses, Set<Integer> ports) {
        Name {
            addresses = List.copyOf(addresses);
            ports = Set.copyOf(ports);
        }
    }

    /** The result of a lookup. */
    sealed interface Answer {
        /**
         * The name exists and is visible.
         *
         * @param target the name, relative to the zone
         */
        record Found(String target, Name name) implements Answer {}

        /** The name does not exist or is not visible to this client. */
        record Absent() implements Answer {}
    }

    private Zone(
            List<Environment> environments,
            List<Allowance> allowances,
            Ipv4Addresses members,
            long ttlSeconds,
            long negativeTtlSeconds) {
        this.members = members;
        this.ttlSeconds = ttlSeconds;
        this.negativeTtlSeconds = negativeTtlSeconds;
        for (Environment env : environments) {
            envs.put(env.envId(), env);
            Map<String, List<Member>> byProcess = new TreeMap<>();
            for (Member member : env.members()) {
                envOf.put(Ipv6Prefix.parse(member.address()), env.envId());
                byProcess
                        .computeIfAbsent(member.process(), process -> new ArrayList<>())
                        .add(member);
                add(
                        label(member.instanceId()) + ".i",
                        new Name(env.envId(), List.of(member.address()), Set.copyOf(member.ports())));
            }
            byProcess.forEach((process, replicas) ->
                    add(process + "." + env.label(), new Name(env.envId(), ready(replicas), ports(replicas))));
        }
        for (Allowance allowance : allowances) {
            reachable
                    .computeIfAbsent(allowance.fromEnvId(), env -> new HashSet<>())
                    .add(allowance.toEnvId());
        }
    }

    public static Zone of(NodeNetwork network) {
        return new Zone(
                network.environments(),
                network.allowances(),
                Ipv4Addresses.of(network),
                network.settings().dnsTtlS(),
                network.settings().dnsNegativeTtlS());
    }

    private void add(String name, Name value) {
        names.computeIfAbsent(name, absent -> new ArrayList<>()).add(value);
    }

    /** Replaces underscores, which host names may not contain (RFC 1123 section 2.1). */
    private static String label(String instanceId) {
        return instanceId.replace('_', '-').toLowerCase(Locale.ROOT);
    }

    private static List<String> ready(List<Member> members) {
        return members.stream()
                .filter(Member::ready)
                .map(Member::address)
                .sorted()
                .toList();
    }

    private static Set<Integer> ports(List<Member> members) {
        Set<Integer> out = new HashSet<>();
        members.forEach(member -> out.addAll(member.ports()));
        return out;
    }

    Ipv4Addresses members() {
        return members;
    }

    long ttlSeconds() {
        return ttlSeconds;
    }

    /** Returns how long clients may cache a negative answer. */
    long negativeTtlSeconds() {
        return negativeTtlSeconds;
    }

    /**
     * @param client the client's address
     * @param name in lower case, relative to the zone
     */
    Answer lookUp(Ipv6Prefix client, String name) {
        String clientEnv = envOf.get(client);
        if (clientEnv == null) {
            return new Answer.Absent();
        }
        return names.getOrDefault(name, List.of()).stream()
                .filter(found -> mayReach(clientEnv, found.envId()))
                .min(Comparator.comparing(found -> !found.envId().equals(clientEnv)))
                .<Answer>map(found -> new Answer.Found(name, found))
                .orElse(new Answer.Absent());
    }

    /** Returns whether the client's environment may reach IPv4 hosts outside the cluster. */
    boolean mayReachIpv4(Ipv6Prefix client) {
        Environment env = envs.get(envOf.getOrDefault(client, ""));
        return env != null && Boolean.TRUE.equals(env.ipv4());
    }

    private boolean mayReach(String from, String to) {
        if (from.equals(to)) {
            Environment env = envs.get(from);
            return env != null && env.internal();
        }
        return reachable.getOrDefault(from, Set.of()).contains(to);
    }
}
