package dev.vt.overlay.filter;

import dev.vt.kernel.HostFirewalls;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exempts a node's own interfaces from an iptables firewall, such as Docker's or ufw's. A packet must pass every table
 * on a hook, so an accept in the node's table cannot override their drop. The node's table still filters these packets.
 * No port is opened on any other interface, and a host whose iptables rules drop nothing is not changed.
 *
 * <p>Calls block for tens of milliseconds. Not thread-safe.
 */
public final class IptablesExemption {
    private static final Logger log = LoggerFactory.getLogger(IptablesExemption.class);
    private static final Pattern DROPS = Pattern.compile("^-P \\S+ DROP$| -j (DROP|REJECT)\\b", Pattern.MULTILINE);
    private static final String REPLIES = " -m conntrack --ctstate RELATED,ESTABLISHED";

    private enum Hook {
        INPUT,
        FORWARD,
        OUTPUT
    }

    private final NetworkNamespace namespace;
    private final FilterScope scope;

    public IptablesExemption(NetworkNamespace namespace, FilterScope scope) {
        this.namespace = namespace;
        this.scope = scope;
    }

    /**
     * Adds the rules where they are missing, differ or no longer come first. Call only while the node's table is loaded.
     *
     * @param bridges the bridges of the node's VM networks; Docker makes bridged frames pass iptables too
     * @return the variants of iptables whose rules were changed
     * @throws CommandException if the rules cannot be read or changed
     */
    public List<String> apply(List<String> bridges) {
        List<String> changed = new ArrayList<>();
        for (String program : programs()) {
            String listing = namespace.run(program, "-w", "5", "-S");
            List<String> present = listing.lines().toList();
            List<String> changes = new ArrayList<>();
            if (DROPS.matcher(listing).find() || listing.contains(scope.table())) {
                for (Hook hook : Hook.values()) {
                    changes.addAll(changes(hook, present, bridges));
                }
            }
            if (!changes.isEmpty()) {
                restore(program, changes);
                log.info("exempted the node's interfaces from the host's firewall program={}", program);
                changed.add(program);
            }
        }
        return changed;
    }

    /** Removes the node's rules and chains, if there are any. */
    public void remove() {
        for (String program : programs()) {
            List<String> present =
                    namespace.run(program, "-w", "5", "-S").lines().toList();
            List<String> changes = new ArrayList<>();
            for (Hook hook : Hook.values()) {
                present.stream().filter(("-A " + jump(hook))::equals).forEach(_ -> changes.add("-D " + jump(hook)));
                if (present.contains("-N " + chain(hook))) {
                    changes.addAll(List.of("-F " + chain(hook), "-X " + chain(hook)));
                }
            }
            if (!changes.isEmpty()) {
                restore(program, changes);
            }
        }
    }

    private List<String> changes(Hook hook, List<String> present, List<String> bridges) {
        String append = "-A " + chain(hook) + " ";
        List<String> wanted = matches(hook, bridges).stream()
                .map(match -> append + match + " -j ACCEPT")
                .toList();
        List<String> changes = new ArrayList<>();
        if (!present.stream().filter(line -> line.startsWith(append)).toList().equals(wanted)) {
            changes.add(":" + chain(hook) + " - [0:0]"); // creates or empties the chain
            changes.addAll(wanted);
        }
        if (!jumpsFirst(hook, present)) {
            present.stream().filter(("-A " + jump(hook))::equals).forEach(_ -> changes.add("-D " + jump(hook)));
            changes.add("-I " + jump(hook));
        }
        return changes;
    }

    /**
     * Tailscale, for example, inserts a rule at the top that drops the guests' IPv4 range. Only the jumps of other nodes on this host
     * may come earlier, or their agents would compete for the first place.
     */
    private boolean jumpsFirst(Hook hook, List<String> present) {
        return present.stream()
                .filter(line -> line.startsWith("-A " + hook + " "))
                .takeWhile(line -> line.startsWith("-A " + hook + " -j vt_"))
                .anyMatch(("-A " + jump(hook))::equals);
    }

    /** Written as {@code iptables -S} prints them, so that the rules can be compared as text. */
    private List<String> matches(Hook hook, List<String> bridges) {
        int taps = scope.group();
        int mesh = scope.meshGroup();
        int translator = scope.translatorGroup();
        return switch (hook) {
            case INPUT -> List.of(from(taps), from(mesh));
            case OUTPUT -> List.of(to(taps), to(mesh));
            case FORWARD -> {
                List<String> matches = new ArrayList<>(List.of(
                        from(taps),
                        from(translator),
                        between(mesh, taps),
                        between(mesh, mesh),
                        to(taps) + REPLIES,
                        to(translator) + REPLIES));
                bridges.forEach(bridge -> matches.add("-i " + bridge + " -o " + bridge));
                yield matches;
            }
        };
    }

    private static String from(int group) {
        return "-m devgroup --src-group 0x" + Integer.toHexString(group);
    }

    private static String to(int group) {
        return "-m devgroup --dst-group 0x" + Integer.toHexString(group);
    }

    private static String between(int source, int destination) {
        return from(source) + " --dst-group 0x" + Integer.toHexString(destination);
    }

    private String chain(Hook hook) {
        return scope.table() + "_" + hook.name().toLowerCase(Locale.ROOT);
    }

    private String jump(Hook hook) {
        return hook + " -j " + chain(hook);
    }

    /** Applies the changes in one transaction and retains all other rules. */
    private void restore(String program, List<String> changes) {
        namespace.run(
                List.of(program + "-restore", "-w", "5", "--noflush"),
                "*filter\n" + String.join("\n", changes) + "\nCOMMIT\n");
    }

    /** Returns the variants of iptables that have a filter table. Running another would load its kernel modules. */
    private List<String> programs() {
        List<String> tables = namespace.run("nft", "list", "tables").lines().toList();
        List<String> programs = new ArrayList<>();
        for (String family : List.of("ip", "ip6")) {
            if (tables.contains("table " + family + " filter") && hasIptablesChains(family)) {
                programs.add(family + "tables-nft");
            }
            if (hasLegacyTable(family)) {
                programs.add(family + "tables-legacy");
            }
        }
        return programs;
    }

    /** A table of this name may also have been written for nftables; its chains then have other names. */
    private boolean hasIptablesChains(String family) {
        return HostFirewalls.chains(namespace.run("nft", "-j", "list", "chains", family)).stream()
                .anyMatch(HostFirewalls.Chain::isIptables);
    }

    private boolean hasLegacyTable(String family) {
        String file = "/proc/net/" + family + "_tables_names";
        return namespace
                .run("sh", "-c", "[ ! -e \"$0\" ] || cat \"$0\"", file)
                .lines()
                .anyMatch("filter"::equals);
    }
}
