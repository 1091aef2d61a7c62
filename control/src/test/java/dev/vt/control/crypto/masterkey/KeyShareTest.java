package dev.vt.control.crypto.masterkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyShareTest {
    private static final SecureRandom RANDOM = new SecureRandom();

    @TempDir
    Path directory;

    /** Uses the examples of FIPS 197 sections 4.2 and 4.3, and the definition of the inverse. */
    @Test
    void theFieldIsThatOfAes() {
        assertThat(SecretSharing.times(0x57, 0x83)).isEqualTo(0xc1);
        assertThat(SecretSharing.times(0x57, 0x13)).isEqualTo(0xfe);
        for (int a = 1; a < 256; a++) {
            assertThat(SecretSharing.times(a, SecretSharing.inverse(a))).isEqualTo(1);
        }
    }

    @Test
    void anyThresholdOfTheSharesGivesTheSecretAndOneLessDoesNot() {
        byte[] secret = new byte[64];
        RANDOM.nextBytes(secret);
        for (int threshold = 2; threshold <= 5; threshold++) {
            byte[][] shares = SecretSharing.split(secret, threshold, 5, RANDOM);
            for (int chosen = 1; chosen < 1 << 5; chosen++) {
                List<SecretSharing.Point> points = new ArrayList<>();
                for (int i = 0; i < 5; i++) {
                    if ((chosen >> i & 1) == 1) {
                        points.add(new SecretSharing.Point(i + 1, shares[i]));
                    }
                }
                assertThat(Arrays.equals(SecretSharing.combine(points), secret))
                        .as(threshold + " needed, chosen " + Integer.toBinaryString(chosen))
                        .isEqualTo(points.size() >= threshold);
            }
        }
    }

    @Test
    void shareTextToleratesFormattingAndDetectsEachTypo() {
        byte[] value = new byte[61];
        RANDOM.nextBytes(value);
        KeyShare share = new KeyShare(-7, 2, 3, value);
        String text = share.text();
        assertThat(text.lines()).allMatch(line -> line.length() <= 40);
        String written = "# from the safe\n"
                + text.toLowerCase(Locale.ROOT)
                        .replace('0', 'o')
                        .replace('1', 'l')
                        .replace("-", " ");
        KeyShare read = KeyShare.parse(written, "it").getFirst();
        assertThat(read.value()).isEqualTo(value);
        assertThat(List.of(read.set(), read.threshold(), read.number())).containsExactly(-7, 2, 3);
        assertThatThrownBy(() -> KeyShare.parse(new KeyShare(-7, 2, 0, value).text(), "a forged one"))
                .as("its value would be the secret")
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(KeyShare.parse(text + text, "it")).hasSize(2);

        int begin = text.indexOf('\n') + 1;
        // The last character contains padding bits.
        for (int at = begin; at < text.length() - 2; at++) {
            char was = text.charAt(at);
            if (Character.isLetterOrDigit(was)) {
                String wrong = text.substring(0, at) + (was == 'A' ? 'B' : 'A') + text.substring(at + 1);
                assertThatThrownBy(() -> KeyShare.parse(wrong, "the safe"))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("the safe")
                        .hasMessageNotContaining(text.substring(begin, begin + 4));
            }
        }
        assertThatThrownBy(() -> KeyShare.parse("", "nothing")).hasMessageContaining("no share found in nothing");
        assertThat(share.toString()).isEqualTo("KeyShare[3, redacted]");
    }

    private String command(int exit, Path keyset, ToIntFunction<MasterKeyCommand> action) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = action.applyAsInt(new MasterKeyCommand(keyset, print, print, prefix -> prefix + "_2", RANDOM));
        assertThat(code).as(out.toString(StandardCharsets.UTF_8)).isEqualTo(exit);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String split(int exit, Path keyset, int threshold, String... names) {
        List<Path> files = Stream.of(names).map(directory::resolve).toList();
        return command(exit, keyset, keys -> keys.split(files, threshold));
    }

    private String combine(int exit, Path keyset, String input, String... sources) {
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return command(exit, keyset, keys -> keys.combine(List.of(sources), in));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void aKeysetComesBackFromTwoOfThreeShares() throws Exception {
        Path key = directory.resolve("master.key");
        MasterKeyFile before = MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_1", RANDOM);
        command(0, key, MasterKeyCommand::add);
        MasterKeyFile both = MasterKeyFile.open(key);
        String printed = split(0, key, 2, "a", "b", "c");
        assertThat(printed).contains("restore mk_1 mk_2");
        for (String each : List.of("a", "b", "c")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(each))))
                    .isEqualTo("r--------");
            String share = Files.readString(directory.resolve(each));
            assertThat(printed).doesNotContain(share.lines().toList().get(3));
        }

        assertThat(combine(0, key, "", file("a"), file("b"))).as("a drill").contains("match the keys of");
        Files.delete(key);
        assertThat(combine(2, key, "", file("a"), file("a"))).contains("requires 2 different shares");
        assertThat(key).doesNotExist();
        combine(0, key, Files.readString(directory.resolve("c")), file("b"), "-");
        assertThat(MasterKeyFile.open(key).holdsTheSameAs(both)).isTrue();
        assertThat(MasterKeyFile.open(key).primaryKeyId()).isEqualTo(before.primaryKeyId());
    }

    @Test
    void nothingIsOverwritten() throws Exception {
        Path key = directory.resolve("master.key");
        MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_1", RANDOM);
        split(0, key, 3, "a", "b", "c");
        split(0, key, 2, "d", "e");
        assertThat(split(2, key, 2, "a", "f")).contains("new file");
        assertThat(directory.resolve("f")).doesNotExist();
        split(2, key, 2, "f", "f");
        split(2, key, 2, "f");
        split(2, key, 1, "f", "g");
        assertThat(combine(2, key, "", file("a"), file("d"))).contains("different sets");
        combine(2, key, "");

        Files.delete(key);
        MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_9", RANDOM);
        assertThat(combine(5, key, "", file("d"), file("e"))).contains("nothing was changed");
        assertThat(MasterKeyFile.open(key).primaryKeyId()).isEqualTo("mk_9");
    }
}
