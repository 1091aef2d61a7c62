package dev.vt.kernel;

/** Formats an IPv6 address in its canonical text form (RFC 5952 section 4). */
public final class Rfc5952 {
    private static final int GROUPS = 8;

    private Rfc5952() {}

    /** Uses lower case without leading zeros, and {@code ::} for the first longest run of two or more zero groups. */
    public static String text(byte[] address) {
        int[] groups = new int[GROUPS];
        for (int i = 0; i < GROUPS; i++) {
            groups[i] = ((address[2 * i] & 0xff) << 8) | (address[2 * i + 1] & 0xff);
        }
        int zerosAt = -1;
        int zeros = 1;
        for (int start = 0; start < GROUPS; start++) {
            int end = start;
            while (end < GROUPS && groups[end] == 0) {
                end++;
            }
            if (end - start > zeros) {
                zerosAt = start;
                zeros = end - start;
            }
        }
        if (zerosAt < 0) {
            return hex(groups, 0, GROUPS);
        }
        return hex(groups, 0, zerosAt) + "::" + hex(groups, zerosAt + zeros, GROUPS);
    }

    private static String hex(int[] groups, int from, int to) {
        StringBuilder out = new StringBuilder();
        for (int i = from; i < to; i++) {
            out.append(i == from ? "" : ":").append(Integer.toHexString(groups[i]));
        }
        return out.toString();
    }
}
