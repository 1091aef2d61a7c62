package dev.vt.control.server;

import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.apps.release.ImageSource;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.crypto.ca.RaftTls;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.network.hostname.TxtRecords;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.raft.RaftOptions;
import dev.vt.telemetry.Telemetry;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings and dependencies of a server.
 *
 * @param dataDir holds the bootstrap code and the CA certificate
 * @param self this server's identity in the cluster
 * @param keys wraps every key that is stored in the database
 * @param telemetry receives the metrics and spans; the caller closes it
 * @param listen the HTTP address; port 0 selects a free port
 * @param plainHttp disables TLS; the caller must have checked that {@code listen} is a loopback address
 * @param grpcListen the address for nodes and edges
 * @param images resolves image references of releases
 * @param dns looks up the TXT records that prove ownership of hostnames
 * @param siteHosts runs Ansible and SSH
 * @param pullTokens for the built-in registry
 * @param registries the names of this server, and the registry options of its command line
 * @param passwordCost the cost of new password hashes
 * @param reconciles false disables the reconcilers, so that the views change only through requests
 * @param raft null in direct mode
 * @param limits calls per minute; null to use the cluster configuration
 */
public record ServerOptions(
        Path dataDir,
        LeaderTerm.Self self,
        PostgresAddress postgres,
        KeyWrapper keys,
        Telemetry telemetry,
        InetSocketAddress listen,
        boolean plainHttp,
        InetSocketAddress grpcListen,
        ImageSource images,
        TxtRecords dns,
        HostRunner siteHosts,
        @Nullable Path fenceHook,
        PullTokens pullTokens,
        RegistrySettings registries,
        @Nullable Raft raft,
        Clock clock,
        RateLimiter.@Nullable Limits limits,
        PasswordHash.Cost passwordCost,
        boolean reconciles) {

    /**
     * The settings for Raft mode.
     *
     * @param seed the gRPC address of the server through which this one joined
     * @param options the cluster configuration replaces its timeouts and snapshot intervals
     * @param tls receives this server's identity once it has one
     */
    public record Raft(RaftOptions options, Optional<URI> seed, RaftTls tls) {}
}
