package dev.vt.control.crypto.masterkey;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/**
 * Shamir's scheme over GF(2⁸), byte by byte: each byte of the secret is a polynomial's value at 0, each share its value at the share's number.
 * Fewer shares than the threshold say nothing but the length. Pure.
 */
final class SecretSharing {
    /** x⁸ + x⁴ + x³ + x + 1, the field of AES. */
    private static final int REDUCTION = 0x1b;

    /** @param number from 1, where the polynomials were evaluated */
    record Point(int number, byte[] value) {}

    private SecretSharing() {}

    /** By number from 1; the caller wipes them. */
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

    /** Any threshold of them give the secret, fewer or others give noise; the caller wipes it. */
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

    /** Without tables and branches: what it takes does not depend on the values. */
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
