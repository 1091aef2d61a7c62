package dev.vt.control.fleet.enrollment;

import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Set;

/**
 * Gives the master key to a joining server, once. A token alone is not enough, because any operator can create one
 * through the API: the owner of this server's data directory must also have granted it, with a file there (ADR 196).
 * Thread-safe.
 */
public final class MasterKeyGrants {
    static final String ACTION = "enrollment_token.master_key";

    private static final String PREFIX = "key-grant-";

    private final Path dataDir;
    private final EnrollmentTokens tokens;
    private final SystemMutations mutations;

    public MasterKeyGrants(Path dataDir, StateReader state, SystemMutations mutations) {
        this.dataDir = dataDir;
        this.tokens = new EnrollmentTokens(state, new SecureRandom());
        this.mutations = mutations;
    }

    /** Returns false if the operator keeps the key off the disk. It must then not be copied to another one. */
    public static boolean isPossible(Path dataDir) {
        return !MasterKeyFile.namesProgram(DataDir.masterKeyOf(dataDir));
    }

    /** Lets the holder of this token fetch the key, and deletes grants that are older than any valid token. */
    public static void grant(Path dataDir, String token, Instant now) throws IOException {
        try (DirectoryStream<Path> grants = Files.newDirectoryStream(dataDir, PREFIX + "*")) {
            for (Path old : grants) {
                if (Files.getLastModifiedTime(old).toInstant().isBefore(now.minus(EnrollmentDecider.MAX_LIFE))) {
                    Files.deleteIfExists(old);
                }
            }
        }
        Files.createFile(file(dataDir, token));
    }

    /**
     * Returns the content of {@code master.key}, after the audit record is committed. The token stays open for the
     * enrollment.
     *
     * @throws ProblemException {@code token_invalid}, unless the token is open, for a server, and has an unused grant
     */
    public synchronized byte[] redeem(String token, String remoteAddress) {
        Path grant = file(dataDir, token);
        if (!Files.exists(grant) || !isPossible(dataDir)) {
            throw new ProblemException(invalid());
        }
        SystemMutations.Outcome audited = mutations.onAnyServer("enrollment", draft -> {
            EnrollmentToken found = tokens.findBySecret(token).orElseThrow(() -> new ProblemException(invalid()));
            EnrollmentCommand enroll = new EnrollmentCommand.Consume(MemberKind.SERVER, "");
            if (EnrollmentDecider.decide(found.state(), enroll, draft.now()) instanceof Decision.Refused<?>) {
                throw new ProblemException(invalid());
            }
            // A follower may not have seen a revocation yet.
            draft.expect(found.key(), found.row().resourceVersion());
            Audit.allowed(
                    draft, Owner.NONE, AuditEntry.allowed(ACTION, found.row().id(), Set.of(), remoteAddress, ""));
        });
        if (audited instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        try {
            Files.delete(grant);
            return Files.readAllBytes(DataDir.masterKeyOf(dataDir));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot hand over the master key", e);
        }
    }

    private static Path file(Path dataDir, String token) {
        return dataDir.resolve(PREFIX + Digests.sha256Hex(token.getBytes(StandardCharsets.UTF_8)));
    }

    private static Problem invalid() {
        return Problem.of(ErrorCode.TOKEN_INVALID, "the token is used or expired, or cannot fetch the master key")
                .withHint("get a new command on a server: sudo vt setup --add-servers 1");
    }
}
