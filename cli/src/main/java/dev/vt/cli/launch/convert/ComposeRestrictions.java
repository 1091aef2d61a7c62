package dev.vt.cli.launch.convert;

import java.util.Collection;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the settings of a Compose file without which a service may admit more visitors than it did. */
final class ComposeRestrictions {
    /** The sign-in, address and client certificate rules of Traefik and Caddy, and a middleware that Traefik's own files define. */
    private static final Pattern PROXY_RULE = Pattern.compile(
            "(?i)(?:basic|digest|forward)_?auth|ip(?:allow|white)list|ClientIP\\(|\\.tls\\.options|middlewares=[^=]*@file");

    private static final Pattern CONFIGURATION = Pattern.compile(
            "(?i)\\.(?:conf|cfg|cnf|ini|acl|env)\\b|htpasswd|password|htaccess|auth(?!or)|Caddyfile|/(?:config|settings|users)\\.\\w+|/etc/(?:nginx|caddy|apache2|httpd)(?!/(?:ssl|certs))|/etc/.*\\.(?:ya?ml|toml|json|xml)");

    private ComposeRestrictions() {}

    /** @param converted the services that become processes */
    static void findLost(Section root, Collection<String> converted, Conversion out) {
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
            } else if (!published
                    && service.peek("profiles") == null
                    && !ComposePorts.isTraefik(service)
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
                || (own.contains(".middlewares=")
                        && services.keys().stream()
                                .anyMatch(name -> PROXY_RULE
                                        .matcher(text(services.table(name).peek("labels")))
                                        .find()));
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
