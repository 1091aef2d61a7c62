package dev.vt.control.alerts.channel;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.alerts.alert.Audience;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The endpoints of the channels of one audience. */
record ChannelHandlers(ServerContext context, Channels channels, DestinationGuard guard, Audience audience) {
    private static final String KIND = Channel.TYPE.name();

    /** The batch that changes an alert has a notification for each channel. */
    private static final int MAX_CHANNELS = 20;

    List<Endpoint> endpoints() {
        String all = audience.path("alert-channels");
        String one = all + "/{alert_channel_id}";
        String of = " of " + audience.label();
        return List.of(
                Endpoint.list(operation("list"), all, audience.read(), Set.of("name"), this::list)
                        .withSignature(signature("List the alert channels" + of, Signature.Kind.LIST, null)),
                Endpoint.get(
                                operation("get"),
                                one,
                                audience.read(),
                                call -> Reply.resource(json(channels.inPath(audience, call))))
                        .withSignature(signature("Get an alert channel" + of, Signature.Kind.GET, null)),
                // An idempotency key would store a hash of the body with its password. The name prevents a duplicate.
                Endpoint.post(operation("create"), all, audience.write(), this::create)
                        .withoutKey()
                        .audited()
                        .withSignature(signature(
                                "Create an alert channel" + of,
                                Signature.Kind.CREATE_WITH_SECRET,
                                ChannelRequests.Create.class)),
                Endpoint.patch(operation("update"), one, audience.write(), this::update)
                        .audited()
                        .withSignature(signature(
                                "Change an alert channel" + of, Signature.Kind.UPDATE, ChannelRequests.Update.class)),
                Endpoint.delete(operation("delete"), one, audience.write(), this::delete)
                        .audited()
                        .withSignature(signature("Delete an alert channel" + of, Signature.Kind.DELETE, null)));
    }

    private String operation(String verb) {
        return audience.operation("alert_channels." + verb);
    }

    private static Signature signature(String summary, Signature.Kind kind, @Nullable Class<? extends Record> request) {
        return new Signature(summary, kind, request, Channel.Response.class);
    }

    private Reply list(Call call) {
        ListQuery query = audience.rows(call, Channel.TYPE).filter(call, "name").live();
        return context.state()
                .read(handle -> query.rows(call, handle, (row, _) -> Channel.of(row), Channel::id))
                .reply(this::json);
    }

    private Reply create(Call call) {
        ChannelRequests.Create request = RequestReader.read(call.bodyObject(), ChannelRequests.Create.class);
        Owner owner = audience.owner(call);
        new Checks()
                .that(
                        request.type() != ChannelType.HEARTBEAT || audience == Audience.OPERATORS,
                        "/type",
                        "cannot be heartbeat for an org; a heartbeat belongs to the cluster")
                .done();
        checkDestination(owner, request.url(), request.email());
        String signingSecret = request.type().isSigned() ? ChannelSecret.newSigningSecret(context.random()) : null;
        return mutate(call, draft -> {
            if (channels.of(owner).size() >= MAX_CHANNELS) {
                draft.refuse(Problem.of(
                        ErrorCode.INVALID_STATE,
                        audience.label() + " can have at most " + MAX_CHANNELS + " alert channels; delete one first"));
                return;
            }
            String id = draft.newId(Channel.TYPE.idPrefix());
            AggregateKey key = Channel.TYPE.key(id);
            if (owner.orgId() != null) {
                draft.require(
                        new Precondition.Alive(new AggregateKey("org", owner.orgId())),
                        ErrorCode.NOT_FOUND,
                        "the org was deleted");
            }
            ChannelEvent created = new ChannelEvent.Created(
                    request.name(),
                    request.type(),
                    requireNonNullElse(request.minSeverity(), Severity.WARNING),
                    host(request.url(), request.email()),
                    request.email());
            draft.target(key, 0)
                    .require(
                            new Precondition.Claim(
                                    "alert_channel_name:" + requireNonNullElse(owner.orgId(), "cluster"),
                                    request.name(),
                                    key),
                            ErrorCode.NAME_TAKEN,
                            "there is another alert channel named " + request.name())
                    .append(ChannelEvent.CODEC.encode(key, owner, created))
                    .id(KIND, id)
                    .resource(id)
                    .created()
                    .change(Change.create(KIND, id, request.name()));
            channels.vault().put(draft, id, new ChannelSecret(request.url(), signingSecret, request.smtpPassword()));
            if (signingSecret != null) {
                draft.secret(signingSecret);
            }
            Audit.allowed(draft, call, operation("create"), id);
        });
    }

