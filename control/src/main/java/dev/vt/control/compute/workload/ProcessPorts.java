package dev.vt.control.compute.workload;

import dev.vt.kernel.Hostname;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The main port of a process, and whether start-up waits for its ports. Pure.
 *
 * @param main the value of {@code PORT}; null if the process declares no TCP port
 * @param awaited whether readiness waits for the ports when there is no health check. It does not for releases stored
 *     before that rule existed: they may declare a port and never listen, and their replacement instances must still
 *     become ready.
 * @param hostname the hostname of the first route to the port of an HTTP check; null if there is none
 */
record ProcessPorts(
        @Nullable Integer main, boolean awaited, @Nullable String hostname) {
    static final ProcessPorts NONE = new ProcessPorts(null, false, null);

    /** The main port is the first declared among the routed ports, else the health check's, else the first declared. */
    static ProcessPorts of(Manifest manifest, EffectiveManifest effective, ProcessSpec process) {
        Optional<Integer> first = manifest.firstPort(process.name());
        List<Integer> declared = Stream.concat(
                        first.stream(),
                        process.ports().stream().filter(port -> !port.udp()).map(ProcessSpec.Port::internal))
                .toList();
        List<Integer> routed =
                Objects.requireNonNullElse(effective.routes(), List.<EffectiveManifest.RouteSpec>of()).stream()
                        .filter(route -> route.process().equals(process.name()))
                        .filter(route -> !route.kind().equals("udp"))
                        .map(EffectiveManifest.RouteSpec::port)
                        .toList();
        Optional<Integer> main = declared.stream()
                .filter(routed::contains)
                .findFirst()
                .or(() -> Optional.ofNullable(process.health()).map(ProcessSpec.Health::port))
                .or(() -> declared.stream().findFirst());
        return new ProcessPorts(main.orElse(null), first.isPresent(), checkedHostname(effective, process));
    }

    private static @Nullable String checkedHostname(EffectiveManifest effective, ProcessSpec process) {
        ProcessSpec.Health health = process.health();
        if (health == null || !health.type().equals("http") || effective.routes() == null) {
            return null;
        }
        return effective.routes().stream()
                .filter(route -> route.process().equals(process.name()) && Objects.equals(route.port(), health.port()))
                .flatMap(route -> Stream.ofNullable(route.hostname()))
                .min(Comparator.comparing(Hostname::isWildcard))
                .map(hostname -> hostname.replace("*", "vt-health"))
                .orElse(null);
    }
}
