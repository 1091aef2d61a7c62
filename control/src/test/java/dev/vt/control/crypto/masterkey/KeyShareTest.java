package dev.vt.control.crypto.masterkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyShareTest {
    private static final SecureRandom RANDOM = new SecureRandom();

    @TempDir
    Path directory;

    /** Of FIPS 197 §4.2 and §4.3, and the field's own law. */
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
    void aShareIsReadAsPeopleWriteItAndEachWrongCharacterIsNoticed() {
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
        // The last character holds bits that mean nothing.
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
        assertThatThrownBy(() -> KeyShare.parse("", "nothing")).hasMessageContaining("no share in nothing");
        assertThat(share.toString()).isEqualTo("KeyShare[3, redacted]");
    }

    private String command(int exit, String input, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> args = new ArrayList<>(List.of("keys"));
        args.addAll(List.of(words));
        int code = MasterKeyCommand.run(
                args.toArray(String[]::new),
                Path::toAbsolutePath,
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                print,
                print,
                prefix -> prefix + "_2",
                RANDOM);
        assertThat(code).as(out.toString(StandardCharsets.UTF_8)).isEqualTo(exit);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void aKeysetComesBackFromTwoOfThreeShares() throws Exception {
        Path key = directory.resolve("master.key");
        MasterKeyFile before = MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_1", RANDOM);
        command(0, "", "add", "--data-dir", key.toString());
        MasterKeyFile both = MasterKeyFile.open(key);
        String printed = command(
                0, "", "split", "--data-dir", key.toString(), "--to", file("a"), "--to", file("b"), "--to", file("c"));
        assertThat(printed).contains("restore mk_1 mk_2");
        for (String each : List.of("a", "b", "c")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(each))))
                    .isEqualTo("r--------");
            String share = Files.readString(directory.resolve(each));
            assertThat(printed).doesNotContain(share.lines().toList().get(3));
        }

        assertThat(command(0, "", "combine", "--data-dir", key.toString(), "--from", file("a"), "--from", file("b")))
                .as("a drill")
                .contains("give the keys of");
        Files.delete(key);
        assertThat(command(2, "", "combine", "--data-dir", key.toString(), "--from", file("a"), "--from", file("a")))
                .contains("takes 2 different shares");
        assertThat(key).doesNotExist();
        command(
                0,
                Files.readString(directory.resolve("c")),
                "combine",
                "--data-dir",
                key.toString(),
                "--from",
                file("b"),
                "--from",
                "-");
        assertThat(MasterKeyFile.open(key).holdsTheSameAs(both)).isTrue();
        assertThat(MasterKeyFile.open(key).primaryKeyId()).isEqualTo(before.primaryKeyId());
    }

    @Test
    void nothingIsOverwrittenAndNoShareIsAnArgument() throws Exception {
        Path key = directory.resolve("master.key");
        MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_1", RANDOM);
        String dir = key.toString();
        command(
                0,
                "",
                "split",
                "--data-dir",
                dir,
                "--threshold",
                "3",
                "--to",
                file("a"),
                "--to",
                file("b"),
                "--to",
                file("c"));
        command(0, "", "split", "--data-dir", dir, "--to", file("d"), "--to", file("e"));
        assertThat(command(2, "", "split", "--data-dir", dir, "--to", file("a"), "--to", file("f")))
                .contains("new file");
        assertThat(directory.resolve("f")).doesNotExist();
        command(2, "", "split", "--data-dir", dir, "--to", file("f"), "--to", file("f"));
        command(2, "", "split", "--data-dir", dir, "--to", file("f"));
        command(2, "", "split", "--data-dir", dir, "--threshold", "1", "--to", file("f"), "--to", file("g"));
        assertThat(command(2, "", "combine", "--data-dir", dir, "--from", file("a"), "--from", file("d")))
                .contains("different sets");
        assertThat(command(2, "", "combine", "--data-dir", dir, "vt-share:SECRET"))
                .doesNotContain("SECRET");
        command(2, "", "combine", "--data-dir", dir);

        Files.delete(key);
        MasterKeyFile.createIfAbsent(key, prefix -> prefix + "_9", RANDOM);
        assertThat(command(5, "", "combine", "--data-dir", dir, "--from", file("d"), "--from", file("e")))
                .contains("nothing is changed");
        assertThat(MasterKeyFile.open(key).primaryKeyId()).isEqualTo("mk_9");
    }
}
