package dev.vt.cli.launch.convert;

import dev.vt.manifest.schema.ManifestSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the names by which services reach each other to aliases, and reports the isolation that their networks gave. */
final class ComposeNames {
    private final Section root;
    private final Section services;
    private final Map<String, ProcessDraft> processes;
    private final Conversion out;

    /** The variables, commands and files of all services. It contains secrets. */
    private final String text;

    ComposeNames(Section root, Map<String, ProcessDraft> processes, String text, Conversion out) {
        this.root = root;
        this.services = root.table("services");
        this.processes = processes;
        this.text = text;
        this.out = out;
    }

    void convert() {
        Map<String, ProcessDraft> owners = new HashMap<>();
        processes.values().forEach(process -> owners.put(process.name, process));
        processes.forEach((name, process) -> {
            Set<String> aliases = new TreeSet<>();
            for (String written : names(name)) {
                String alias = written.toLowerCase(Locale.ROOT);
                if (!ManifestSchema.ALIAS.matcher(alias).matches()
                        || !owners.computeIfAbsent(alias, _ -> process).equals(process)) {
                    out.lose(services.path(name) + ":" + alias, "this name is not valid, or leads to another service");
                } else if (!alias.equals(process.name)) {
                    aliases.add(alias);
                }
            }
            process.settings.set("aliases", List.copyOf(aliases));
        });
        for (String address : List.of("127.0.0.11", "host.docker.internal")) {
            if (!mentioned(Pattern.quote(address)).isEmpty()) {
                out.lose(
                        "services:" + address,
                        "a variable, command or file uses this address, which exists only in Docker");
            }
        }
        reportIsolation();
    }

    private List<String> names(String name) {
        Section service = services.table(name);
        List<String> names = new ArrayList<>(List.of(name));
        service.text("container_name").ifPresent(names::add);
        service.text("hostname").filter(host -> !host.equals("localhost")).ifPresent(host -> {
            names.add(host);
            service.text("domainname").ifPresent(domain -> names.add(host + "." + domain));
            String reason = "the name resolves, but each instance has a host name of its own";
            if (String.valueOf(service.peek("image")).contains("rabbitmq")
                    && service.table("environment").peek("RABBITMQ_NODENAME") == null) {
                out.lose(
                        service.path("hostname"),
                        reason + ", under which RabbitMQ stores its data; set RABBITMQ_NODENAME=rabbit@localhost");
            } else if (host.contains(".") || service.peek("domainname") != null) {
                out.skip(service.path("hostname"), reason + "; set the public name in the program's configuration");
            } else {
                out.harmless(service.path("hostname"), reason);
            }
        });
        for (String network : networks(name)) {
            Section membership = service.table("networks").table(network);
            names.addAll(membership.texts("aliases"));
            Stream.of("ipv4_address", "ipv6_address")
                    .forEach(key -> membership.text(key).ifPresent(address -> {
                        String reason = "the process does not have this address; use its name";
                        if (mentioned(Pattern.quote(address)).isEmpty()) {
                            out.skip(membership.path(key), reason);
                        } else {
                            out.lose(membership.path(key), reason);
                        }
                    }));
            names.addAll(mentioned(Pattern.quote(name) + "\\.[\\w-]+_" + Pattern.quote(network)));
        }
        processes.keySet().stream()
                .flatMap(other -> services.table(other).texts("links").stream())
                .filter(link -> link.startsWith(name + ":"))
                .forEach(link -> names.add(link.substring(name.length() + 1)));
        // The name of a container starts with that of the project's directory, which differs between checkouts.
        mentioned("[\\w-]+[-_]" + Pattern.quote(name) + "[-_]1").stream()
                .filter(container -> processes.keySet().stream()
                        .noneMatch(other -> other.length() > name.length() && container.contains(other)))
                .forEach(names::add);
        return names;
    }

    private List<String> mentioned(String pattern) {
        return Pattern.compile("(?<![\\w.-])" + pattern + "(?![\\w.-])")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private List<String> networks(String name) {
        List<String> joined = services.table(name).table("networks").keys();
        return joined.isEmpty() ? List.of("default") : joined;
    }

    private boolean flag(String network, String key) {
        Object value = root.table("networks").table(network).peek(key);
        return value != null && !value.toString().equals("false");
    }

    private void reportIsolation() {
        Set<String> names = processes.keySet();
        if (names.stream()
                .anyMatch(a -> names.stream().anyMatch(b -> Collections.disjoint(networks(a), networks(b))))) {
            out.lose(
                    "networks",
                    "services on separate networks can reach each other, because an environment has one network");
        }
        List<String> confined = names.stream()
                .filter(name -> networks(name).stream().allMatch(network -> flag(network, "internal")))
                .toList();
        if (!confined.isEmpty()) {
            out.lose(
                    "networks:internal",
                    String.join(", ", confined)
                            + " can connect to the internet, because egress rules apply to a whole environment");
        }
        Section declared = root.table("networks");
        declared.keys().stream()
                .filter(network -> flag(network, "external"))
                .forEach(network -> out.lose(
                        declared.path(network), "the containers of other projects on this network are unreachable"));
        declared.useAll();
    }
}
