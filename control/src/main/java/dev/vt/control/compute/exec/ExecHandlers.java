package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.GuestSetup;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.Owners;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.control.transport.machineapi.InstanceDirectory;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBundle;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** HTTP endpoints to grant, resume, list and revoke exec sessions and port forwards. */
final class ExecHandlers {
    /** The body of an exec request. */
    record Grant(
            @Nullable List<String> command,
            @Nullable Boolean tty,
            @Nullable Integer cols,
            @Nullable Integer rows,
            @Nullable Boolean stdin,
            @Nullable Map<String, String> env,
            @Nullable String reason,
            @Nullable Integer maxDurationS,
            @Nullable Integer resumeGraceS) {
        @Override
        public String toString() {
            return "Grant[redacted]";
        }
    }

    /** The body of a request to download a snapshot or to fill a volume. */
    record Transfer(@Nullable String reason) {}

    /** The body of a request for a VM's graphical console. */
    record Display(@Nullable String reason, @Nullable Integer maxDurationS) {}

    /** The body of a resume request, which has no fields. */
    record Resume() {}

    /** The body of a port forward request. */
    record Forward(
            @Nullable List<Integer> ports,
            @Nullable String reason,
            @Nullable Integer maxDurationS) {}

    /**
     * Includes booting, because an instance that never becomes healthy needs a shell most. The node checks that the
     * guest is running.
     */
    private static final Set<String> MAY_RUN = Set.of("booting", "ready");

    private static final String FORWARD = "/v1/orgs/{org_id}/instances/{instance_id}/port-forwards";
    private static final String DOWNLOAD = "/v1/orgs/{org_id}/snapshots/{snapshot_id}/download";
    private static final String UPLOAD = "/v1/orgs/{org_id}/volumes/{volume_id}/upload";
    private static final String INSTANCE = "/v1/orgs/{org_id}/instances/{instance_id}/exec";
    private static final String VM = "/v1/vms/{vm_id}/console";
    private static final String DISPLAY = "/v1/vms/{vm_id}/display";
    private static final String SESSIONS = "/v1/orgs/{org_id}/exec-sessions";
    private static final String SESSION = SESSIONS + "/{exec_id}";
    private static final int MAX_COMMAND_BYTES = 8 * 1024;
    private static final int MAX_SECONDS = 24 * 3600;
    private static final int MAX_PORTS = 16;
    /** A working day. */
    private static final int FORWARD_SECONDS = 8 * 3600;

    private static final int IDLE_SECONDS = 1800;

    private static final Logger log = LoggerFactory.getLogger(ExecHandlers.class);

    private final Mutations mutations;
    private final StateReader state;
    private final ExecSessions sessions;
    private final InstanceDirectory instances;
    private final Function<String, Optional<ExecTarget>> vms;
    private final Function<String, Optional<ExecTarget>> transfers;
    private final NodeLinks links;
    private final ExecRelays relays;
    private final BiPredicate<String, String> envProtected;
    private final EnvSecrets secrets;
    private final Supplier<LimitsSection> limits;
    private final SecureRandom random;
    private final Clock clock;

