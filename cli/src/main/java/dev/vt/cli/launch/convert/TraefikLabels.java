package dev.vt.cli.launch.convert;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the routers in the labels of services. The app's hostname replaces the first host that they name. */
final class TraefikLabels {
    private static final Pattern RULE =
            Pattern.compile("Host\\(`([\\w.-]+)`\\)(?: *&& *PathPrefix\\(`(/[\\w./-]*)`\\))?");

    private final Conversion out;
    private @Nullable String firstHost;

    TraefikLabels(Conversion out) {
        this.out = out;
    }

    List<RouteDraft> routes(Section service, ProcessDraft process) {
        Map<String, String> labels = labels(service);
        if ("false".equals(labels.get("traefik.enable"))
                || values(labels, "\\w+\\.routers\\..*").isEmpty()) {
            return List.of();
        }
        String path = service.path("labels");
        List<String> declared = values(labels, "http\\.services\\..*\\.server\\.port");
        Optional<Integer> port =
                declared.stream().findFirst().flatMap(Values::port).or(() -> ComposePorts.likelyHttp(process.ports));
        if (declared.size() > 1
                || !values(labels, "(tcp|udp)\\..*|.*\\.(stripprefix|addprefix|replacepath).*")
                        .isEmpty()) {
            out.lose(
                    path,
                    "routers with several ports, rewritten paths, TCP or UDP are not converted; add routes to vt.toml");
            return List.of();
        }
        if (port.isEmpty()) {
            out.skip(path, "the service has no route, because its port is unknown; add it to expose");
            return List.of();
        }
        process.ports.add(port.get());
        List<String> rules = values(labels, "http\\.routers\\..*\\.rule");
        if (rules.isEmpty()) {
            return List.of(RouteDraft.https(process, port.get()));
        }
        List<RouteDraft> routes = new ArrayList<>();
        for (String alternative : String.join("||", rules).split("\\|\\|", -1)) {
            Matcher rule = RULE.matcher(alternative.strip());
            if (!rule.matches()) {
                out.lose(
                        path,
                        "a rule has no route, because it is not Host with an optional PathPrefix; add one to vt.toml");
                continue;
            }
            if (firstHost == null) {
                firstHost = rule.group(1);
                out.skip(path, "the app's hostname takes the place of " + firstHost + "; set it with --hostname");
            }
            String host = rule.group(1).equals(firstHost) ? "" : rule.group(1);
            String prefix = Objects.toString(rule.group(2), "").replaceFirst("/$", "");
            routes.add(new RouteDraft(RouteDraft.Kind.HTTP, process, port.get(), 443, host, prefix));
        }
        return routes;
    }

    private static List<String> values(Map<String, String> labels, String keyPattern) {
        return labels.entrySet().stream()
                .filter(label -> label.getKey().matches("(?i)traefik\\.(?:" + keyPattern + ")"))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    private static Map<String, String> labels(Section service) {
        Map<String, String> labels = new LinkedHashMap<>();
        if (service.peek("labels") instanceof Map<?, ?> map) {
            map.forEach((key, value) -> labels.put(String.valueOf(key), String.valueOf(value)));
        } else if (service.peek("labels") instanceof List<?> list) {
            for (Object label : list) {
                String[] parts =
                        (label instanceof Withheld withheld ? withheld.source() : String.valueOf(label)).split("=", 2);
                labels.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return labels;
    }
}
