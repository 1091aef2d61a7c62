package dev.vt.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.backup.BackupException.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts as restic 0.14 prints them. */
class ResticErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fatal: wrong password or no key found | KEY_UNAVAILABLE
            Save(<data/1a2b>) returned error, retrying after 1s: write /mnt/x: no space left on device | STORE_FULL
            Fatal: unable to open config file: Stat: The AWS Access Key Id you provided does not exist in our records. | STORE_CREDENTIALS
            Fatal: create repository at s3:x failed: client.BucketExists: Access Denied. | STORE_CREDENTIALS
            Fatal: unable to open config file: Stat: Get "http://127.0.0.1:1/": dial tcp 127.0.0.1:1: connect: connection refused | STORE_UNREACHABLE
            Fatal: Stat: Get "https://s3.test/": x509: certificate signed by unknown authority | STORE_UNREACHABLE
            Load(<data/1a2b>) returned error: 500 Internal Server Error | STORE_UNREACHABLE
            Fatal: Stat: Get "https://s3.test/b": EOF | STORE_UNREACHABLE
            Load(<data/1a2b>) returned error, retrying after 1s: unexpected EOF | STORE_UNREACHABLE
            Fatal: Stat: Get "https://s3.test/b": dial tcp 192.0.2.1:443: i/o timeout | STORE_UNREACHABLE
            Fatal: Get "https://s3.test/b": net/http: request canceled (Client.Timeout exceeded while awaiting headers) | STORE_UNREACHABLE
            Fatal: Get "https://forbidden/b": dial tcp: lookup forbidden on 127.0.0.53:53: no such host | STORE_UNREACHABLE
            Fatal: the index and the packs thereof are damaged | ENGINE_FAILED
            panic: something else | ENGINE_FAILED
            """)
    void errorOutputMapsToAProblem(String printed, Problem problem) {
        assertThat(ResticErrors.problem(printed)).isEqualTo(problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"homeoffice", "eof", "timeout", "forbidden", "slowdown", "x509", "unreachable", "storagefull"})
    void theNameOfABucketOrHostIsNotAReason(String name) {
        String printed = "Fatal: unable to open config file: Stat: The specified key does not exist.\n"
                + "Is there a repository at the following location?\ns3:https://" + name + ".test/" + name + "\n";

        assertThat(ResticErrors.problem(printed)).isEqualTo(Problem.ENGINE_FAILED);
        assertThat(ResticErrors.isRepositoryMissing(printed)).isTrue();
    }

    @Test
    void noRepositoryIsNoFailure() {
        assertThat(ResticErrors.isRepositoryMissing(
                        "Fatal: unable to open config file: stat /x/config: no such file or directory\n"
                                + "Is there a repository at the following location?\n/x"))
                .isTrue();
        assertThat(ResticErrors.isRepositoryMissing(
                        "Fatal: unable to open config file: Stat: Head \"http://127.0.0.1:1/bucket/x/config\":"
                                + " dial tcp 127.0.0.1:1: connect: connection refused\n"
                                + "Is there a repository at the following location?\ns3:http://127.0.0.1:1/bucket/x"))
                .isFalse();
        assertThat(ResticErrors.isRepositoryMissing("Fatal: wrong password or no key found"))
                .isFalse();
    }
}
