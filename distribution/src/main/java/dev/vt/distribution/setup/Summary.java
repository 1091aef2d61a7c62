package dev.vt.distribution.setup;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code vt setup}.
 *
 * @param driver how instances run on this machine
 * @param isolation the weakest that an instance on this machine can get
 * @param cluster null on a machine that joined
 */
record Summary(String driver, Isolation isolation, @Nullable Cluster cluster, List<String> warnings) implements Report {
    /**
     * @param passwordLink null if an earlier run has printed it
     * @param wildcardRecord the DNS record that {@code --wildcard} needs; null if there is none
     * @param recoveryFile null unless this run has written one
     */
    @JsonNaming(SnakeCaseStrategy.class)
    record Cluster(
            String console,
            @Nullable String passwordLink,
            String appDomain,
            @Nullable String wildcardRecord,
            String address,
            String fingerprint,
            String loginCommand,
            String fingerprintLoginCommand,
            String joinCommand,
            String masterKey,
            @Nullable String recoveryFile) {}

    @Override
    public void print(PrintStream out) {
        out.println(cluster == null ? "OK    this machine has joined the cluster" : "OK    vt is running");
        out.println("      driver    " + driver);
        out.println("      isolation " + isolation.description());
        if (cluster != null) {
            out.println("      console   " + cluster.console());
            out.println("      apps      point *." + cluster.appDomain() + " at " + cluster.address());
            if (cluster.wildcardRecord() != null) {
                out.println("      wildcard  add the DNS record \"" + cluster.wildcardRecord()
                        + "\" and open UDP port 53; check with: vt certs wildcard show");
            }
            if (cluster.passwordLink() != null) {
                out.println(
                        "\nChoose your password (the link works once, for seven days):\n  " + cluster.passwordLink());
            }
            out.println("\nSign in from another computer:\n  " + cluster.loginCommand());
            if (!cluster.loginCommand().equals(cluster.fingerprintLoginCommand())) {
                out.println("or, without DNS:\n  " + cluster.fingerprintLoginCommand());
            }
            out.println(
                    "\nAdd a machine (the token works once, for an hour; 'vt nodes tokens create' prints another):\n  "
                            + cluster.joinCommand());
            out.println("\nFor high availability, start by adding two machines:\n  sudo vt setup --add-servers 2");
            if (cluster.recoveryFile() != null) {
                out.println("\nMove " + cluster.recoveryFile()
                        + " to a safe place off this machine. It restores and decrypts every backup.");
            }
        }
        warnings.forEach(warning -> out.println("\nwarning: " + warning));
    }
}
