package dev.vt.distribution;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fails a command whose output did not reach its file, which a {@link PrintStream} does not report. */
final class OutputCheck {
    // The file types of inode(7).
    private static final int TYPE_MASK = 0xf000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xc000;

    private OutputCheck() {}

    /** @param target where {@code out} writes */
    static int exitCode(int own, PrintStream out, Path target, PrintStream err) {
        if (!out.checkError() || hasReader(target)) {
            return own;
        }
        err.println("error: cannot write standard output, so it is incomplete; the disk may be full");
        return own == 0 ? 1 : own;
    }

    /** A reader such as {@code head} may stop early on purpose. */
    private static boolean hasReader(Path target) {
        try {
            int type = (int) Files.getAttribute(target, "unix:mode") & TYPE_MASK;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }
}
