package dev.vt.overlay.name;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.ProcessAddress;
import dev.vt.overlay.address.Subnet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The DNS names of a plan and their visibility. Immutable.
 *
 * <p>{@code <process>.<env>.<app>.<org>} resolves to the {@link ProcessAddress}, the same name below {@code instances} to
 * the ready instances, and {@code <instance>.i} to one instance. An instance cannot connect to itself through a
 * translated address, so it receives the nearest ready instances for the name of its own process, or else itself.
 *
 * <p>A name is visible only to clients that may reach it. Apps with the same name in two projects of an org share their
 * DNS names; a client then sees its own environment in preference to others that it may reach.
 *
 * <p>The names from before a rename still resolve, unless the client may reach an environment that has them now. A guest cannot change
 * its search domain, so that always means its own environment.
 */
public final class Zone {
    /** The zone's name, without the trailing dot. */
    public static final String NAME = "vt.internal";

    /** The zone before the first plan. */
    public static final Zone EMPTY = new Zone(List.of(), List.of(), List.of(), List.of(), Ipv4Addresses.NONE, 1, 1);

    private static final Pattern PROCESS_AND_LABEL = Pattern.compile("(.+\\.)([^.]+\\.[^.]+\\.[^.]+)");

    private final Ipv4Addresses members;
    private final long ttlSeconds;
    private final long negativeTtlSeconds;
    private final Map<String, List<Name>> names = new HashMap<>();

    /** The name of a process, by environment id and its short name or alias. */
    private final Map<List<String>, String> aliases = new HashMap<>();

    private final Map<Ipv6Prefix, String> envOf = new HashMap<>();
    private final Map<Ipv6Prefix, String> formerSearchLabels = new HashMap<>();
    private final Map<String, List<Environment>> byFormerLabel = new HashMap<>();
    private final Map<String, Environment> envs = new HashMap<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();

    /**
     * The records of one name.
     *
     * @param envId the environment of the instances
     * @param instances the addresses of the ready instances
     * @param ports the ports that have {@code SRV} records
     * @param process the address that other processes receive instead of the instances
     */
    private record Name(
            String envId,
            List<Ipv6Prefix> instances,
            Set<Integer> ports,
            @Nullable ProcessAddress process) {}

    /** @param ipv4 absent if the target has no IPv4 address */
    record Address(Ipv6Prefix ipv6, Optional<String> ipv4) {}

    /** The result of a lookup. */
    sealed interface Answer {
        /**
         * The name exists and is visible.
         *
         * @param ports the ports that have {@code SRV} records
         */
        record Found(List<Address> addresses, Set<Integer> ports) implements Answer {}

        /** The name does not exist or is not visible to this client. */
        record Absent() implements Answer {}
    }

    private Zone(
            List<Environment> environments,
            List<Allowance> allowances,
            List<ProcessAddress> processes,
            List<NodeNetwork.Region> regions,
            Ipv4Addresses members,
            long ttlSeconds,
            long negativeTtlSeconds) {
        this.members = members;
        this.ttlSeconds = ttlSeconds;
        this.negativeTtlSeconds = negativeTtlSeconds;
        for (Environment env : environments) {
            envs.put(env.envId(), env);
            env.formerLabels()
                    .forEach(label -> byFormerLabel
                            .computeIfAbsent(label, absent -> new ArrayList<>())
                            .add(env));
            for (Member member : env.members()) {
                Ipv6Prefix address = Ipv6Prefix.parse(member.address());
                Set<Integer> ports = Set.copyOf(member.ports());
                envOf.put(address, env.envId());
                if (member.searchLabel() != null) {
                    formerSearchLabels.put(address, member.searchLabel());
                }
                add(label(member.instanceId()) + ".i", new Name(env.envId(), List.of(address), ports, null));
                if (env.envId().equals(Environment.VMS)) {
                    List<Ipv6Prefix> running = member.ready() ? List.of(address) : List.of();
                    add(member.process() + "." + env.label(), new Name(env.envId(), running, ports, null));
                }
            }
        }
        for (ProcessAddress process : processes) {
            String name = process.process() + "."
                    + Objects.requireNonNull(envs.get(process.envId())).label();
            Set<Integer> ports = ports(process.members());
            add(name, new Name(process.envId(), process.nearest(regions), ports, process));
            add("instances." + name, new Name(process.envId(), process.ready(), ports, null));
            aliases.put(List.of(process.envId(), process.process()), name);
            Name records = names.getOrDefault(name, List.of()).getLast();
            process.members().stream()
                    .flatMap(member -> member.otherNames().stream())
                    .distinct()
                    .forEach(other -> {
                        add(other + name.substring(process.process().length()), records);
                        aliases.put(List.of(process.envId(), other), name);
                    });
        }
        for (Allowance allowance : allowances) {
            reachable
                    .computeIfAbsent(allowance.fromEnvId(), env -> new HashSet<>())
                    .add(allowance.toEnvId());
        }
    }

    public static Zone of(NodeNetwork network) {
        Subnet subnet = Subnet.parse(network.subnet());
        return new Zone(
                network.environments(),
                network.allowances(),
                network.environments().stream()
                        .flatMap(env -> ProcessAddress.of(subnet, env).stream())
                        .toList(),
                network.regions(),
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
        return visible(
                        clientEnv,
                        renamed(
                                name,
                                label -> label.equals(formerSearchLabels.get(client))
                                        ? Stream.ofNullable(envs.get(clientEnv))
                                        : Stream.empty()))
                .or(() -> visible(clientEnv, names.getOrDefault(name, List.of()).stream()))
                .or(() -> visible(
                        clientEnv, renamed(name, label -> byFormerLabel.getOrDefault(label, List.of()).stream())))
                .<Answer>map(found -> new Answer.Found(addresses(client, found), found.ports()))
                .orElse(new Answer.Absent());
    }

    /** Returns the name in the zone for a short name or alias in the client's environment. nginx adds no search domain, and musl none after a dot. */
    Optional<String> aliasTarget(Ipv6Prefix client, String alias) {
        return Optional.ofNullable(aliases.get(List.of(envOf.getOrDefault(client, ""), alias)));
    }

    private Optional<Name> visible(String clientEnv, Stream<Name> candidates) {
        return candidates
                .filter(found -> mayReach(clientEnv, found.envId()))
                .min(Comparator.comparing(found -> !found.envId().equals(clientEnv)));
    }

    /**
     * Finds the current records for a name with a former label.
     *
     * @param holders returns the environments that had a label
     */
    private Stream<Name> renamed(String name, Function<String, Stream<Environment>> holders) {
        Matcher parts = PROCESS_AND_LABEL.matcher(name);
        if (!parts.matches()) {
            return Stream.empty();
        }
        return holders.apply(parts.group(2))
                .flatMap(env -> names.getOrDefault(parts.group(1) + env.label(), List.of()).stream()
                        .filter(found -> found.envId().equals(env.envId())));
    }

    private List<Address> addresses(Ipv6Prefix client, Name name) {
        ProcessAddress process = name.process();
        if (process != null
                && process.members().stream()
                        .noneMatch(member -> Ipv6Prefix.parse(member.address()).equals(client))) {
            return List.of(new Address(process.ipv6(), Optional.of(process.ipv4())));
        }
        List<Ipv6Prefix> instances = process != null && name.instances().isEmpty() ? List.of(client) : name.instances();
        return instances.stream()
                .map(address -> new Address(address, members.ipv4(address)))
                .toList();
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
