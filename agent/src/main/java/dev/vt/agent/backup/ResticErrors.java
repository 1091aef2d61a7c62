package dev.vt.agent.backup;

import dev.vt.agent.backup.BackupException.Problem;
import java.util.List;
import java.util.Locale;

/**
 * What restic means by what it prints. Up to 0.16 its exit codes tell no two failures apart, so its words have to; pure, and the only place
 * that knows them.
 */
final class ResticErrors {
    private record Sign(Problem problem, List<String> words) {}

    /** The first that fits. */
    private static final List<Sign> SIGNS = List.of(
            new Sign(Problem.STORE_BUSY, List.of("repository is already locked")),
            new Sign(Problem.KEY_UNAVAILABLE, List.of("wrong password or no key found", "no key could be found")),
            new Sign(
                    Problem.STORE_FULL,
                    List.of(
                            "no space left",
                            "disk quota exceeded",
                            "insufficient storage",
                            "storagefull",
                            "quotaexceeded",
                            "quota exceeded")),
            new Sign(
                    Problem.STORE_CREDENTIALS,
                    List.of(
                            "access denied",
                            "accessdenied",
                            "invalidaccesskeyid",
                            "access key id you provided does not exist",
                            "signaturedoesnotmatch",
                            "signature we calculated does not match",
                            "permission denied",
                            "forbidden")),
            new Sign(
                    Problem.STORE_UNREACHABLE,
                    List.of(
                            "connection refused",
                            "connection reset",
                            "no such host",
                            "i/o timeout",
                            "timeout",
                            "unreachable",
                            "no route to host",
                            "server misbehaving",
                            "x509",
                            "tls:",
                            "eof",
                            "bucket does not exist",
                            "internal error",
                            "internal server error",
                            "service unavailable",
                            "slowdown",
                            "reduce your request rate")));

    private ResticErrors() {}

    static Problem problem(String printed) {
        String text = printed.toLowerCase(Locale.ROOT);
        for (Sign sign : SIGNS) {
            if (sign.words().stream().anyMatch(text::contains)) {
                return sign.problem();
            }
        }
        return Problem.ENGINE_FAILED;
    }

    /** Whether there is no repository, as opposed to one that does not open: restic asks the same question of a store that is away. */
    static boolean saysThereIsNone(String printed) {
        return problem(printed) == Problem.ENGINE_FAILED
                && printed.contains("Is there a repository at the following location");
    }

    /** Whether it asks again a store that does not know its credential, or gives it no right. */
    static boolean saysThatItIsRefused(String printed) {
        return printed.contains("retrying after") && problem(printed) == Problem.STORE_CREDENTIALS;
    }
}