    ExecHandlers(
            Mutations mutations,
            StateReader state,
            ExecSessions sessions,
            InstanceDirectory instances,
            Function<String, Optional<ExecTarget>> vms,
            Function<String, Optional<ExecTarget>> transfers,
            NodeLinks links,
            ExecRelays relays,
            BiPredicate<String, String> envProtected,
            EnvSecrets secrets,
            Supplier<LimitsSection> limits,
            SecureRandom random,
            Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.sessions = sessions;
        this.instances = instances;
        this.vms = vms;
        this.transfers = transfers;
        this.links = links;
        this.relays = relays;
        this.envProtected = envProtected;
        this.secrets = secrets;
        this.limits = limits;
        this.random = random;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        Access exec = Access.org(ExecPermissions.SCOPE);
        Access read = Access.org("audit:read");
        return List.of(
                Endpoint.post("exec_sessions.create", INSTANCE, exec, this::grant)
                        .auditedAs("exec.grant"),
                Endpoint.post("port_forwards.create", FORWARD, exec, this::forward)
                        .auditedAs("port_forward.grant"),
                Endpoint.post("snapshots.download", DOWNLOAD, exec, this::download)
                        .auditedAs("snapshot.download"),
                Endpoint.post("volumes.upload", UPLOAD, exec, this::upload).auditedAs("volume.upload"),
                Endpoint.post("vms.console", VM, Access.operator(ExecPermissions.VM_SCOPE), this::console)
                        .auditedAs("exec.grant"),
                Endpoint.post("vms.display", DISPLAY, Access.operator(ExecPermissions.VM_SCOPE), this::display)
                        .auditedAs("exec.grant"),
                Endpoint.post("exec_sessions.resume", SESSION + "/resume", exec, this::resume)
                        .auditedAs("exec.resume"),
                Endpoint.list("exec_sessions.list", SESSIONS, read, Set.of("env_id", "status"), this::list),
                Endpoint.get("exec_sessions.get", SESSION, read, this::get),
                Endpoint.delete("exec_sessions.revoke", SESSION, exec, this::revoke)
                        .auditedAs("exec.revoke"));
    }

    private Reply grant(Call call) {
        Grant body = call.body(Grant.class);
        check(body);
        InstanceDirectory.Entry instance = instance(call);
        ExecTarget target = refuseUnless(call, instance, body.reason(), false);
        return grant(call, target, request(call, target, body), body.reason(), "exec.grant");
    }

    /** Grants an operator a session in a standalone VM. */
    private Reply console(Call call) {
        return inVm(call, call.body(Grant.class));
    }

