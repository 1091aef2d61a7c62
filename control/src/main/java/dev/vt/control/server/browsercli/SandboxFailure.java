package dev.vt.control.server.browsercli;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The known reasons why the sandbox cannot start. bubblewrap exits with 1 for all of them, so only its message tells them apart. */
enum SandboxFailure {
    NOT_INSTALLED("^bwrap is not installed", "Install it on the server: sudo apt-get install bubblewrap"),
    NO_SETPRIV("^setpriv is not installed", "Install it on the server: sudo apt-get install util-linux"),
    TOO_OLD("Unknown option", "The server needs bubblewrap 0.8 or later; check with: bwrap --version"),
    READ_ONLY_SYSCTLS(
            "max_user_namespaces: Read-only",
            "The server needs a writable /proc/sys/user, which a container or ProtectKernelTunables=yes takes away;"
                    + " check with: systemctl cat vt-server"),
    FILTERED_SYSTEM_CALL(
            "Function not implemented|mkdir parents.*Bad file descriptor",
            "A system call filter blocks bubblewrap, as RestrictSUIDSGID=yes does; check with: systemctl cat vt-server"),
    NO_USER_NAMESPACES(
            "new namespace|uid map|RTM_NEWADDR",
            "The server's user must be allowed to create user namespaces; check with: sysctl -e user.max_user_namespaces"
                    + " kernel.unprivileged_userns_clone kernel.apparmor_restrict_unprivileged_userns");

    private final Pattern message;
    private final String fix;

    SandboxFailure(String message, String fix) {
        this.message = Pattern.compile(message);
        this.fix = fix;
    }

    /** Returns the message for the user: the cause, and the fix if the cause is a known one. */
    static String explain(String cause) {
        return "The server cannot start the CLI's sandbox: " + cause.replaceFirst("\\.$", "") + ". "
                + Arrays.stream(values())
                        .filter(failure -> failure.message.matcher(cause).find())
                        .map(failure -> failure.fix)
                        .findFirst()
                        .orElse("An operator can see the server's log with: journalctl -u vt-server");
    }
}
