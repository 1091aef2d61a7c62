package dev.vt.control.crypto.masterkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.IdSource;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterKeyFileTest {
    private static final byte[] CONTEXT = Sealing.context("test", "a");

    private final AtomicInteger count = new AtomicInteger();
    private final IdSource ids = prefix -> prefix + "_" + count.incrementAndGet();

    @TempDir
    Path directory;

    @Test
    void wrapsAndUnwrapsAcrossRestarts() throws Exception {
        Path file = directory.resolve("keys/master.json");
        MasterKeyFile first = MasterKeyFile.createIfAbsent(file, ids, new SecureRandom());
        byte[] wrapped = first.wrap("a data key".getBytes(StandardCharsets.UTF_8), CONTEXT);
        MasterKeyFile second = MasterKeyFile.createIfAbsent(file, ids, new SecureRandom());
        assertThat(second.unwrap(first.primaryKeyId(), wrapped, CONTEXT))
                .asString()
                .isEqualTo("a data key");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("r--------");
        assertThat(second.toString()).isEqualTo("MasterKeyFile[primary=mk_1]");
    }

    private String command(int exit, Path keyset, ToIntFunction<MasterKeyCommand> action) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = action.applyAsInt(new MasterKeyCommand(keyset, print, print, ids, new SecureRandom()));
        assertThat(code).as(out.toString(StandardCharsets.UTF_8)).isEqualTo(exit);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Rotates the key on two servers as an operator does. Data wrapped by the old key stays readable throughout. */
    @Test
    void aKeyIsAddedTakenToAnotherServerAndUsed() {
        Path one = directory.resolve("one");
        Path two = directory.resolve("two");
        MasterKeyFile before = MasterKeyFile.createIfAbsent(one, ids, new SecureRandom());
        before.save(two);
        byte[] wrapped = before.wrap(new byte[32], CONTEXT);
        assertThat(command(0, one, MasterKeyCommand::add)).isEqualTo("mk_2\n");
        assertThat(command(0, one, MasterKeyCommand::list)).isEqualTo("mk_1  primary\nmk_2\n");
        command(4, two, keys -> keys.use("mk_2"));
        assertThat(command(0, two, keys -> keys.addFrom(one))).isEqualTo("mk_2\n");
        command(0, one, keys -> keys.use("mk_2"));
        MasterKeyFile now = MasterKeyFile.open(one);
        assertThat(now.primaryKeyId()).isEqualTo("mk_2");
        assertThat(now.unwrap("mk_1", wrapped, CONTEXT)).isEqualTo(new byte[32]);
        assertThat(MasterKeyFile.open(two).unwrap("mk_2", now.wrap(new byte[32], CONTEXT), CONTEXT))
                .isEqualTo(new byte[32]);

        Path retired = directory.resolve("retired");
        command(2, one, keys -> keys.retire("mk_2", retired));
        command(4, one, keys -> keys.retire("mk_7", retired));
        command(5, one, keys -> keys.retire("mk_1", two));
        command(0, one, keys -> keys.retire("mk_1", retired));
        assertThat(command(0, one, MasterKeyCommand::list)).isEqualTo("mk_2  primary\n");
        assertThatThrownBy(() -> MasterKeyFile.open(one).unwrap("mk_1", wrapped, CONTEXT))
                .isInstanceOf(MasterKeyUnavailableException.class);
        command(0, one, keys -> keys.addFrom(retired));
        assertThat(MasterKeyFile.open(one).unwrap("mk_1", wrapped, CONTEXT)).isEqualTo(new byte[32]);
        command(4, directory.resolve("none"), MasterKeyCommand::list);
    }

    @Test
    void anotherContextOrKeyDoesNotOpen() {
        MasterKeyFile one = MasterKeyFile.createIfAbsent(directory.resolve("one"), ids, new SecureRandom());
        MasterKeyFile two =
                MasterKeyFile.createIfAbsent(directory.resolve("two"), prefix -> "mk_1", new SecureRandom());
        byte[] wrapped = one.wrap(new byte[32], CONTEXT);
        assertThatThrownBy(() -> one.unwrap("mk_1", wrapped, Sealing.context("testa", "")))
                .isInstanceOf(SealBrokenException.class);
        assertThatThrownBy(() -> two.unwrap("mk_1", wrapped, CONTEXT)).isInstanceOf(SealBrokenException.class);
        assertThatThrownBy(() -> one.unwrap("mk_9", wrapped, CONTEXT))
                .isInstanceOf(MasterKeyUnavailableException.class);
    }

    @Test
    void aFileThatOthersCanReadIsRefused() throws Exception {
        Path file = directory.resolve("master");
        MasterKeyFile.createIfAbsent(file, ids, new SecureRandom());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        assertThatThrownBy(() -> MasterKeyFile.open(file))
                .isInstanceOf(MasterKeyUnavailableException.class)
                .hasMessageContaining("0400");
    }

    @Test
    void aFileThatIsNoKeysetIsRefusedWithoutQuotingIt() throws Exception {
        Path file = directory.resolve("master");
        Files.writeString(file, "{\"keys\": hunter2");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        assertThatThrownBy(() -> MasterKeyFile.open(file))
                .isInstanceOf(MasterKeyUnavailableException.class)
                .hasNoCause()
                .hasMessageNotContaining("hunter2");
    }

    /** After switching to a program, the file contains no key material. */
    @Test
    void aProgramPrintsTheKeysOnceItHasShownThatItHasThem() throws Exception {
        Path file = directory.resolve("master");
        MasterKeyFile first = MasterKeyFile.createIfAbsent(file, ids, new SecureRandom());
        byte[] wrapped = first.wrap(new byte[32], CONTEXT);
        Path sealed = directory.resolve("sealed");
        first.save(sealed);
        Path other = directory.resolve("other");
        MasterKeyFile.createIfAbsent(other, prefix -> "mk_1", new SecureRandom());

        assertThat(command(3, file, keys -> keys.sourceProgram(List.of("/bin/cat", other.toString()))))
                .contains("prints master keys that differ");
        assertThat(command(3, file, keys -> keys.sourceProgram(List.of("/bin/false"))))
                .contains("exited with code 1");
        assertThat(command(3, file, keys -> keys.sourceProgram(List.of("/bin/echo", "hunter2"))))
                .doesNotContain("hunter2");
        command(2, file, keys -> keys.sourceProgram(List.of("cat", sealed.toString())));
        assertThat(Files.readString(file)).contains("keys");

        command(0, file, keys -> keys.sourceProgram(List.of("/bin/cat", sealed.toString())));
        assertThat(Files.readString(file)).isEqualTo("{\"command\":[\"/bin/cat\",\"" + sealed + "\"]}");
        assertThat(MasterKeyFile.createIfAbsent(file, ids, new SecureRandom()).unwrap("mk_1", wrapped, CONTEXT))
                .isEqualTo(new byte[32]);
        command(5, file, MasterKeyCommand::add);

        command(0, file, MasterKeyCommand::sourceFile);
        Files.delete(sealed);
        assertThat(MasterKeyFile.open(file).unwrap("mk_1", wrapped, CONTEXT)).isEqualTo(new byte[32]);
    }

    @Test
    void aProgramThatHangsIsEndedWithItsChildren() {
        KeysetProgram hanging = new KeysetProgram(List.of("/bin/sh", "-c", "sleep 1000 & wait"));
        assertThatThrownBy(() -> hanging.run(Duration.ofMillis(200)))
                .isInstanceOf(MasterKeyUnavailableException.class)
                .hasMessageContaining("/bin/sh");
    }

    @Test
    void outputOfAProgramThatExitsAtOnceIsRead() {
        KeysetProgram quick = new KeysetProgram(List.of("/bin/echo", "-n", "keys"));
        for (int run = 0; run < 200; run++) {
            assertThat(quick.run()).asString(StandardCharsets.UTF_8).isEqualTo("keys");
        }
    }
}
