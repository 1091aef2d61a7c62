package dev.vt.control.sites.remote;

import dev.vt.control.sites.host.HostEndpoint;

/** Explains the messages with which ssh and sudo refuse a command. */
public final class ConnectionFailures {
    public static final String NO_SUDO = "host_no_sudo";

    private ConnectionFailures() {}

    /** @param output the error output of an ssh that could not connect */
    public static Failure ofSsh(HostRunner.Target target, String output) {
        HostEndpoint endpoint = target.endpoint();
        if (output.contains("Host key verification failed") || output.contains("no matching host key type")) {
            return Failure.of(
                    Failure.HOST_KEY_CHANGED,
                    "host " + target.name() + " presents a different SSH host key than the pinned one",
                    "vt sites hosts check " + target.name());
        }
        if (output.contains("Permission denied (") || output.contains("Too many authentication failures")) {
            return Failure.of(
                    Failure.AUTHENTICATION,
                    "host " + target.name() + " does not accept vt's SSH key for user " + endpoint.sshUser(),
                    "on the host, as " + endpoint.sshUser() + ": mkdir -p ~/.ssh && echo '"
                            + target.key().publicKey() + "' >> ~/.ssh/authorized_keys");
        }
        return new Failure(
                Failure.UNREACHABLE,
                "cannot connect to host %s at %s port %d: %s"
                        .formatted(target.name(), endpoint.address(), endpoint.sshPort(), reason(output)),
                "check that the host is running and that its firewall admits this server, then run: vt sites hosts check "
                        + target.name(),
                true);
    }

    public static Failure noSudo(HostRunner.Target target) {
        String user = target.endpoint().sshUser();
        return Failure.of(
                NO_SUDO,
                "user " + user + " cannot use sudo without a password on host " + target.name(),
                "on the host, as root: apt-get install -y sudo && echo '" + user
                        + " ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/vt");
    }

    /** Omits what Ansible puts before the message of ssh. */
    private static String reason(String output) {
        return lastLine(output).replaceFirst("^.*(over|via) ssh: ", "");
    }

    /** Returns the last line that is not blank. */
    public static String lastLine(String output) {
        return output.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .reduce((first, second) -> second)
                .orElse("no response");
    }
}
