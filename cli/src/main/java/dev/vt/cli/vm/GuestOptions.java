package dev.vt.cli.vm;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the cloud-init user data and the ISO of a VM that boots by firmware. */
@SuppressWarnings("NullAway.Init")
final class GuestOptions {
    @Option(
            names = "--user-data",
            paramLabel = "FILE",
            description = "File of cloud-init user data for a --firmware VM, or - for standard input; stored encrypted")
    private @Nullable String userData;

    @Option(names = "--no-user-data", description = "Remove the user data, or do not inherit that of the template")
    private boolean noUserData;

    @Option(
            names = "--iso",
            paramLabel = "FILE|URL|IMAGE",
            description = "ISO for the CD-ROM drive; the VM boots it unless its disk is bootable")
    private @Nullable String iso;

    boolean hasIso() {
        return iso != null;
    }

    /** A mistyped file name must not be looked up in a registry. */
    boolean importsIso(Session session) {
        return iso != null && (iso.toLowerCase(Locale.ROOT).endsWith(".iso") || DiskImports.isSource(session, iso));
    }

    /** Reads the user data, and imports the ISO if it is a file or URL. */
    void addTo(Session session, Map<String, Object> body, @Nullable String sha256) throws IOException {
        if (sha256 != null && !importsIso(session)) {
            throw invalid("--sha256 requires a file or URL to import", "remove --sha256");
        }
        if (userData != null && noUserData) {
            throw invalid("--user-data and --no-user-data are mutually exclusive", "remove one of them");
        }
        if (userData != null || noUserData) {
            body.put("user_data", userData == null ? "" : read(session, userData));
        }
        if (iso != null && importsIso(session)) {
            String image = DiskImports.iso(session, iso, sha256);
            session.note(Text.safe("to use it again without a new import: --iso " + image));
            body.put("iso", image);
        } else if (iso != null) {
            body.put("iso", iso);
        }
    }

    private static String read(Session session, String file) throws IOException {
        byte[] bytes;
        try (InputStream in = InputFiles.open(session, file)) {
            bytes = in.readNBytes(InputFiles.MAX_BYTES + 1);
        }
        if (bytes.length > InputFiles.MAX_BYTES) {
            throw invalid("--user-data: " + file + " is larger than 64 KiB", "check that this is the right file");
        }
        String text;
        try {
            text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw invalid("--user-data: " + file + " is not UTF-8 text", "save it as UTF-8, without compression");
        }
        if (text.replace("\uFEFF", "").isBlank()) {
            throw invalid("--user-data: " + file + " is empty", "to have no user data, use --no-user-data");
        }
        return text;
    }

    /** Windows PowerShell writes UTF-16 with a byte order mark. */
    private static Charset charset(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
