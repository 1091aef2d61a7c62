package dev.vt.manifest.secrets;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An error in a secrets file.
 *
 * @param line 1-based; 0 for an error of the whole bundle
 * @param key the line's key, if it is valid; no other part of the line is ever included
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SecretFinding(Code code, int line, @Nullable String key) {
    /** The error codes. Their lower-case names are part of the API. */
    public enum Code {
        NOT_UTF8,
        BOM,
        HEADER,
        UNSUPPORTED_VERSION,
        LINE_ENDING,
        KEY,
        DUPLICATE_KEY,
        CONTROL_CHAR,
        BASE64,
        TOO_LARGE,
        TOO_MANY_KEYS;

        public String code() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** Returns the message for users, without the location. */
    public String message() {
        return switch (code) {
            case NOT_UTF8 -> "is not UTF-8";
            case BOM -> "starts with a byte order mark";
            case HEADER -> "must start with the line \"" + SecretBundle.HEADER + "\"";
            case UNSUPPORTED_VERSION -> "uses a newer format than this version of vt supports";
            case LINE_ENDING -> "has a carriage return that is not part of a line ending";
            case KEY -> "must be KEY=VALUE; " + SecretBundle.KEY_RULE;
            case DUPLICATE_KEY -> "has a duplicate key";
            case CONTROL_CHAR -> "has a control character; write the value as base64:";
            case BASE64 -> "is not canonical base64 (RFC 4648 §4)";
            case TOO_LARGE ->
                "is too large (limits: 8 KiB per plain value, 64 KiB per decoded value, 256 KiB in total)";
            case TOO_MANY_KEYS -> "has more than 256 keys";
        };
    }
}
