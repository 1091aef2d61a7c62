package dev.vt.cli.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;

/** Detects which standard streams are terminals. */
public final class StandardStreams {
    private StandardStreams() {}

    /** Prefers the link in {@code /proc}, because the first call into the C library slows down the start of a command. */
    public static boolean isTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException noProcFileSystem) {
            return isatty(descriptor);
        }
    }

    private static boolean isatty(int descriptor) {
        try {
            return TerminalProvider.load("ffm")
                    .isSystemStream(List.of(SystemStream.Input, SystemStream.Output, SystemStream.Error)
                            .get(descriptor));
        } catch (IOException | LinkageError unsupportedSystem) {
            return false;
        }
    }
}
