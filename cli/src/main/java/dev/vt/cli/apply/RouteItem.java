package dev.vt.cli.apply;

import dev.vt.manifest.ProjectFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A route as the API returns it. */
public record RouteItem(
        String id,
        String managedBy,
        String kind,
        @Nullable String hostname,
        int listenPort,
        @Nullable String pathPrefix,
        Backend target,
        String proxyProtocol,
        boolean backendExpectsProxyProtocol,
        String ipv4,
        boolean allowNoSni,
        String balance,
        int maxConnections,
        Options options) {
    public record Backend(
            String processType, int port, @Nullable String vmId) {}

    public record Options(
            boolean stripPrefix,
            boolean sticky,
            boolean compress,
            boolean http2,
            long maxBodyBytes,
            List<String> allow,
            String redirectTo,
            boolean passwordProtected,
            String maintenance) {}

    public boolean isInManifest() {
        return managedBy.equals("manifest");
    }

    /** Returns the settings that a project file can declare. Its sizes are whole mebibytes, so a limit is rounded up. */
    public ProjectFile.Route declared() {
        return new ProjectFile.Route(
                hostname,
                pathPrefix,
                listenPort,
                target.processType(),
                target.port(),
                kind,
                proxyProtocol,
                backendExpectsProxyProtocol,
                ipv4,
                allowNoSni,
                options.stripPrefix(),
                options.sticky(),
                options.compress(),
                options.http2(),
                Math.ceilDiv(options.maxBodyBytes(), 1 << 20) << 20,
                options.allow(),
                options.redirectTo());
    }
}
