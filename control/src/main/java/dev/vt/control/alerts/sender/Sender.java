package dev.vt.control.alerts.sender;

import static java.util.Objects.requireNonNull;

import dev.vt.control.alerts.alert.AlertProblem;
import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.ChannelSecret;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.channel.DestinationException;
import dev.vt.control.alerts.channel.DestinationGuard;
import dev.vt.kernel.ProblemException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes one attempt to deliver to a channel. Thread-safe; each attempt runs on a virtual thread, which the caller waits for. */
public final class Sender {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Sender.class);
    private static final int MAX_ERROR = 300;

    private final Channels channels;
    private final Clock clock;
    private final WebhookClient webhooks;
    private final MailClient mail;

    public Sender(Channels channels, DestinationGuard guard, Clock clock) {
        this.channels = channels;
        this.clock = clock;
        this.webhooks = new WebhookClient(guard);
        this.mail = new MailClient(guard);
    }

    @FunctionalInterface
    private interface Exchange {
        void run(ChannelSecret secret)
                throws DestinationException, IOException, InterruptedException, MessagingException;
    }

    public Attempt send(Channel channel, Message message) {
        return attempt(channel, secret -> {
            switch (channel.type()) {
                case WEBHOOK -> webhooks.post(channel, secret, message.id(), message.webhookBody(), clock.instant());
                case SLACK -> webhooks.post(channel, secret, message.id(), message.slackBody(), clock.instant());
                case EMAIL -> mail.send(channel, secret, message);
                case HEARTBEAT -> webhooks.get(channel, secret);
            }
        });
    }

    public Attempt sendHeartbeat(Channel channel) {
        return attempt(channel, secret -> webhooks.get(channel, secret));
    }

    private Attempt attempt(Channel channel, Exchange exchange) {
        Instant start = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            exchange.run(channels.secret(channel));
            return true;
        });
        Thread.ofVirtual().name("alert-sender").start(task);
        try {
            task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return new Attempt(start, null);
        } catch (ExecutionException e) {
            return new Attempt(start, AlertProblem.oneLine(describe(channel, requireNonNull(e.getCause())), MAX_ERROR));
        } catch (TimeoutException e) {
            return new Attempt(start, channel.host() + " did not answer within " + TIMEOUT.toSeconds() + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Attempt(start, "the server stopped during the attempt");
        } finally {
            // Interrupting a virtual thread closes the socket that it waits for.
            task.cancel(true);
        }
    }

    /** The text of an unexpected exception is not used, because it may contain the URL. */
    private static String describe(Channel channel, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DestinationException || cause instanceof ProblemException) {
                return String.valueOf(cause.getMessage());
            } else if (cause instanceof UnknownHostException) {
                return "cannot resolve " + channel.host();
            } else if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
                return "cannot connect to " + channel.host();
            } else if (cause instanceof SSLException) {
                return "TLS with " + channel.host() + " failed: " + cause.getMessage();
            }
        }
        if (failure instanceof RuntimeException) {
            log.error(
                    "cannot deliver to an alert channel channel={} exception={} stack={}",
                    channel.id(),
                    failure.getClass().getName(),
                    List.of(failure.getStackTrace()));
            return "an internal error occurred; see the server's log";
        }
        return "the connection to " + channel.host() + " broke, or its answer was malformed";
    }
}
