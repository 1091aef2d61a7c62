package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code vt cluster overlay matrix}: shows the state of the overlay link between each pair of nodes. */
@Command(name = "matrix", description = "Show the state of the overlay link between each pair of nodes")
final class OverlayMatrixCommand extends VtCommand {
    private record Overlay(List<Condition> conditions) {}

    private record Condition(String code, String detail) {}

    private record Node(String name, String device, String problem, List<Peer> peers) {}

    private record Peer(
            String name,
            String state,
            String via,
            @Nullable Long rttMicros,
            @Nullable Long handshakeAgeS,
            String endpoint) {}

    @Override
    protected int run(Session session) {
        Doc response = session.api().get("/v1/overlay/matrix", "reading the overlay");
        for (Condition condition : response.as(Overlay.class).conditions()) {
            session.err().println(condition.code() + ": " + condition.detail());
        }
        session.printList("overlay", response.list("nodes"), Node.class, nodes -> {
            Table table = new Table("NODE", "DEVICE", "PEER", "STATE", "RTT", "HANDSHAKE", "ENDPOINT");
            for (Node node : nodes) {
                if (node.peers().isEmpty()) {
                    table.row(node.name(), node.device(), "", node.problem(), "", "", "");
                }
                node.peers()
                        .forEach(peer -> table.row(
                                node.name(),
                                node.device(),
                                peer.name(),
                                peer.state() + (peer.via().isEmpty() ? "" : ", via " + peer.via()),
                                peer.rttMicros() == null ? "" : millis(peer.rttMicros()),
                                peer.handshakeAgeS() == null ? "" : peer.handshakeAgeS() + " s ago",
                                peer.endpoint()));
            }
            table.print(session.out(), session.width());
        });
        return 0;
    }

    private static String millis(long micros) {
        return micros / 1000 + "." + micros % 1000 / 100 + " ms";
    }
}