    /** Grants an operator a session that carries the VNC protocol of a VM's display. */
    private Reply display(Call call) {
        Display body = call.body(Display.class);
        if (!vms.apply(call.pathParameter("vm_id"))
                .orElseThrow(Refusals::notFound)
                .hasDisplay()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.NOT_SUPPORTED, "only a VM that boots by firmware has a graphical console")
                            .withHint("vt vms console " + call.pathParameter("vm_id")));
        }
        return inVm(
                call,
                new Grant(
                        GuestSetup.DISPLAY_COMMAND,
                        false,
                        null,
                        null,
                        true,
                        null,
                        body.reason(),
                        body.maxDurationS(),
                        0));
    }

    private Reply inVm(Call call, Grant body) {
        check(body);
        if (orElse(body.resumeGraceS(), 0) > 0) {
            throw new ProblemException(
                    Problem.of(ErrorCode.NOT_SUPPORTED, "sessions in VMs cannot be resumed; omit resume_grace_s"));
        }
        ExecTarget vm = vms.apply(call.pathParameter("vm_id")).orElseThrow(Refusals::notFound);
        refuseUnlessReachable(vm);
        if (sessions.open("instance_id", vm.id(), false) >= limits.get().execPerInstance()) {
            throw tooMany();
        }
        return grant(call, vm, request(call, vm, body), body.reason(), "exec.grant");
    }

    /** Grants a session whose output is the snapshot's files. Who may run a command in the instance can read them too. */
    private Reply download(Call call) {
        return transfer(call, call.pathParameter("snapshot_id"), false);
    }

    /** Grants a session whose input is the files of a volume. Its node accepts them only if it was never mounted. */
    private Reply upload(Call call) {
        return transfer(call, call.pathParameter("volume_id"), true);
    }

    private Reply transfer(Call call, String id, boolean upload) {
        Transfer body = call.body(Transfer.class);
        new Checks().text("/reason", body.reason(), 500).done();
        ExecTarget target = transfers
                .apply(id)
                .filter(_ -> id.startsWith("vol_") == upload)
                .filter(found -> call.org().orgId().equals(found.owner().orgId()))
                .orElseThrow(Refusals::notFound);
        if (upload) {
            Permissions.requireScope(call, "volumes:write", target.owner());
        }
        String envId = target.owner().envId();
        if (envId != null) {
            refuseIfProtected(call, envId, body.reason(), upload ? "an upload to" : "a download from");
        }
        if (!target.isRunning()) {
            String status = id + " is " + target.status();
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE, upload ? "volume " + status : "snapshot " + status + ", not succeeded"));
        }
        refuseUnlessReachable(target);
        if (sessions.open("instance_id", id, false) >= limits.get().execPerInstance()) {
            throw tooMany();
        }
        Grant session = new Grant(
                List.of(upload ? "upload" : "download"), false, null, null, upload, null, null, MAX_SECONDS, 0);
        String action = upload ? "volume.upload" : "snapshot.download";
        return grant(call, target, request(call, target, session), body.reason(), action);
    }

    private Reply forward(Call call) {
        Forward body = call.body(Forward.class);
        List<Integer> ports = body.ports() == null
                ? List.of()
                : body.ports().stream().distinct().toList();
        new Checks()
                .that(!ports.isEmpty() && ports.size() <= MAX_PORTS, "/ports", "must have 1 to 16 ports")
                .that(ports.stream().allMatch(port -> port >= 1 && port <= 65535), "/ports", "must be 1 to 65535")
                .between("/max_duration_s", (long) orElse(body.maxDurationS(), FORWARD_SECONDS), 60, MAX_SECONDS)
                .text("/reason", body.reason(), 500)
                .done();
        InstanceDirectory.Entry instance = instance(call);
        ExecTarget target = refuseUnless(call, instance, body.reason(), true);
        ExecRequest request = new ExecRequest(
                target.id(),
                target.nodeId(),
                List.of(),
                false,
                80,
                24,
                false,
                Map.of(),
                orElse(body.maxDurationS(), FORWARD_SECONDS),
                IDLE_SECONDS,
                ports,
                0,
                false,
                holder(call, target));
        return grant(call, target, request, body.reason(), "port_forward.grant");
    }

    private InstanceDirectory.Entry instance(Call call) {
        return instances
                .find(call.org().orgId(), call.pathParameter("instance_id"))
                .orElseThrow(Refusals::notFound);
    }

    private static ExecRequest.Holder holder(Call call, ExecTarget target) {
        Caller caller = call.caller();
        return new ExecRequest.Holder(
                caller.actor().type(),
                caller.actor().id(),
                caller.tokenId(),
                caller.scopes(),
                target.owner().orgId(),
                target.owner().envId());
    }

    private Reply grant(Call call, ExecTarget target, ExecRequest request, @Nullable String reason, String action) {
        String token = TokenSecrets.next(ExecSessions.GRANT_PREFIX, random);
        List<String> command;
        String why;
        try (SecretBundle known = known(target.owner().envId())) {
            command = ArgvRedaction.redact(request.command(), known);
            why = ArgvRedaction.redact(reason == null ? "" : reason.strip(), known);
        }
        return mutations.run(
                call,
                draft -> {
                    String id = draft.newId("exec");
                    ExecEvent.Granted granted = new ExecEvent.Granted(
                            target.id(),
                            command,
                            request.tty(),
                            draft.now().plus(ExecSessions.GRANT_LIFE).toString(),
                            request.ports(),
                            why);
                    draft.expect(ExecSession.key(id), 0);
                    String org = target.owner().orgId();
                    if (org != null) {
                        draft.require(Quotas.one(org, Dimension.MAX_EXEC_SESSIONS));
                    }
                    draft.decided(
                            ExecDecider.decide(new ExecState.Absent(), new ExecCommand.Grant(granted)),
                            event -> ExecSession.encode(id, target.owner(), event));
                    sessions.storeGrant(draft, id, token, request);
                    Audit.allowed(draft, call, action, id);
                    draft.created().id("exec_session", id).resource(id).secret(token);
                    draft.change(Change.create("exec_session", id, target.id()));
                },
                this::connectable);
    }

    /** Returns the secrets to redact. A VM has no environment, and so has none. */
    private SecretBundle known(@Nullable String envId) {
        if (envId == null) {
            return SecretBundle.empty();
        }
        try {
            return secrets.of(envId);
        } catch (MasterKeyUnavailableException | SealBrokenException e) {
            // Allow the session, which may be needed to diagnose this failure. Likely secrets are still redacted.
            log.warn("cannot read the secrets of an environment to redact a command env={}", envId, e);
            return SecretBundle.empty();
        }
    }

    /**
     * Issues a new token for a session whose client was disconnected. Only the principal that started the session may
     * resume it.
     */
    private Reply resume(Call call) {
        if (call.bodyBytes().length > 0) {
            call.body(Resume.class);
        }
        ExecSession found = find(call);
        String id = found.row().id();
        String token = TokenSecrets.next(ExecSessions.GRANT_PREFIX, random);
        return mutations.run(
                call,
                draft -> {
                    ExecSession session = find(call);
                    draft.expect(ExecSession.key(id), session.row().resourceVersion());
                    Optional<ExecRequest> waiting = sessions.resumable(id);
                    if (!(session.state() instanceof ExecState.Connected) || waiting.isEmpty()) {
                        draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "the session has ended or is not resumable"));
                        return;
                    }
                    ExecRequest.Holder holder = waiting.get().holder();
                    if (!holder.type().equals(call.caller().actor().type())
                            || !holder.id().equals(call.caller().actor().id())) {
                        draft.refuse(Problem.of(
                                ErrorCode.FORBIDDEN, "only the principal that started the session may resume it"));
                        return;
                    }
                    sessions.storeGrant(draft, id, token, waiting.get());
                    Audit.allowed(draft, call, "exec.resume", id);
                    draft.id("exec_session", id).resource(id).secret(token);
                },
                this::connectable);
    }

    private Optional<ObjectNode> connectable(String id) {
        return sessions.find(id)
                .map(session -> session.json().put("exec_id", id).put("connect_url", "/v1/exec/" + id + "/connect"));
    }

    private static void check(Grant body) {
        List<String> command = body.command() == null ? List.of() : body.command();
        int bytes = command.stream()
                .mapToInt(word -> word.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        Map<String, String> env = body.env() == null ? Map.of() : body.env();
        new Checks()
                .that(!command.isEmpty() && command.size() <= 64, "/command", "must have 1 to 64 words")
                .that(bytes <= MAX_COMMAND_BYTES, "/command", "must be at most 8 KiB")
                .that(command.stream().noneMatch(word -> word.indexOf('\0') >= 0), "/command", "must not contain NUL")
                .that(env.size() <= 64, "/env", "must have at most 64 variables")
                .that(
                        env.keySet().stream().allMatch(key -> key.matches("[A-Za-z_][A-Za-z0-9_]{0,127}")),
                        "/env",
                        "contains an invalid variable name")
                .between("/cols", (long) orElse(body.cols(), 80), 1, 1000)
                .between("/rows", (long) orElse(body.rows(), 24), 1, 1000)
                .between("/max_duration_s", (long) orElse(body.maxDurationS(), 3600), 60, MAX_SECONDS)
                .between("/resume_grace_s", (long) orElse(body.resumeGraceS(), 0), 0, 300)
                .text("/reason", body.reason(), 500)
                .done();
    }

    private static int orElse(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    private ExecTarget refuseUnless(
            Call call, InstanceDirectory.Entry instance, @Nullable String reason, boolean forward) {
        refuseIfProtected(call, instance.envId(), reason, "a command in");
        ExecTarget target = new ExecTarget(
                instance.instanceId(),
                new Owner(instance.orgId(), instance.projectId(), instance.appId(), instance.envId()),
                instance.nodeId(),
                MAY_RUN.contains(instance.status()),
                instance.status());
        refuseUnlessReachable(target);
        LimitsSection max = limits.get();
        if (sessions.open("instance_id", instance.instanceId(), forward) >= max.execPerInstance()
                || sessions.open("env_id", instance.envId(), forward) >= max.execPerEnv()) {
            throw tooMany();
        }
        if (sessions.grantedSince(instance.orgId(), clock.instant().minus(Duration.ofHours(1)))
                >= max.execGrantsPerHour()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.EXEC_LIMIT,
                            "the org has started " + max.execGrantsPerHour() + " sessions within an hour")
                    .withHint("run several commands in one session, or raise limits.exec_grants_per_hour"));
        }
        return target;
    }

    private void refuseIfProtected(Call call, String envId, @Nullable String reason, String what) {
        boolean guarded = envProtected.test(call.org().orgId(), envId);
        if (guarded
                && !Protection.mayChange(
                        call.caller(), new Owners(state).find(envId).orElseThrow(Refusals::notFound))) {
            throw new ProblemException(
                    Problem.of(ErrorCode.PROTECTED_ENV, what + " a protected environment needs an admin of the org"));
        }
        if (guarded && (reason == null || reason.isBlank())) {
            throw new ProblemException(
                    Problem.of(ErrorCode.PROTECTED_ENV, what + " a protected environment needs a reason")
                            .withHint("add --reason"));
        }
    }

    private void refuseUnlessReachable(ExecTarget target) {
        if (!target.isRunning()) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INSTANCE_NOT_RUNNING,
                    target.id() + " is " + target.status() + " and cannot run a command"));
        }
        if (!links.isConnected(target.nodeId())) {
            throw new ProblemException(Problem.of(
                    ErrorCode.NODE_UNREACHABLE, "the node of " + target.id() + " is not connected to this server"));
        }
    }

    private static ProblemException tooMany() {
        return new ProblemException(Problem.of(ErrorCode.EXEC_LIMIT, "too many sessions are open")
                .withHint("vt instances sessions list, then: vt exec revoke ID"));
    }

    private static ExecRequest request(Call call, ExecTarget target, Grant body) {
        return new ExecRequest(
                target.id(),
                target.nodeId(),
                body.command() == null ? List.of() : body.command(),
                Boolean.TRUE.equals(body.tty()),
                orElse(body.cols(), 80),
                orElse(body.rows(), 24),
                !Boolean.FALSE.equals(body.stdin()),
                body.env() == null ? Map.of() : body.env(),
                orElse(body.maxDurationS(), 3600),
                IDLE_SECONDS,
                List.of(),
                orElse(body.resumeGraceS(), 0),
                false,
                holder(call, target));
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("exec_sessions")
                .in(call.org())
                .filter(call, "env_id")
                .filter(call, "status")
                .page(call, handle, (row, context) -> ExecSession.of(row).json()));
    }

    private Reply get(Call call) {
        return Reply.resource(find(call).json());
    }

    private Reply revoke(Call call) {
        ExecSession found = find(call);
        if (found.owner().envId() instanceof String envId
                && envProtected.test(call.org().orgId(), envId)
                && !Protection.mayChange(call.caller(), found.owner())) {
            throw new ProblemException(Problem.of(
                    ErrorCode.PROTECTED_ENV, "ending a session in a protected environment needs an admin of the org"));
        }
        Reply reply = mutations.run(
                call,
                draft -> {
                    ExecSession session = find(call);
                    String id = session.row().id();
                    draft.target(ExecSession.key(id), session.row().resourceVersion())
                            .id("exec_session", id);
                    boolean changed = draft.decided(
                            ExecDecider.decide(
                                    session.state(), new ExecCommand.End(ExecEnd.uncounted("operator_revoked"))),
                            event -> ExecSession.encode(id, session.owner(), event));
                    if (changed) {
                        Audit.allowed(draft, call, "exec.revoke", id);
                        draft.change(Change.delete("exec_session", id, session.instanceId()));
                    }
                },
                id -> Optional.empty());
        instances
                .find(call.org().orgId(), found.instanceId())
                .map(InstanceDirectory.Entry::nodeId)
                .or(() -> transfers.apply(found.instanceId()).map(ExecTarget::nodeId))
                .ifPresent(nodeId -> relays.revoke(found.row().id(), nodeId));
        return reply;
    }

    private ExecSession find(Call call) {
        return sessions.find(call.org().orgId(), call.pathParameter("exec_id")).orElseThrow(Refusals::notFound);
    }
}
