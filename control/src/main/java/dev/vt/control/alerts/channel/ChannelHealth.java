package dev.vt.control.alerts.channel;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;

/** The outcome of the latest deliveries to a channel. A side record, because heartbeats change it every minute. */
@Ref("AlertChannelHealth")
public record ChannelHealth(
        Attempt lastAttempt,

        @Doc("The number of attempts that failed since the last success.")
        int failures) {}
