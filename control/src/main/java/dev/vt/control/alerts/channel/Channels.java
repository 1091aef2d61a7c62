package dev.vt.control.alerts.channel;

import dev.vt.control.alerts.alert.Audience;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Optional;

/** Reads channels, their secrets and their health. Thread-safe. */
public final class Channels extends ResourceQueries<Channel> {
    private static final String HEALTH = "alert_channel_health";

    private final RecordVault vault;

    public Channels(ServerContext context, KeyWrapper keys) {
        super(context.state(), Channel.TYPE);
        this.vault =
                new RecordVault("alert_channel_secret", "vt-alert-channel-v1", context.state(), keys, context.random());
    }

    /** Returns the channels of the cluster and of all orgs. */
    public List<Channel> all() {
        return select("deleted_at IS NULL");
    }

    public List<Channel> of(Owner audience) {
        String orgId = audience.orgId();
        return orgId == null
                ? select("deleted_at IS NULL AND org_id IS NULL")
                : select("deleted_at IS NULL AND org_id = ?", orgId);
    }

    /** Returns empty if the channel was deleted. */
    public Optional<Channel> live(String id) {
        return select("deleted_at IS NULL AND id = ?", id).stream().findFirst();
    }

    /** @throws ProblemException {@code not_found} or {@code resource_deleted} */
    public Channel inPath(Audience audience, Call call) {
        Channel channel = audience.find(call, this, call.pathParameter("alert_channel_id"))
                .orElseThrow(Refusals::notFound);
        if (channel.row().deleted()) {
            throw Refusals.deleted();
        }
        return channel;
    }

    /** @throws ProblemException {@code master_key_unavailable}, or {@code resource_deleted} if the channel was just deleted */
    public ChannelSecret secret(Channel channel) {
        return vault.open(channel.id(), ChannelSecret.class).orElseThrow(Refusals::deleted);
    }

    public Optional<ChannelHealth> health(Channel channel) {
        return state.side(HEALTH, channel.id())
                .map(record -> RecordJson.read(Json.parse(record.content()), ChannelHealth.class));
    }

    /** Updates the channel's health, unless the channel has been deleted. */
    public void recordAttempt(Draft draft, String channelId, Attempt attempt) {
        live(channelId).ifPresent(channel -> {
            int failures = attempt.error() == null
                    ? 0
                    : health(channel).map(ChannelHealth::failures).orElse(0) + 1;
            byte[] content = Json.bytes(RecordJson.write(new ChannelHealth(attempt, failures)));
            draft.expect(channel.key(), channel.row().resourceVersion())
                    .side(new SideOperation.Put(HEALTH, channelId, content, null));
        });
    }

    RecordVault vault() {
        return vault;
    }

    /** Deletes a channel and its secret, and frees its name. */
    void delete(Draft draft, Channel channel) {
        draft.require(new Precondition.ReleaseAll(channel.key()))
                .append(ChannelEvent.CODEC.encode(channel.key(), channel.owner(), new ChannelEvent.Deleted()))
                .side(new SideOperation.Delete(HEALTH, channel.id()));
        vault.delete(draft, channel.id());
    }
}
