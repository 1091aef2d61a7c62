package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of an instance with {@code sleep_after}. Heartbeats carry it, so that sleeping and waking write no events.
 *
 * @param since RFC 3339; absent until the instance first sleeps
 * @param reason why the instance stays in its state; absent if it is idle
 * @param wakes how often the instance has woken
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SleepStatus(
        State state,
        @Nullable String since,
        int afterSeconds,
        @Nullable Reason reason,
        long wakes,
        @Nullable Wake lastWake) {
    /** The capability of an agent that can put instances to sleep. */
    public static final String CAPABILITY = "sleep";

    /** How long edges and nodes hold a connection for an instance that is waking. */
    public static final Duration WAKE_TIMEOUT = Duration.ofSeconds(60);

    /** An instance is a ready backend in each of these states. */
    public enum State {
        @JsonProperty("awake")
        AWAKE,
        @JsonProperty("sleeping")
        SLEEPING,
        @JsonProperty("waking")
        WAKING
    }

    /** What keeps an instance awake, or asleep. */
    public enum Reason {
        @JsonProperty("connection")
        CONNECTION,
        /** An exec session or a forwarded port. */
        @JsonProperty("session")
        SESSION,
        @JsonProperty("keep_awake_file")
        KEEP_AWAKE_FILE,
        @JsonProperty("cpu")
        CPU,
        @JsonProperty("network")
        NETWORK,
        /** The guest's init did not report its activity. */
        @JsonProperty("guest_unresponsive")
        GUEST_UNRESPONSIVE,
        @JsonProperty("suspend_failed")
        SUSPEND_FAILED,
        /** The instance could not wake, because busy instances use the whole pool. */
        @JsonProperty("sleep_pool_full")
        SLEEP_POOL_FULL
    }

    /** The kind of client that woke an instance. */
    public enum Source {
        @JsonProperty("edge")
        EDGE,
        @JsonProperty("instance")
        INSTANCE,
        @JsonProperty("session")
        SESSION
    }

    /**
     * What woke an instance.
     *
     * @param address the overlay address of the edge or instance; absent for a session
     * @param port the port that it connected to; absent for a session
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Cause(
            Source source,
            @Nullable String address,
            @Nullable Integer port) {
        public static final Cause SESSION = new Cause(Source.SESSION, null, null);
    }

    /**
     * A completed wake.
     *
     * @param at when it was requested, in RFC 3339
     * @param cold whether the process was started again instead of resumed
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Wake(Cause cause, String at, long durationMs, boolean cold) {}
}
