package dev.hypha.text.internal;

import java.util.regex.Pattern;

/// How spreadsheets begin a last row of sums.
public final class Totals {
    private static final Pattern LABEL = Pattern.compile("(?i)((grand )?totals?|sum(me)?|gesamt(summe|ergebnis)?):?");

    private Totals() {}

    public static boolean isLabel(String cell) {
        return LABEL.matcher(cell).matches();
    }
}
