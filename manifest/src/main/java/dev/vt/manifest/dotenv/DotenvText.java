package dev.vt.manifest.dotenv;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes a file as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark, with any line ending. */
final class DotenvText {
    private static final String SAVE_AS_UTF8 = "save the file as UTF-8";

    private DotenvText() {}

    /** Returns the text with LF line endings and no byte order mark. */
    static String decode(byte[] file) {
        Charset charset = charset(file);
        CharBuffer chars = CharBuffer.allocate(file.length);
        boolean malformed =
                charset.newDecoder().decode(ByteBuffer.wrap(file), chars, true).isError();
        // Concatenated files have a byte order mark at the start of later lines too.
        String text = chars.flip().toString().replaceAll("\r\n?", "\n").replaceAll("(?md)^\uFEFF+", "");
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new DotenvException(
                    lineAt(text, nul), "has a NUL byte: the file is binary, or mixes encodings", SAVE_AS_UTF8);
        }
        if (malformed) {
            throw new DotenvException(lineAt(text, text.length()), "is not valid " + charset.name(), SAVE_AS_UTF8);
        }
        return text;
    }

    /** A file starts with an ASCII character, so UTF-16 without a byte order mark has a zero among its first two bytes. */
    private static Charset charset(byte[] file) {
        int first = file.length < 2 ? -1 : file[0] & 0xff;
        int second = file.length < 2 ? -1 : file[1] & 0xff;
        if (first == 0xff && second == 0xfe || second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xfe && second == 0xff || first == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    private static int lineAt(String text, int offset) {
        return 1 + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
    }
}
