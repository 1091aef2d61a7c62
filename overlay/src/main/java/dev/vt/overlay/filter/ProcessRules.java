package dev.vt.overlay.filter;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.ProcessAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates the rules that direct each new connection for a {@link ProcessAddress} to one ready instance of the nearest
 * region, in turn. The filter then sees that instance's address. Each environment has its own chain, so the names that another tenant
 * chooses cannot affect it.
 */
final class ProcessRules {
    private final FilterInput input;
    private final NftText out;

    ProcessRules(FilterInput input, NftText out) {
        this.input = input;
        this.out = out;
    }

    void write() {
        input.network().environments().forEach(env -> out.chain(chain(env), rules(env)));
        out.map("callers", "ipv6_addr : verdict", callers(input::ipv6));
        out.map("callers4", "ipv4_addr : verdict", callers(input::ipv4));
        List<String> ipv6 = new ArrayList<>();
        List<String> ipv4 = new ArrayList<>();
        input.network().environments().stream()
                .flatMap(env -> ProcessAddress.of(input.subnet(), env).stream())
                .forEach(process -> process.members().forEach(member -> {
                    Ipv6Prefix address = Ipv6Prefix.parse(member.address());
                    ipv6.add(process.ipv6().address() + " . " + address.address());
                    input.members().ipv4(address).ifPresent(found -> ipv4.add(process.ipv4() + " . " + found));
                }));
        out.set("process_members", "ipv6_addr . ipv6_addr", ipv6);
        out.set("process_members4", "ipv4_addr . ipv4_addr", ipv4);
        out.chain(
                "departed",
                List.of(
                        "type filter hook forward priority filter - 1; policy accept;",
                        reset("ip6", input.subnet().processes().toString(), "process_members"),
                        reset("ip", ProcessAddress.IPV4_RANGE, "process_members4")));
    }

    /** Resets a connection whose instance no longer belongs to the process. If its node is dead, the client would wait for many minutes. */
    private String reset(String family, String range, String members) {
        String dialed = "ct original " + family + " daddr ";
        return "iifgroup " + input.scope().group() + " meta l4proto tcp ct direction original " + dialed + range + " "
                + dialed + ". " + family + " daddr != @" + members + " reject with tcp reset";
    }

    /** Returns the rules for the hook that changes destinations. */
    List<String> entry() {
        String fromTap = "iifgroup " + input.scope().group() + " ";
        return List.of(
                fromTap + "ip6 daddr " + input.subnet().processes() + " ip6 saddr vmap @callers",
                fromTap + "ip daddr " + ProcessAddress.IPV4_RANGE + " ip saddr vmap @callers4");
    }

    private List<String> rules(Environment env) {
        List<String> rules = new ArrayList<>();
        for (ProcessAddress process : ProcessAddress.usableBy(input.network(), env.envId())) {
            List<Ipv6Prefix> ready = process.nearest(input.network().regions());
            Optional<NodeNetwork.Alias> alias = process.alias();
            if (alias.isPresent()) {
                ready.stream().findFirst().ifPresent(instance -> redirect(rules, process, alias.get(), instance));
                continue;
            }
            balance(
                    rules,
                    "ip6",
                    process.ipv6().address(),
                    ready.stream().map(Ipv6Prefix::address).toList());
            balance(
                    rules,
                    "ip",
                    process.ipv4(),
                    ready.stream()
                            .flatMap(address -> input.members().ipv4(address).stream())
                            .toList());
        }
        // A dropped packet is not tracked, so its retransmission reaches an instance that has become ready meanwhile.
        rules.add("drop");
        return rules;
    }

    private void redirect(List<String> rules, ProcessAddress process, NodeNetwork.Alias alias, Ipv6Prefix instance) {
        String match = " tcp dport " + alias.port();
        rules.add("ip6 daddr " + process.ipv6().address() + match + " dnat ip6 to [" + instance.address() + "]:"
                + alias.targetPort());
        input.members()
                .ipv4(instance)
                .ifPresent(ipv4 -> rules.add(
                        "ip daddr " + process.ipv4() + match + " dnat ip to " + ipv4 + ":" + alias.targetPort()));
    }

    private static void balance(List<String> rules, String family, String address, List<String> instances) {
        if (instances.isEmpty()) {
            return;
        }
        String target = instances.size() == 1
                ? instances.getFirst()
                : IntStream.range(0, instances.size())
                        .mapToObj(index -> index + " : " + instances.get(index))
                        .collect(Collectors.joining(", ", "numgen inc mod " + instances.size() + " map { ", " }"));
        rules.add(family + " daddr " + address + " dnat " + family + " to " + target);
    }

    private List<String> callers(Function<Environment, List<String>> addresses) {
        return input.network().environments().stream()
                .flatMap(env -> addresses.apply(env).stream().map(address -> address + " : goto " + chain(env)))
                .toList();
    }

    private static String chain(Environment env) {
        return "processes_" + env.envId();
    }
}
