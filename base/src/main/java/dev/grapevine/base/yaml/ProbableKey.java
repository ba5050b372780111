package dev.grapevine.base.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Which key was meant by one that there is not. */
public final class ProbableKey {
    /** So many letters may have one wrong. */
    private static final int LETTERS_FOR_A_SLIP = 5;

    /** More suggestions would not help. */
    private static final int MOST = 3;

    private ProbableKey() {}

    /**
     * The key that differs in the fewest letters, if these are few; else those that have the same name elsewhere, if these are few.
     *
     * @param known with dots between the parts of a key
     */
    public static Optional<String> of(String typed, Collection<String> known) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        int slips = Math.max(1, wanted.length() / LETTERS_FOR_A_SLIP);
        Optional<String> nearest = known.stream()
                .filter(key -> distance(wanted, key.toLowerCase(Locale.ROOT), slips) <= slips)
                .min(Comparator.comparingInt(key -> distance(wanted, key.toLowerCase(Locale.ROOT), slips)));
        List<String> elsewhere = known.stream()
                .filter(key -> last(key.toLowerCase(Locale.ROOT)).equals(last(wanted)))
                .toList();
        return nearest.or(() -> Optional.of(String.join(" or ", elsewhere))
                .filter(names -> !names.isEmpty() && elsewhere.size() <= MOST));
    }

    private static String last(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    /** Levenshtein's: how many letters must be put in, left out or exchanged to make one of the other. It stops counting above a limit. */
    private static int distance(String one, String other, int limit) {
        if (Math.abs(one.length() - other.length()) > limit) {
            return limit + 1;
        }
        int[] row = new int[other.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            int least = i;
            for (int j = 1; j < row.length; j++) {
                int exchanged = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(exchanged, Math.min(row[j - 1], row[j]) + 1);
                least = Math.min(least, row[j]);
            }
            if (least > limit) {
                return least;
            }
        }
        return row[other.length()];
    }
}
