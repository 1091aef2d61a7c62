package dev.vt.control.alerts.channel;

/** How a channel delivers. */
public enum ChannelType {
    /** A signed POST with the alert as JSON. */
    WEBHOOK,
    /** A signed POST in the form of Slack's incoming webhooks. */
    SLACK,
    EMAIL,
    /** A periodic GET, whose absence another system reports. It receives no alerts. */
    HEARTBEAT;

    boolean isSigned() {
        return this == WEBHOOK || this == SLACK;
    }
}
