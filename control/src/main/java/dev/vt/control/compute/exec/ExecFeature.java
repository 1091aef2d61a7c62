package dev.vt.control.compute.exec;

import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.TokenAuthenticator;
import dev.vt.control.transport.machineapi.InstanceDirectory;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import io.grpc.BindableService;
import io.helidon.websocket.WsListener;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** Registers exec sessions and port forwards. */
public final class ExecFeature implements Feature {
    private final ExecHandlers handlers;
    private final ExecSessions sessions;
    private final ExecRelays relays;
    private final ExecReaper reaper;
    private final ExecSessionWriter writer;
    private final ExecPermissions permissions;

    /**
     * @param vms looks up a VM by id
     * @param transfers looks up a volume or a snapshot by id
     * @param envProtected tests (org id, env id)
     * @param secrets the values to redact from stored commands
     * @param self this server's id
     */
    public ExecFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            KeyWrapper keys,
            InstanceDirectory instances,
            Function<String, Optional<ExecTarget>> vms,
            Function<String, Optional<ExecTarget>> transfers,
            NodeLinks links,
            ExecRelays relays,
            BiPredicate<String, String> envProtected,
            Supplier<LimitsSection> limits,
            TokenAuthenticator callers,
            EnvSecrets secrets,
            ExecServers servers,
            ClusterRole role,
            String self,
            SecureRandom random,
            Clock clock) {
        this.sessions = new ExecSessions(state, system, keys, clock);
        this.relays = relays;
        this.handlers = new ExecHandlers(
                mutations,
                state,
                sessions,
                instances,
                vms,
                transfers,
                links,
                relays,
                envProtected,
                secrets,
                limits,
                random,
                clock);
        this.permissions = new ExecPermissions(callers, envProtected, role);
        this.reaper = new ExecReaper(state, sessions, relays::isOpen, servers, self, clock);
        this.writer = new ExecSessionWriter(sessions, servers, self, ExecSessionWriter.LEADER_TIMEOUT);
    }

    @Override
    public String name() {
        return "exec_session";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<History> histories() {
        return ExecProjection.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ExecProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ExecEvent.CODEC.register(schemas);
    }

    /** Returns the gRPC service for other servers. */
    public BindableService forServers() {
        return new ExecPeerService(sessions, relays::isOpen);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reaper);
    }

    @Override
    public Map<String, Supplier<WsListener>> webSockets() {
        return Map.of("/v1/exec/{exec_id}/connect", () -> new ExecSocket(writer, relays, permissions));
    }
}
