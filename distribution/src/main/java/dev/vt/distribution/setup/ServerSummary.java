package dev.vt.distribution.setup;

import java.io.PrintStream;
import java.util.List;

/** The result of {@code vt setup --server}. */
record ServerSummary(String console, List<String> warnings) implements Report {
    @Override
    public void print(PrintStream out) {
        out.println("OK    this machine is a server of the cluster");
        out.println("      console   " + console);
        out.println(
                "\nA cluster survives the loss of a server once three vote; with two, it needs both. A new server gets"
                        + " its vote within a minute or so. Check it with:\n  vt cluster servers");
        warnings.forEach(warning -> out.println("\nwarning: " + warning));
    }
}
