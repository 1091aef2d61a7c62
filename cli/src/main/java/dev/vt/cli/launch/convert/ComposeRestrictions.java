package dev.vt.cli.launch.convert;

import dev.vt.cli.core.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the settings of a Compose file without which a service may admit more visitors than it did. */
final class ComposeRestrictions {
    /** The sign-in, address and client certificate rules of Traefik and Caddy, and a middleware that Traefik's own files define. */
    private static final Pattern PROXY_RULE = Pattern.compile(
            "(?i)(?:basic|digest|forward)_?auth|ip(?:allow|white)list|ClientIP\\(|\\.tls\\.options|middlewares=[^=]*@file");

    private static final Pattern CONFIGURATION = Pattern.compile(
            "(?i)\\.(?:conf|cfg|cnf|ini|acl|env)\\b|htpasswd|password|htaccess|auth(?!or)|Caddyfile|/(?:config|settings|users)\\.\\w+|/etc/(?:nginx|caddy|apache2|httpd)(?!/(?:ssl|certs))|/etc/.*\\.(?:ya?ml|toml|json|xml)");

    /** The list ends before the key of the next label, which has a dot or an equals sign. */
    private static final Pattern MIDDLEWARES = Pattern.compile("\\.middlewares=([$\\w@-]++(?:, *[\\w@-]++(?![.=]))*)");

    private ComposeRestrictions() {}

    /** @param converted the services that become processes */
    static void findLost(ComposeProject project, Section root, Collection<String> converted, Conversion out)
            throws IOException {
        Section services = root.table("services");
        boolean published = converted.stream()
                .anyMatch(name -> ComposePorts.web(services.table(name)).isPresent());
        for (String name : services.keys()) {
            Section service = services.table(name);
            if (converted.contains(name) && !ComposePorts.isBacking(service)) {
                if (service.peek("extends") != null) {
                    out.lostRestrictions.add(service.path("extends"));
                }
                if (hasProxyRule(service.peek("labels"), services)) {
                    out.lostRestrictions.add(service.path("labels"));
                }
                if (!published && service.withheld("ports").isPresent()) {
                    out.lostRestrictions.add(service.path("ports"));
                }
            } else if (ComposePorts.isTraefik(service)) {
                if (restrictsEntryPoint(project, service)) {
                    out.lostRestrictions.add(services.path(name));
                }
            } else if (!published
                    && service.peek("profiles") == null
                    && ComposePorts.web(service).isPresent()) {
                // Visitors reached the others only through this service.
                out.lostRestrictions.add(services.path(name));
            }
        }
        if (!published && root.peek("include") != null) {
            out.lostRestrictions.add("include");
        }
    }

    /** Records a mount that is missing, if it looks like configuration. */
    static void mountLost(Section service, String mount, Conversion out) {
        if (!ComposePorts.isBacking(service) && CONFIGURATION.matcher(mount).find()) {
            out.lostRestrictions.add(service.path("volumes"));
        }
    }

    /** Any service can define the middleware that a router names. */
    private static boolean hasProxyRule(@Nullable Object labels, Section services) {
        String own = text(labels);
        return PROXY_RULE.matcher(own).find()
                || namesUnknownMiddleware(own, services)
                || (own.contains(".middlewares=")
                        && services.keys().stream()
                                .anyMatch(name -> PROXY_RULE
                                        .matcher(text(services.table(name).peek("labels")))
                                        .find()));
    }

    /** A middleware of another project may be a sign-in. */
    private static boolean namesUnknownMiddleware(String labels, Section services) {
        return MIDDLEWARES
                .matcher(labels)
                .results()
                .flatMap(list -> Stream.of(list.group(1).split(", *", -1)))
                .map(name -> ".middlewares." + name.replaceFirst("@.*", "") + ".")
                .anyMatch(definition -> services.keys().stream()
                        .noneMatch(name ->
                                text(services.table(name).peek("labels")).contains(definition)));
    }

    /** Whether Traefik listens on a private address, apart from its dashboard, or has a middleware for all routers. */
    private static boolean restrictsEntryPoint(ComposeProject project, Section traefik) throws IOException {
        StringBuilder settings = new StringBuilder(text(traefik.peek("command"))).append(traefik.peek("environment"));
        for (Object entry : traefik.items("volumes")) {
            String source = entry instanceof Map<?, ?> map
                    ? String.valueOf(map.get("source"))
                    : entry.toString().replaceFirst(":.*", "");
            for (String below : List.of("", "/traefik.yml", "/traefik.yaml", "/traefik.toml")) {
                Path file = project.path(source + below);
                if ((source + below).matches("\\..*\\.(?:ya?ml|toml)") && Files.isRegularFile(file)) {
                    settings.append(InputFiles.text(file).replaceAll("#.*", ""));
                }
            }
        }
        return settings.toString().matches("(?is).*entrypoints.*middlewares.*")
                || ComposePorts.all(traefik, "ports").stream()
                        .anyMatch(port -> port.isPrivate() && port.port() != 8080);
    }

    private static String text(@Nullable Object labels) {
        return labels instanceof Collection<?> list
                ? list.stream()
                        .map(label -> label instanceof Withheld withheld ? withheld.source() : String.valueOf(label))
                        .toList()
                        .toString()
                : String.valueOf(labels);
    }
}
