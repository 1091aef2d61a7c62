package dev.vt.overlay.host;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A snapshot of a host's devices, addresses, routes, neighbours and routing rules, taken by one process. Sysctls are read on demand. */
public final class HostState {
    /** The protocol excludes the routes of routing daemons, which can be a million. */
    private static final String QUERIES = """
            addr show
            route show table all type unicast proto boot
            neigh show nud permanent
            rule show
            link show
            """;

    private static final int MAX_ATTEMPTS = 5;
    private static final Pattern FAILED_LINE = Pattern.compile("([^:\\s][^:\\n]*)\\nCommand failed -:(\\d+)");

    private final NetworkNamespace namespace;
    private final Map<String, String> aliases = new TreeMap<>();
    private final Set<String> ports = new HashSet<>();
    private final Set<HostSetting> present = new HashSet<>();

    private HostState(NetworkNamespace namespace) {
        this.namespace = namespace;
    }

    /** @throws CommandException if the state cannot be read, or keeps changing while it is read */
    public static HostState read(NetworkNamespace namespace) {
        List<String> answers = list(namespace);
        HostState state = new HostState(namespace);
        Json.parse(answers.get(0)).forEach(state::addDevice);
        for (JsonNode route : Json.parse(answers.get(1))) {
            state.present.add(new HostSetting.Route(
                    text(route, "dev"), text(route, "dst"), route.path("table").asInt(), text(route, "prefsrc"), ""));
        }
        for (JsonNode entry : Json.parse(answers.get(2))) {
            state.present.add(new HostSetting.Neighbour(text(entry, "dev"), text(entry, "dst"), text(entry, "lladdr")));
        }
        for (JsonNode rule : Json.parse(answers.get(3))) {
            state.present.add(new HostSetting.RoutingRule(
                    rule.path("priority").asInt(), rule.path("table").asInt(), ""));
        }
        // Only this listing has the aliases. It omits a device that was deleted during the others, whose settings seem
        // to be missing.
        Json.parse(answers.get(4)).forEach(link -> state.aliases.put(text(link, "ifname"), text(link, "ifalias")));
        return state;
    }

    /** ip adds a line with a warning when a concurrent change interrupts a listing. */
    private static List<String> list(NetworkNamespace namespace) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            List<String> answers = namespace
                    .run(List.of("ip", "-j", "-batch", "-"), QUERIES)
                    .lines()
                    .toList();
            if (answers.size() == QUERIES.lines().count()) {
                return answers;
            }
        }
        throw new CommandException("ip returned no consistent listing in " + MAX_ATTEMPTS + " attempts");
    }

    private void addDevice(JsonNode link) {
        String device = text(link, "ifname");
        present.add(new HostSetting.Group(device, link.path("group").asInt()));
        if (link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("UP"))) {
            present.add(new HostSetting.Up(device));
        }
        if (link.has("master")) {
            ports.add(device);
            present.add(new HostSetting.Port(device, text(link, "master")));
        }
        for (JsonNode address : link.path("addr_info")) {
            present.add(new HostSetting.Address(
                    device, text(address, "local"), address.path("prefixlen").asInt()));
        }
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asText();
    }

    public boolean hasDevice(String device) {
        return aliases.containsKey(device);
    }

    public boolean isBridgePort(String device) {
        return ports.contains(device);
    }

    public List<String> devices() {
        return List.copyOf(aliases.keySet());
    }

    /** Returns the names of the devices with this alias. */
    public List<String> devices(String alias) {
        return aliases.keySet().stream()
                .filter(device -> alias.equals(aliases.get(device)))
                .toList();
    }

    public boolean has(HostSetting setting) {
        return switch (setting) {
            case HostSetting.Sysctl sysctl -> isSet(namespace, sysctl);
            case HostSetting.Route route -> present.contains(route.withoutOptions());
            case HostSetting.RoutingRule rule ->
                present.contains(new HostSetting.RoutingRule(rule.priority(), rule.table(), ""));
            case HostSetting.Ip other -> present.contains(other);
        };
    }

    /**
     * Applies the settings that the host lacks, except those of devices that no longer exist.
     *
     * @return their descriptions
     * @throws CommandException as {@link #apply} does
     */
    public List<String> restore(List<? extends HostSetting> wanted) {
        List<? extends HostSetting> missing = wanted.stream()
                .filter(setting -> hasDevice(setting.device()) && !has(setting))
                .toList();
        apply(namespace, missing);
        return missing.stream().map(HostSetting::describe).toList();
    }

    /**
     * Applies the sysctls and then the other settings, each in the given order.
     *
     * @throws CommandException if one fails; the others are still applied
     */
    public static void apply(NetworkNamespace namespace, List<? extends HostSetting> settings) {
        List<String> failures = new ArrayList<>();
        List<HostSetting.Ip> batch = new ArrayList<>();
        for (HostSetting setting : settings) {
            try {
                switch (setting) {
                    case HostSetting.Sysctl sysctl -> write(namespace, sysctl);
                    case HostSetting.Ip ip -> batch.add(ip);
                }
            } catch (IOException | CommandException e) {
                failures.add(setting.describe() + ": " + e.getMessage());
            }
        }
        if (!batch.isEmpty()) {
            try {
                namespace.run(
                        List.of("ip", "-force", "-batch", "-"),
                        batch.stream().map(setting -> setting.command() + "\n").collect(Collectors.joining()));
            } catch (CommandException e) {
                Matcher failed = FAILED_LINE.matcher(String.valueOf(e.getMessage()));
                failures.add(
                        failed.find()
                                ? batch.get(Integer.parseInt(failed.group(2)) - 1)
                                                .describe() + ": " + failed.group(1)
                                : String.valueOf(e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandException("could not set " + failures.getFirst());
        }
    }

    /** Returns false also if the parameter cannot be read; setting it then reports the cause. */
    public static boolean isSet(NetworkNamespace namespace, HostSetting.Sysctl sysctl) {
        try {
            String value = namespace.equals(NetworkNamespace.OWN)
                    ? Files.readAllLines(sysctl.file()).getFirst()
                    : namespace.run("cat", sysctl.file().toString());
            return value.strip().equals(Integer.toString(sysctl.value()));
        } catch (IOException | CommandException unreadable) {
            return false;
        }
    }

    /** {@code /proc/sys/net} shows the namespace of the process that opens it. */
    private static void write(NetworkNamespace namespace, HostSetting.Sysctl sysctl) throws IOException {
        String value = Integer.toString(sysctl.value());
        if (namespace.equals(NetworkNamespace.OWN)) {
            Files.writeString(sysctl.file(), value);
        } else {
            namespace.run(List.of("tee", sysctl.file().toString()), value);
        }
    }
}
