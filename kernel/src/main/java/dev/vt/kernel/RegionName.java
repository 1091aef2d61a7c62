package dev.vt.kernel;

import java.util.regex.Pattern;

/** The syntax of a region's name. The empty string stands for no region. */
public final class RegionName {
    public static final String PATTERN = "[a-z](?:[a-z0-9-]{0,30}[a-z0-9])?";
    public static final String RULE = "must be 1 to 32 lower-case letters, digits or dashes, starting with a letter";

    private static final Pattern VALID = Pattern.compile(PATTERN);

    private RegionName() {}

    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    public static boolean isValidOrEmpty(String name) {
        return name.isEmpty() || isValid(name);
    }
}
