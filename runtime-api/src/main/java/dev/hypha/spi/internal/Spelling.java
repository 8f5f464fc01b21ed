package dev.hypha.spi.internal;

import java.util.Arrays;

/// Measures how alike two words are, to find what a mistyped one was meant to be.
public final class Spelling {
    private Spelling() {}

    /// The Levenshtein distance: how many letters must be added, removed or replaced.
    public static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, i -> i);
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }
}
