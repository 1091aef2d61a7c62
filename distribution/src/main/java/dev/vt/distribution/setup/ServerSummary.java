package dev.vt.distribution.setup;

import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code vt setup --server}.
 *
 * @param node null if this run set up no agent
 * @param edge whether the machine has an edge
 */
record ServerSummary(
        String console, String address, @Nullable NodeFacts node, boolean edge, List<String> warnings)
        implements Report {
    @Override
    public void print(PrintStream out) {
        out.println("OK    this machine is a server of the cluster");
        if (node != null) {
            out.println("      driver    " + node.driver());
            out.println("      isolation " + node.isolation().description());
        }
        out.println("      console   " + console);
        out.println("      edge      " + (edge ? address : "none, so this machine serves no visitors"));
        out.println("""

                Visitors are served during the loss of a machine only if:
                  - three servers vote; with two, the API needs both. A new server gets its vote in about a minute
                  - the DNS names of the API and the apps point at all machines, or at a floating address
                  - each process has instances on two machines

                List the remaining single points of failure:
                  vt cluster doctor""");
        warnings.forEach(warning -> out.println("\nwarning: " + warning));
    }
}
