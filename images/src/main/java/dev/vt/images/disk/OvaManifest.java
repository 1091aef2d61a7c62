package dev.vt.images.disk;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The checksums in the {@code .mf} file of an OVA, with lines such as {@code SHA256(disk.vmdk)= 9f86…}. */
record OvaManifest(List<Checksum> checksums) {
    static final List<String> ALGORITHMS = List.of("SHA-1", "SHA-256", "SHA-512");

    /** OpenSSL 3 writes {@code SHA2-256}. */
    private static final Pattern LINE =
            Pattern.compile("(?i)SHA(?:2?-)?(1|256|512)\\s*\\((.{1,1024})\\)\\s*=\\s*([0-9a-f]{40,128})");

    /** @param algorithm one of {@link #ALGORITHMS} */
    record Checksum(String algorithm, String file, String hex) {}

    OvaManifest {
        checksums = List.copyOf(checksums);
    }

    /** @throws DiskException if a line is not a checksum, because the file that it covers would go unchecked */
    static OvaManifest parse(byte[] content) {
        List<Checksum> checksums = new ArrayList<>();
        String text = new String(content, StandardCharsets.UTF_8).replace("\ufeff", "");
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher parts = LINE.matcher(line);
            if (parts.matches()) {
                checksums.add(new Checksum(
                        "SHA-" + parts.group(1),
                        OvaReader.baseName(parts.group(2).strip()),
                        parts.group(3).toLowerCase(Locale.ROOT)));
            } else if (!line.isEmpty()) {
                throw new DiskException(
                        "the OVA's manifest has a line that is no SHA-1, SHA-256 or SHA-512 checksum: "
                                + Ovf.printable(line),
                        OvaReader.EXTRACT);
            }
        }
        return new OvaManifest(checksums);
    }

    List<String> algorithmsOf(String file) {
        return checksums.stream()
                .filter(checksum -> checksum.file().equals(file))
                .map(Checksum::algorithm)
                .distinct()
                .toList();
    }

    /** @param actual the checksums of the archive's files, by name and algorithm */
    void verify(Map<String, Map<String, String>> actual) {
        for (Checksum expected : checksums) {
            Map<String, String> found = actual.get(expected.file());
            String file = Ovf.printable(expected.file());
            if (found == null) {
                throw DiskException.damaged("the OVA lacks " + file + ", which its manifest lists");
            }
            if (!expected.hex().equals(found.get(expected.algorithm()))) {
                throw DiskException.damaged("the OVA is damaged: " + file + " does not match the "
                        + expected.algorithm() + " checksum in its manifest");
            }
        }
    }
}
