package dev.vt.cli.node;

/** The shell command that adds a machine to a cluster. */
public final class JoinCommand {
    private JoinCommand() {}

    /**
     * The shell's built-in {@code echo} keeps the token out of the process list.
     *
     * @param kind node, edge or server
     * @param server the gRPC address, {@code host:port}
     * @param fingerprint of the cluster's CA, with {@code sha256:}
     */
    public static String of(String token, String kind, String server, String fingerprint) {
        return "echo " + quoted(token) + " | sudo vt setup --join " + quoted(server) + " --fingerprint "
                + quoted(fingerprint) + " --token-file -" + (kind.equals("node") ? "" : " --" + kind);
    }

    /** Returns the word as the shell must read it. */
    public static String quoted(String word) {
        return word.matches("[\\w.:/@-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
