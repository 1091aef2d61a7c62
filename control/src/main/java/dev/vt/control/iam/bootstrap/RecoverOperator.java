package dev.vt.control.iam.bootstrap;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;

/**
 * Implements {@code vt server recover-operator}, which creates a recovery code for an operator who lost access. It needs only
 * the data directory, so it works only locally; the server may be running. The server audits the creation and the use of
 * the code ({@link RecoveryAudit}).
 */
public final class RecoverOperator {
    private static final int OK = 0;
    private static final int FORBIDDEN = 3;
    private static final int NOT_FOUND = 4;

    private RecoverOperator() {}

    /** Writes a new code, and returns the path of its file. */
    public static Path writeCode(Path dataDir, Clock clock) throws IOException {
        return RecoveryCode.write(dataDir, clock, new SecureRandom());
    }

    /** Writes the code to a file, prints the file's path and returns the exit code. */
    public static int run(Path directory, PrintStream out, PrintStream err, Clock clock) {
        Path dataDir = directory.toAbsolutePath().normalize();
        if (!Files.exists(dataDir.resolve("server-id"))) {
            err.println("error: " + dataDir + " is not a server's data directory");
            return NOT_FOUND;
        }
        try {
            out.println(writeCode(dataDir, clock));
            return OK;
        } catch (IOException e) {
            err.println("error: only the owner of " + dataDir + " can create a recovery code: cannot write "
                    + e.getMessage());
            return FORBIDDEN;
        }
    }
}
