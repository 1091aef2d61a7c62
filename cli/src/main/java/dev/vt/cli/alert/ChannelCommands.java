package dev.vt.cli.alert;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.OneTimeSecret;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code vt alerts channels}. */
final class ChannelCommands {
    private static final String CHANNELS = "alert-channels";

    private ChannelCommands() {}

    /** A command for one existing channel. */
    @SuppressWarnings("NullAway.Init")
    abstract static class OnChannel extends VtCommand {
        @Mixin
        Audience audience;

        @Parameters(paramLabel = "CHANNEL", description = "Channel name or ID")
        private String nameOrId;

        Doc find(Session session) {
            return audience.channel(session, nameOrId);
        }

        String path(Session session, Channel channel) {
            return audience.path(session, CHANNELS) + "/" + channel.id();
        }

        int done(Session session, String sentence, Doc response, String label, String next) {
            List<Receipt.Next> steps = List.of(new Receipt.Next(label, audience.command(next)));
            new Receipt(sentence, audience.label(session), response, session.idempotencyKey(), steps).print(session);
            return 0;
        }
    }

    @Command(name = "list", description = "List alert channels, with their last delivery attempt")
    @SuppressWarnings("NullAway.Init")
    static final class ListChannels extends VtCommand {
        @Mixin
        private Audience audience;

        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(audience.path(session, CHANNELS), "listing alert channels");
            session.printList("alert_channel", items, Channel.class, channels -> {
                Table table = new Table("NAME", "TYPE", "MIN SEVERITY", "DESTINATION", "LAST ATTEMPT");
                channels.forEach(channel -> table.row(
                        channel.name(),
                        channel.type(),
                        channel.minSeverity(),
                        channel.destination(),
                        channel.lastAttempt()));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "describe", description = "Show an alert channel and its recent delivery attempts")
    static final class Describe extends OnChannel {
        @Override
        protected int run(Session session) {
            Doc item = find(session);
            Channel channel = item.as(Channel.class);
            Notifications.read(session, audience, "channel_id", channel.id())
                    .printWith(session, "vt.alert_channel/v1", item, () -> {
                        session.out().println("alert channel " + channel.name());
                        field(session, "id", channel.id());
                        field(session, "type", channel.type());
                        field(session, "min severity", channel.minSeverity());
                        field(session, "destination", channel.destination());
                        Channel.Email email = channel.email();
                        if (email != null) {
                            field(session, "from", email.from());
                            field(
                                    session,
                                    "SMTP server",
                                    email.smtpHost() + ", port " + email.smtpPort() + ", security "
                                            + email.smtpSecurity());
                            field(session, "SMTP username", email.smtpUsername());
                        }
                        field(session, "last attempt", channel.lastAttempt());
                    });
            return 0;
        }

        private static void field(Session session, String name, String value) {
            if (!value.isEmpty()) {
                session.out().println("  " + name + ": " + Text.safe(value));
            }
        }
    }

    @Command(name = "create", description = "Create an alert channel")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        private static final List<String> TYPES = List.of("webhook", "slack", "email", "heartbeat");

        @Mixin
        private Audience audience;

        @Parameters(paramLabel = "NAME", description = "Name of the new channel")
        private String name;

        @Option(
                names = "--type",
                required = true,
                paramLabel = "TYPE",
                description = "One of webhook, slack, email and heartbeat")
        private String type;

        @Mixin
        private ChannelOptions options;

        @Override
        protected int run(Session session) throws IOException {
            if (!TYPES.contains(type)) {
                throw ChannelOptions.invalid(
                        "unknown channel type '" + type + "'", "use --type webhook, slack, email or heartbeat");
            }
            Map<String, Object> body = options.body(session, type, null);
            body.put("name", name);
            body.put("type", type);
            Doc response = session.api().post(audience.path(session, CHANNELS), body, "creating alert channel " + name);
            String sentence = "created alert channel " + name;
            List<Receipt.Next> next = List.of(
                    new Receipt.Next("test", session.hint(audience.command("vt alerts channels test " + name))));
            if (type.equals("webhook")) {
                OneTimeSecret.print(
                        session,
                        sentence + "; its signing secret is shown only once",
                        audience.label(session),
                        response,
                        "secret",
                        next);
            } else {
                new Receipt(sentence, audience.label(session), response, session.idempotencyKey(), next).print(session);
            }
            return 0;
        }
    }

    @Command(name = "update", description = "Change the settings of an alert channel")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends OnChannel {
        @Mixin
        private ChannelOptions options;

        @Override
        protected int run(Session session) throws IOException {
            Channel channel = find(session).as(Channel.class);
            Map<String, Object> body = options.body(session, channel.type(), channel);
            if (body.isEmpty()) {
                throw usage("specify a setting to change");
            }
            // An idempotency key would store a hash of the password. Repeating the request changes nothing.
            Doc response = session.api()
                    .raw("PATCH", path(session, channel), body, null, "updating alert channel " + channel.name());
            return done(
                    session,
                    "updated alert channel " + channel.name(),
                    response,
                    "test",
                    "vt alerts channels test " + channel.name());
        }
    }

    @Command(name = "test", description = "Send a test message to an alert channel")
    static final class Test extends OnChannel {
        record Response(Notifications.Notification resource) {}

        @Override
        protected int run(Session session) {
            Channel channel = find(session).as(Channel.class);
            Doc response = session.api()
                    .raw(
                            "POST",
                            path(session, channel) + "/test",
                            null,
                            null,
                            "testing alert channel " + channel.name());
            String describe = "vt alerts channels describe " + channel.name();
            String error =
                    response.as(Response.class).resource().attempts().getLast().error();
            if (!error.isEmpty()) {
                throw new CliException(CliError.of(
                        "failure",
                        1,
                        "delivery_failed",
                        "the test message was not delivered: " + error,
                        audience.command(describe)));
            }
            return done(session, channel.host() + " accepted the test message", response, "describe", describe);
        }
    }

    @Command(name = "delete", description = "Delete an alert channel")
    static final class Delete extends OnChannel {
        @Override
        protected int run(Session session) {
            Channel channel = find(session).as(Channel.class);
            Confirm.byTyping(session, channel.name(), "delete alert channel " + channel.name());
            Doc response =
                    session.change("DELETE", path(session, channel), null, "deleting alert channel " + channel.name());
            return done(
                    session, "deleted alert channel " + channel.name(), response, "list", "vt alerts channels list");
        }
    }
}
