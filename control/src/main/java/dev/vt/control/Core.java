package dev.vt.control;

import dev.vt.control.audit.DenyAudits;
import dev.vt.control.auth.RateLimiter;
import dev.vt.control.auth.Sensitive;
import dev.vt.control.ca.CurrentAuthorities;
import dev.vt.control.certificate.ServerNames;
import dev.vt.control.cluster.Clusters;
import dev.vt.control.cluster.LeaderTerm;
import dev.vt.control.cluster.Servers;
import dev.vt.control.config.ClusterConfig;
import dev.vt.control.config.ConfigWatch;
import dev.vt.control.feature.Mutations;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.metric.ServerMetrics;
import dev.vt.control.server.ControlStore;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import java.security.SecureRandom;
import java.time.Clock;

/**
 * What every noun of a server stands on: the store, its configuration, the two ways to change state, time and chance. It opens
 * nothing by itself.
 */
final class Core {
    final ControlPlane.Options options;
    final String serverId;
    final Clock clock;
    final SecureRandom random = new SecureRandom();
    final IdSource ids;

    final ControlStore store = new ControlStore();
    final Clusters clusters = new Clusters(store);
    final Servers servers = new Servers(store);
    final ConfigWatch config = new ConfigWatch(store, store);
    final ServerMetrics metrics = new ServerMetrics();
    final ServerNames serverNames = new ServerNames();
    final CurrentAuthorities authorities;

    final LeaderTerm term;
    final Mutations mutations;
    final SystemMutations system;
    final DenyAudits denials;
    final RateLimiter limiter;

    Core(ControlPlane.Options options) {
        this.options = options;
        this.serverId = options.self().serverId();
        this.clock = options.clock();
        this.ids = Ids.uuidV7(clock, random);
        this.authorities = new CurrentAuthorities(
                store, store, options.keys(), () -> config.get().certificates().life(), clock);
        this.term = new LeaderTerm(
                options.self(), store, clusters, () -> store.store().leads(), clock, ids, random);
        this.mutations = new Mutations(
                store, store, term, () -> config.get().retention().idempotency(), clock, ids, Sensitive::action);
        this.system = new SystemMutations(store, term, clock, ids);
        this.denials = new DenyAudits(system, clock);
        this.limiter = new RateLimiter(clock);
    }

    /** Calls per minute: as the options say, else as the configuration does, which may change at any time. */
    RateLimiter.Limits limits() {
        RateLimiter.Limits fixed = options.limits();
        if (fixed != null) {
            return fixed;
        }
        ClusterConfig.Limits configured = config.get().limits();
        return new RateLimiter.Limits(
                configured.readsPerMinute(),
                configured.writesPerMinute(),
                configured.signInsPerMinute(),
                configured.tokensPerMinute());
    }
}
