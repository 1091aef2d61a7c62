package dev.vt.distribution.setup;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.PrintStream;
import java.util.List;

/** The result of {@code vt setup --add-servers}. */
record JoinCommands(@JsonProperty("join_commands") List<String> commands) implements Report {
    @Override
    public void print(PrintStream out) {
        out.println("OK    this server accepts further servers");
        out.println(
                "\nEach new machine gets a server, an agent and an edge, and needs the same open ports as this one, and 8442"
                        + " between the servers. Install the package on each, and paste one command there:");
        commands.forEach(command -> out.println("\n  " + command));
        out.println("\nEach command works once, for an hour. Keep it secret until then: it fetches the master key.");
    }
}
