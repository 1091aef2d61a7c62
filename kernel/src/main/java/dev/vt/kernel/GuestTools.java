package dev.vt.kernel;

import java.util.List;

/** The commands that the guest's init provides in every instance; see {@code guest/src/tools.h}. */
public final class GuestTools {
    /** Init starts every command, so this path names init. */
    private static final String INIT = "/proc/self/exe";

    /** The exit code of an init that is older than these commands. */
    public static final int EXIT_UNSUPPORTED = 2;

    /** Waits for a signal. A task with this command is a rescue task: it has the private volumes of its process. */
    public static final List<String> IDLE = List.of(INIT, "--idle");

    private GuestTools() {}

    public static List<String> pack(String path) {
        return List.of(INIT, "--pack", path);
    }

    public static List<String> unpack(String path) {
        return List.of(INIT, "--unpack", path);
    }
}
