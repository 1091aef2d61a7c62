package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_DUPLICATE;
import static dev.vt.manifest.FindingCode.E_HOSTNAME;
import static dev.vt.manifest.FindingCode.E_MISSING_KEY;
import static dev.vt.manifest.FindingCode.E_VALUE;

import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Text;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the rules of a project file that involve several keys. */
final class ProjectRules {
    private static final List<String> NEED_MANIFEST = List.of("image", "local_images", "volume_data");

    private final Findings findings;
    /** By {@code APP/ENV}. */
    private final Map<String, Fields> envs = new LinkedHashMap<>();

    private ProjectRules(Findings findings) {
        this.findings = findings;
    }

    static void check(Fields root, Findings findings) {
        ProjectRules rules = new ProjectRules(findings);
        root.tables("apps").forEach((name, table) -> {
            Fields app = new Fields(table);
            app.tables("envs").forEach((env, settings) -> {
                rules.envs.put(name + "/" + env, new Fields(settings));
                rules.images(root, app, new Fields(settings));
            });
        });
        rules.envs.forEach(rules::env);
        if (!root.has("image_layout")) {
            root.tables("databases").values().stream()
                    .flatMap(database -> new Fields(database).any("local_image").stream())
                    .forEach(value -> findings.add(E_MISSING_KEY, value.at(), "needs the top-level key image_layout"));
        }
    }

    private void images(Fields root, Fields app, Fields env) {
        if (!env.has("manifest") && !app.has("manifest")) {
            NEED_MANIFEST.forEach(key -> env.any(key)
                    .ifPresent(value -> findings.add(E_MISSING_KEY, value.at(), "has no effect without a manifest")));
        }
        if (!root.has("image_layout")) {
            env.any("local_images")
                    .ifPresent(
                            value -> findings.add(E_MISSING_KEY, value.at(), "needs the top-level key image_layout"));
        }
    }

    private void env(String name, Fields env) {
        Set<String> policies = new HashSet<>();
        for (Fields policy : env.elements("network_policies")) {
            policy.text("from").ifPresent(from -> {
                reference(name, from);
                if (!policies.add(from.value() + ":" + policy.whole("port").map(TomlNode.Whole::value))) {
                    findings.add(E_DUPLICATE, policy.at(), "this policy is declared twice");
                }
            });
        }
        env.textTable("shared_secrets").forEach((secret, from) -> {
            reference(name, from);
            Fields source = envs.get(from.value());
            if (source != null && source.sub("shared_secrets").has(secret)) {
                findings.add(E_VALUE, from.at(), "must name the environment that holds the value, not another copy");
            }
        });
        Set<String> attached = new HashSet<>();
        env.textTable("databases").forEach((secret, database) -> {
            if (!attached.add(database.value())) {
                findings.add(E_DUPLICATE, database.at(), "an environment can attach a database only once");
            } else if (env.sub("shared_secrets").has(secret)) {
                findings.add(E_DUPLICATE, database.at(), "this secret is also in shared_secrets");
            }
        });
        Fields egress = env.sub("egress");
        if (!egress.texts("allow").isEmpty()
                && egress.text("mode")
                        .filter(mode -> !mode.value().equals("list"))
                        .isPresent()) {
            findings.add(E_VALUE, egress.at(), "allow needs mode = \"list\"");
        }
        routes(env.elements("routes"));
    }

    private void reference(String owner, Text from) {
        if (from.value().equals(owner)) {
            findings.add(E_VALUE, from.at(), "must name another environment");
        } else if (from.value().matches("[^/]+/[^/]+") && !envs.containsKey(from.value())) {
            findings.add(
                    E_VALUE,
                    from.at(),
                    "this file does not declare that environment; write PROJECT/APP/ENV for one outside it",
                    from.value(),
                    envs.keySet());
        }
    }

    private void routes(List<Fields> routes) {
        Set<String> addresses = new HashSet<>();
        for (Fields route : routes) {
            Optional<Text> given = route.text("hostname");
            Optional<String> hostname = given.flatMap(text -> Hostnames.normalizeOrWildcard(text.value()));
            boolean raw = route.text("kind")
                    .filter(kind -> kind.value().equals("tcp_raw"))
                    .isPresent();
            if (RouteRules.isUdp(route)) {
                RouteRules.checkUdpKeys(route, findings);
            } else if (given.isPresent() && hostname.isEmpty()) {
                findings.add(E_HOSTNAME, given.get().at(), "must be a DNS name");
            } else if (!route.has("hostname") && !raw) {
                findings.add(E_MISSING_KEY, route.at(), "hostname is required unless kind is tcp_raw");
            }
            if (route.text("kind").filter(kind -> kind.value().equals("http")).isEmpty()) {
                Stream.concat(RouteRules.HTTP_KEYS.stream(), Stream.of("redirect_to", "path_prefix"))
                        .flatMap(key -> route.any(key).stream())
                        .forEach(value -> findings.add(E_VALUE, value.at(), "needs kind = \"http\""));
            }
            RouteRules.checkAllowList(route, findings);
            String address = hostname.orElse("") + ":" + RouteRules.listenPort(route)
                    + (RouteRules.isUdp(route) ? "/udp" : "")
                    + RouteRules.normalPrefix(
                            route.text("path_prefix").map(Text::value).orElse(""));
            if (!addresses.add(address)) {
                findings.add(E_DUPLICATE, route.at(), "another route has the same hostname, port and path");
            }
        }
    }
}
