package dev.vt.control.crypto.masterkey;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/**
 * Shamir's secret sharing over GF(2⁸). Each byte of the secret is a polynomial's value at 0, and each share holds its
 * value at the share's number. Fewer shares than the threshold reveal only the length. Pure.
 */
final class SecretSharing {
    /** x⁸ + x⁴ + x³ + x + 1, the field of AES. */
    private static final int REDUCTION = 0x1b;

    /**
     * One share.
     *
     * @param number the point at which the polynomials were evaluated, from 1
     */
    record Point(int number, byte[] value) {}

    private SecretSharing() {}

    /** Returns the shares in order, starting with number 1. The caller must wipe them. */
    static byte[][] split(byte[] secret, int threshold, int shares, SecureRandom random) {
        if (threshold < 1 || threshold > shares || shares > 255) {
            throw new IllegalArgumentException(threshold + " of " + shares + " shares");
        }
        byte[][] out = new byte[shares][secret.length];
        byte[] coefficients = new byte[threshold];
        for (int i = 0; i < secret.length; i++) {
            random.nextBytes(coefficients);
            coefficients[0] = secret[i];
            for (int number = 1; number <= shares; number++) {
                int sum = 0;
                for (int power = threshold - 1; power >= 0; power--) {
                    sum = times(sum, number) ^ (coefficients[power] & 0xff);
                }
                out[number - 1][i] = (byte) sum;
            }
        }
        Arrays.fill(coefficients, (byte) 0);
        return out;
    }

    /** Returns the secret, which the caller must wipe. Too few or mismatched shares give random bytes. */
    static byte[] combine(List<Point> points) {
        byte[] secret = new byte[points.getFirst().value().length];
        for (Point point : points) {
            int weight = 1;
            for (Point other : points) {
                if (other.number() != point.number()) {
                    weight = times(weight, times(other.number(), inverse(other.number() ^ point.number())));
                }
            }
            for (int i = 0; i < secret.length; i++) {
                secret[i] ^= (byte) times(point.value()[i] & 0xff, weight);
            }
        }
        return secret;
    }

    /** Multiplies in constant time, without tables or branches. */
    static int times(int a, int b) {
        int product = 0;
        int left = a;
        for (int bit = 0; bit < 8; bit++) {
            product ^= left & -(b >> bit & 1);
            left = (left << 1 ^ REDUCTION & -(left >> 7)) & 0xff;
        }
        return product;
    }

    /** a²⁵⁴, because a²⁵⁵ is 1. */
    static int inverse(int a) {
        int out = 1;
        for (int i = 0; i < 254; i++) {
            out = times(out, a);
        }
        return out;
    }
}
