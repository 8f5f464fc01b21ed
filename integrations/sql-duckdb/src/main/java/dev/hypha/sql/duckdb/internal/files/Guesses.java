package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.text.internal.DecimalSign;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the files that a query leaves out could change about its columns.
///
/// @param names those that the query may use as columns, in lower case; empty if it takes all
/// @param keys the columns whose values come from the paths, and which are thus known for all files
/// @param isAlone see [Demand#isAlone]
record Guesses(FileTable table, Optional<Set<String>> names, Collection<String> keys, boolean isAlone) {
    private static final int NAMES_MAX = 8;

    private boolean isUsed(String key) {
        return !keys.contains(key) && names.map(all -> all.contains(key)).orElse(true);
    }

    private boolean isDeclared(String key) {
        return table.columns().stream()
                .anyMatch(each -> each.name().toLowerCase(Locale.ROOT).equals(key));
    }

    /// Whether the table declares columns, and the query names no others.
    boolean areDeclared() {
        return !table.columns().isEmpty()
                && names.filter(all -> all.stream().filter(this::isUsed).allMatch(this::isDeclared))
                        .isPresent();
    }

    /// Whether some files say all that matters about declared columns. One that they lack may be in no file.
    boolean areSettledBy(TableFacts some) {
        return untyped(some).isEmpty()
                && unsigned(some).isEmpty()
                && some.keys().toList().containsAll(names.orElseThrow());
    }

    /// Continues a note with each guess and its remedy; empty if there is none.
    List<String> of(TableFacts some) {
        List<String> all = new ArrayList<>();
        String declare =
                some.texts().isEmpty() ? "" : " (declare the columns with sql.columns, --columns or withColumns)";
        if (!untyped(some).isEmpty()) {
            all.add("the types of " + listed(untyped(some)) + declare);
        }
        if (!unsigned(some).isEmpty()) {
            all.add("the decimal sign of " + listed(unsigned(some))
                    + " (set the option decimal=point or decimal=comma)");
        }
        Set<String> present = some.keys().collect(Collectors.toSet());
        Set<String> absent = names.stream()
                .flatMap(Set::stream)
                .filter(each -> !present.contains(each))
                .collect(Collectors.toCollection(TreeSet::new));
        if (names.isEmpty()) {
            all.add("that other files have no further columns (declare those, or name the columns in the query)");
        } else if (!absent.isEmpty()) {
            all.add("that no other file has a column " + listed(absent)
                    + " (if one has, declare it with sql.columns, --columns or withColumns)");
        }
        return all;
    }

    /// A declaration does not change the type that a file of Parquet has.
    private Set<String> untyped(TableFacts some) {
        return used(Stream.concat(
                some.stored().stream().map(TableColumn::key),
                some.texts().stream().filter(each -> each.declared().isEmpty()).map(ColumnFacts::lowerName)));
    }

    private Set<String> unsigned(TableFacts some) {
        return used(some.texts().stream().filter(this::dependsOnOtherSigns).map(ColumnFacts::lowerName));
    }

    /// Other files decide on `1.250`. Such a number may also be on another node, and wait for the evidence of this one.
    private boolean dependsOnOtherSigns(ColumnFacts part) {
        DecimalSign numbers = ColumnFacts.numbersOf(List.of(part));
        boolean isOpen = numbers.proven().isEmpty() && (numbers.hasThousandsWith('.') || numbers.hasThousandsWith(','));
        return part.isNumeric() && TableSigns.isShared(part) && (isOpen || !isAlone);
    }

    private Set<String> used(Stream<String> all) {
        return all.filter(this::isUsed).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String listed(Set<String> all) {
        return all.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    }
}
