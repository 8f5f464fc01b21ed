package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.text.internal.DecimalSign;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides on the decimal signs of a table. Files with one separator count as one file, unless their numbers show that
/// they come from different writers.
final class TableSigns {
    /// How some files of a column are read.
    ///
    /// @param isShared false if this is what a file says by itself
    /// @param fits whether all their numbers can be read so
    record Decision(List<ColumnFacts> parts, DecimalSign.Reading reading, boolean isShared, boolean fits) {
        static Decision of(List<ColumnFacts> parts, Optional<Character> ofOthers, boolean isShared) {
            DecimalSign numbers = ColumnFacts.numbersOf(parts);
            DecimalSign.Reading reading = parts.getFirst().reading(numbers, ofOthers);
            return new Decision(
                    parts,
                    reading,
                    isShared,
                    reading.sign().filter(numbers::allows).isPresent());
        }

        static Decision alone(ColumnFacts part) {
            return of(List.of(part), part.signs().ofOthers(), false);
        }

        /// Whether each file can be read alone, and together they cannot, or only against what one of them shows.
        boolean contradictsFiles() {
            return fits
                    ? parts.stream().anyMatch(this::overrules)
                    : parts.stream().map(Decision::alone).allMatch(Decision::fits);
        }

        /// Whether it gives a number another value than its file does alone.
        boolean changes(ColumnFacts part) {
            return !reading.sign().equals(part.ownReading().sign())
                    && (hasThousands(part, '.') || hasThousands(part, ','));
        }

        /// A file without evidence reads 2.400 as a fraction, which other files may correct.
        private boolean overrules(ColumnFacts part) {
            return changes(part)
                    && part.ownReading()
                            .sign()
                            .filter(own -> part.signs().ofOthers().isPresent() || hasThousands(part, own))
                            .isPresent();
        }

        private static boolean hasThousands(ColumnFacts part, char sign) {
            return ColumnFacts.numbersOf(List.of(part)).hasThousandsWith(sign);
        }

        /// Also names the option for a number that other files may have made a thousand.
        Optional<String> doubt() {
            boolean mayBeOverruled = isShared
                    && reading.sign()
                            .filter(ColumnFacts.numbersOf(parts)::hasThousandsWith)
                            .isPresent();
            return reading.doubt()
                    .map(doubt ->
                            doubt + (mayBeOverruled ? ", or decimal-by=file for files of different writers" : ""));
        }

        /// The file with the number that the doubt names, or that does not fit.
        String file() {
            return parts.stream()
                    .filter(each -> reading.doubt()
                            .map(doubt ->
                                    each.signs().numbers().stream().anyMatch(it -> doubt.contains("'" + it + "'")))
                            .orElseGet(() -> !alone(each).fits))
                    .findFirst()
                    .orElse(parts.getFirst())
                    .file();
        }
    }

    private final Map<String, List<Decision>> decisions = new HashMap<>();
    private final Set<String> contradictory = new HashSet<>();

    /// @param isByFile whether no file may learn from another
    TableSigns(List<ColumnFacts> all, boolean isByFile) {
        Map<Character, Map<String, List<ColumnFacts>>> bySeparator = new LinkedHashMap<>();
        for (ColumnFacts each : all) {
            if (isByFile || !isShared(each)) {
                add(Decision.alone(each));
            } else {
                bySeparator
                        .computeIfAbsent(each.signs().separator(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(each.lowerName(), _ -> new ArrayList<>())
                        .add(each);
            }
        }
        bySeparator.values().forEach(columns -> decide(columns.values()));
    }

    /// Whether the options of a file leave its decimal sign to the table.
    static boolean isShared(ColumnFacts part) {
        return !part.signs().isByFile() && part.signs().chosen().isEmpty();
    }

    private void decide(Collection<List<ColumnFacts>> columns) {
        Optional<Character> ofOthers = columns.stream()
                .filter(parts -> parts.stream().allMatch(each -> each.is(Kind.NUMBER)))
                .flatMap(parts -> ColumnFacts.numbersOf(parts).proven().stream())
                .findFirst();
        List<Decision> shared = columns.stream()
                .filter(parts -> parts.stream().allMatch(ColumnFacts::isNumeric))
                .map(parts -> Decision.of(parts, ofOthers, true))
                .toList();
        if (shared.stream().noneMatch(Decision::contradictsFiles)) {
            shared.forEach(this::add);
            return;
        }
        for (Decision each : shared) {
            each.parts.stream().map(Decision::alone).forEach(this::add);
            if (each.contradictsFiles() || each.parts.stream().anyMatch(each::changes)) {
                contradictory.add(each.parts.getFirst().lowerName());
            }
        }
    }

    private void add(Decision decision) {
        decisions
                .computeIfAbsent(decision.parts.getFirst().lowerName(), _ -> new ArrayList<>())
                .add(decision);
    }

    /// Those for all files of a column of numbers.
    List<Decision> of(String column) {
        return decisions.getOrDefault(column, List.of());
    }

    /// Whether the files of a column contradict each other.
    boolean isContradictory(String column) {
        return contradictory.contains(column);
    }
}
