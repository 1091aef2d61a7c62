package dev.vt.control.server;

import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.LeaderTerm;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.sites.ansible.AnsibleRunner;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import dev.vt.telemetry.Telemetry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The projections and event schemas of this version, for tools that replay a log without starting a server.
 *
 * @param projections every view
 * @param schemas every event
 * @param features every feature, for inspection only: their endpoints cannot be called
 */
public record Catalogue(ProjectionSet projections, EventSchemas schemas, List<Feature> features) {
    /** Projections never decrypt, so a replay needs no master key. */
    private static final KeyWrapper NO_KEYS = new KeyWrapper() {
        @Override
        public String primaryKeyId() {
            throw new IllegalStateException("keys are not available during a replay");
        }

        @Override
        public byte[] wrap(byte[] key, byte[] context) {
            throw new IllegalStateException("keys are not available during a replay");
        }

        @Override
        public byte[] unwrap(String masterKeyId, byte[] wrapped, byte[] context) {
            throw new IllegalStateException("keys are not available during a replay");
        }

        @Override
        public byte[] derive(String masterKeyId, byte[] context) {
            throw new IllegalStateException("keys are not available during a replay");
        }
    };

    /** @param directory a data directory; nothing is read from it or written to it */
    public static Catalogue of(Path directory) {
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("localhost", 0);
        ServerOptions options = new ServerOptions(
                directory,
                new LeaderTerm.Self("srv_00000000000000000000000000", "offline", List.of(), ServiceFeature.VERSION),
                new PostgresAddress("jdbc:postgresql://localhost/none", "none", ""),
                NO_KEYS,
                Telemetry.OFF,
                nowhere,
                true,
                nowhere,
                (image, credentials, route) -> {
                    throw new IllegalStateException("images cannot be resolved during a replay");
                },
                name -> {
                    throw new IllegalStateException("DNS lookups are not available during a replay");
                },
                new AnsibleRunner(directory),
                null,
                new PullTokens(NO_KEYS, Clock.systemUTC()),
                RegistrySettings.NONE,
                null,
                Clock.systemUTC(),
                null,
                PasswordHash.Cost.RECOMMENDED,
                false);
        Domains domains = new Domains(options, new Domains.RunningServer() {
            @Override
            public Dispatcher dispatcher() {
                throw new IllegalStateException("requests are not served during a replay");
            }

            @Override
            public Map<String, String> readiness() {
                return Map.of();
            }
        });
        try (ServerMetrics _ = domains.cluster.metrics) {
            return new Catalogue(domains.projections, domains.schemas, domains.features);
        }
    }

    /** Builds the views as a restore does, compares them with a second replay, and checks the hash chain. */
    public Verification replay(PostgresAddress address) {
        try (EventStore store = EventStore.open(address, projections, schemas, EventStore.Config.DEFAULT)) {
            return store.verifyRestored(Duration.ofMinutes(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
