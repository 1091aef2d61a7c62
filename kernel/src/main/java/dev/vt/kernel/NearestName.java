package dev.vt.kernel;

import java.util.Collection;
import java.util.Optional;

/**
 * Suggests a known name for a misspelled one. The Levenshtein distance must be at most three, and at most two thirds of
 * the length of the longer name.
 */
public final class NearestName {
    private static final int MAX_DISTANCE = 3;

    private NearestName() {}

    /**
     * Returns the closest of {@code known}, or empty if none is close enough. Ties go to the first in iteration order.
     */
    public static Optional<String> of(String wanted, Collection<String> known) {
        String best = null;
        int bestDistance = MAX_DISTANCE + 1;
        for (String candidate : known) {
            if (Math.abs(candidate.length() - wanted.length()) < bestDistance) {
                int distance = distance(wanted, candidate);
                if (distance < bestDistance && 3 * distance <= 2 * Math.max(wanted.length(), candidate.length())) {
                    best = candidate;
                    bestDistance = distance;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int substitution = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(substitution, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