    private Reply update(Call call) {
        ChannelRequests.Update request = RequestReader.read(call.bodyObject(), ChannelRequests.Update.class);
        return mutate(call, draft -> {
            Channel channel = channels.inPath(audience, call);
            Checks checks = new Checks();
            request.check(checks, channel.type(), channel.email());
            checks.done();
            checkDestination(channel.owner(), request.url(), request.email());

            EmailSettings email = request.email() == null ? channel.email() : request.email();
            ChannelSecret stored = channels.secret(channel);
            String password = request.smtpPassword() == null ? stored.smtpPassword() : request.smtpPassword();
            ChannelSecret secret = new ChannelSecret(
                    request.url() == null ? stored.url() : request.url(),
                    stored.signingSecret(),
                    email == null || email.smtpUsername() == null ? null : password);
            Severity minSeverity = requireNonNullElse(request.minSeverity(), channel.minSeverity());
            draft.target(channel.key(), channel.row().resourceVersion())
                    .id(KIND, channel.id())
                    .resource(channel.id());
            if (secret.equals(stored)
                    && minSeverity == channel.minSeverity()
                    && Objects.equals(email, channel.email())) {
                return;
            }
            ChannelEvent updated = new ChannelEvent.Updated(minSeverity, host(secret.url(), email), email);
            draft.append(ChannelEvent.CODEC.encode(channel.key(), channel.owner(), updated))
                    .change(Change.update(KIND, channel.id(), channel.name(), "updated"));
            channels.vault().put(draft, channel.id(), secret);
            Audit.allowed(draft, call, operation("update"), channel.id());
        });
    }

    private Reply delete(Call call) {
        return mutate(call, draft -> {
            Channel channel = audience.find(call, channels, call.pathParameter("alert_channel_id"))
                    .orElseThrow(Refusals::notFound);
            draft.target(channel.key(), channel.row().resourceVersion()).id(KIND, channel.id());
            if (!channel.row().deleted()) {
                channels.delete(draft, channel);
                draft.change(Change.delete(KIND, channel.id(), channel.name()));
                Audit.allowed(draft, call, operation("delete"), channel.id());
            }
        });
    }

    /** Gives the error early. The check that counts precedes each delivery. */
    private void checkDestination(Owner owner, @Nullable String url, @Nullable EmailSettings email) {
        try {
            if (url != null) {
                guard.check(owner, URI.create(url));
            } else if (email != null) {
                guard.addresses(owner, email.smtpHost(), email.smtpPort());
            }
        } catch (DestinationException e) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, requireNonNull(e.getMessage())));
        } catch (UnknownHostException e) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_ARGUMENT,
                    "the server cannot resolve " + host(url, email) + "; check the name and the server's DNS"));
        }
    }

    private static String host(@Nullable String url, @Nullable EmailSettings email) {
        return url == null ? requireNonNull(email).smtpHost() : URI.create(url).getHost();
    }

    private Reply mutate(Call call, Consumer<Draft> attempt) {
        return context.mutations()
                .run(call, attempt, id -> audience.find(call, channels, id).map(this::json));
    }

    private ObjectNode json(Channel channel) {
        return RecordJson.write(channel.response(channels.health(channel).orElse(null)));
    }
}
