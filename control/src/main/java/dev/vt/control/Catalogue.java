package dev.vt.control;

import dev.vt.control.auth.PasswordHash;
import dev.vt.control.cluster.LeaderTerm;
import dev.vt.control.http.Dispatcher;
import dev.vt.control.key.KeyWrapper;
import dev.vt.control.metric.ServerMetrics;
import dev.vt.control.registry.PullTokens;
import dev.vt.control.registry.RegistrySettings;
import dev.vt.control.service.ServiceFeature;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/**
 * The views and events of this program: what it makes of a log, for whoever replays one without serving it.
 *
 * @param projections every view
 * @param schemas every event
 */
public record Catalogue(ProjectionSet projections, EventSchemas schemas) {
    /** Nothing is opened while a log is replayed. */
    private static final KeyWrapper NO_KEYS = new KeyWrapper() {
        @Override
        public String primaryKeyId() {
            throw new IllegalStateException("there are no keys while a log is replayed");
        }

        @Override
        public byte[] wrap(byte[] key, byte[] context) {
            throw new IllegalStateException("there are no keys while a log is replayed");
        }

        @Override
        public byte[] unwrap(String masterKeyId, byte[] wrapped, byte[] context) {
            throw new IllegalStateException("there are no keys while a log is replayed");
        }

        @Override
        public byte[] derive(String masterKeyId, byte[] context) {
            throw new IllegalStateException("there are no keys while a log is replayed");
        }
    };

    /** @param directory is only named, nothing is made in it */
    public static Catalogue of(Path directory) {
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("localhost", 0);
        Core core = new Core(new ControlPlane.Options(
                directory,
                new LeaderTerm.Self("srv_00000000000000000000000000", "offline", List.of(), ServiceFeature.VERSION),
                new PostgresAddress("jdbc:postgresql://localhost/none", "none", ""),
                NO_KEYS,
                nowhere,
                true,
                nowhere,
                (image, credentials, route) -> {
                    throw new IllegalStateException("nothing is resolved while a log is replayed");
                },
                name -> {
                    throw new IllegalStateException("nothing is looked up while a log is replayed");
                },
                new PullTokens(NO_KEYS, Clock.systemUTC()),
                RegistrySettings.NONE,
                null,
                Clock.systemUTC(),
                null,
                PasswordHash.Cost.RECOMMENDED,
                false));
        try (ServerMetrics _ = core.metrics) {
            Nouns nouns = new Nouns(core, new ServerGroup(core, () -> {}), new Nouns.Running() {
                @Override
                public Dispatcher dispatcher() {
                    throw new IllegalStateException("nothing is served while a log is replayed");
                }

                @Override
                public Map<String, String> readiness() {
                    return Map.of();
                }
            });
            return new Catalogue(nouns.projections, nouns.schemas);
        }
    }
}
