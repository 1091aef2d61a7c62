package dev.vt.cli.launch;

import dev.vt.cli.core.Hints;
import dev.vt.cli.core.Session;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.cli.launch.convert.Loss;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** What the user decides about a Compose file, by flag or on a terminal: the private ports to publish, and the losses to accept. */
final class LaunchChoices {
    @Option(
            names = "--publish",
            paramLabel = "SERVICE:PORT",
            description =
                    "Give a private port of a Compose service a route; append =HOSTNAME or =/PATH to choose its address; repeatable")
    private List<String> publish = new ArrayList<>();

    @Option(
            names = "--accept",
            paramLabel = "ID",
            description = "Accept a loss that the conversion of a Compose file reports, or all; repeatable")
    private List<String> accept = new ArrayList<>();

    private final Set<String> accepted = new TreeSet<>();

    boolean isGiven() {
        return !publish.isEmpty() || !accept.isEmpty();
    }

    List<String> publish() {
        return List.copyOf(publish);
    }

    List<String> accepted() {
        return List.copyOf(accepted);
    }

    void offerRoutes(Session session, Conversion draft) {
        publish = new ArrayList<>(publish);
        for (String port : draft.offers()) {
            if (ask(session, "The Compose file publishes " + port + " on a private address. Give it a public route?")) {
                publish.add(port);
            }
        }
    }

    /** @throws CliException if the user does not accept every loss */
    void acceptLosses(Session session, Conversion conversion) {
        StringBuilder flags = new StringBuilder();
        for (Loss loss : conversion.losses()) {
            if (accepted.contains(loss.id())
                    || accept.contains("all")
                    || accept.contains(loss.id())
                    || ask(session, loss + ". Accept?")) {
                accepted.add(loss.id());
            } else {
                flags.append(" --accept ").append(Hints.quote(loss.id()));
            }
        }
        conversion.requireAccepted(accepted, "correct the file, or add" + flags);
    }

    private static boolean ask(Session session, String question) {
        return session.interactive() && !session.globals().yes && Confirm.ask(session, Text.safe(question));
    }
}
