package dev.vt.control.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.backup.format.FileCipher;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.kernel.Digests;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;

class FileCipherTest {
    @Test
    void hasTheFormatOfTheBackupsOfEarlierReleases() throws GeneralSecurityException {
        byte[] key = Digests.sha256(new byte[1]);
        byte[] plain = {1, 2, 3};
        byte[] context = FileCipher.context("a");

        assertThat(context).containsExactly(0, 0, 0, 1, 97);
        assertThat(FileCipher.open(key, Sealing.seal(key, plain, context), context))
                .isEqualTo(plain);
        assertThat(Sealing.open(key, FileCipher.seal(key, plain, context), context, "chunk"))
                .isEqualTo(plain);
    }
}
