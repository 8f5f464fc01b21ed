package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts.Counts;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts.Trait;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The type of one column in all text files of a table, and what a user must know about it.
final class ColumnDecision {
    /// Each value has one of these. In a mix, the first is the most likely cause of a text.
    private static final List<Trait> CLASSES =
            List.of(Trait.WORD, Trait.QUOTED_DIGITS, Trait.CODE, Trait.BOOLEAN, Trait.NESTED, Trait.TIME, Trait.NUMBER);

    /// With more words for each number or date, nobody expects anything but a text.
    private static final int WORDS_PER_TYPED_MAX = 9;

    private final String name;
    private final List<ColumnFacts> parts;
    private final List<ColumnFacts> guessed;
    private final List<TableSigns.Decision> signs;
    private final boolean hasContradictorySigns;

    /// @param parts nodes may differ in what they declare
    ColumnDecision(List<ColumnFacts> parts, TableSigns all) {
        this.name = parts.getFirst().name();
        this.parts = parts;
        this.guessed = parts.stream().filter(each -> each.declared().isEmpty()).toList();
        this.signs = parts.stream().allMatch(ColumnFacts::isNumeric)
                ? all.of(parts.getFirst().lowerName())
                : List.of();
        this.hasContradictorySigns = all.isContradictory(parts.getFirst().lowerName());
    }

    /// The guessed type, and those that are declared.
    Stream<TableColumn> types() {
        Kind kind = kind();
        TableColumn guess =
                new TableColumn(name, kind.type(), true, kind == Kind.TIME && has(Trait.LOCAL_TIME), Map.of());
        return parts.stream()
                .map(each -> each.declared().isEmpty() ? guess : new TableColumn(name, each.declared(), false))
                .distinct();
    }

    private Kind kind() {
        return hasPlusOfText() || misfit().isPresent()
                ? Kind.TEXT
                : Stream.of(Kind.values())
                        .filter(kind -> guessed.stream().allMatch(each -> each.is(kind)))
                        .findFirst()
                        .orElse(Kind.TEXT);
    }

    /// A plus begins a telephone number, unless the column has a minus too.
    private boolean hasPlusOfText() {
        boolean hasMinus = has(Trait.MINUS);
        return guessed.stream()
                .anyMatch(each -> each.example(Trait.PLUS).isPresent()
                        && !each.signs().plusIsSign().orElse(hasMinus));
    }

    private boolean isPlusOpen() {
        return guessed.stream().anyMatch(each -> each.signs().plusIsSign().isEmpty());
    }

    private Optional<TableSigns.Decision> misfit() {
        return signs.stream().filter(each -> !each.fits()).findFirst();
    }

    /// See [TableColumn#signs].
    Map<String, String> sharedSigns() {
        return signs.stream()
                .filter(TableSigns.Decision::isShared)
                .collect(Collectors.toMap(
                        each -> String.valueOf(each.parts().getFirst().signs().separator()),
                        each -> String.valueOf(each.reading().sign().orElse('.'))));
    }

    /// Warns of numbers that could be read in another way.
    Optional<String> doubt() {
        return signs.stream()
                .flatMap(each ->
                        each.doubt().map(doubt -> "the column " + name + " of " + each.file() + " " + doubt).stream())
                .findFirst();
    }

    Optional<String> contradiction() {
        return Optional.of(
                        "the files disagree on the decimal sign of the column " + name
                                + ", so each is read with its own; the option 'decimal' sets one for all, and decimal-by=file hides this note")
                .filter(_ -> hasContradictorySigns);
    }

    /// `+1000` beside `-1000` may also be the offset of a time zone.
    Optional<String> plus() {
        return columnHas(Trait.PLUS)
                .filter(_ -> isPlusOpen())
                .map(
                        has -> has
                                + ", which is read as a number; the option plus=text keeps it as written, and plus=number hides this note");
    }

    /// For a column of doubles, in which different ids may become equal.
    Optional<String> rounding() {
        return columnHas(Trait.LARGE)
                .map(has -> has + ", which loses digits as a double"
                        + place(Trait.FRACTION)
                                .map(it -> "; it is one because " + it)
                                .orElse("")
                        + "; declare it as bigint, decimal or varchar, or as double if that is meant");
    }

    /// Warns of a column that a user would take for numbers or dates, but that sorts and compares as texts.
    Optional<String> whyText() {
        if (guessed.isEmpty() || kind() != Kind.TEXT) {
            return Optional.empty();
        }
        return misfit().map(it -> "in " + it.file() + " it "
                        + it.reading().doubt().orElse("has numbers with the other decimal sign"))
                .or(this::oddValue)
                .map(why -> "the column " + name + " compares as text, because " + why
                        + "; declare its type, or varchar if that is meant");
    }

    /// Whether it may hold dates such as `14.03.2026`, to judge by its first words and by how its cells look.
    boolean mayHaveWrittenDates() {
        List<ColumnFacts> worded = parts.stream()
                .filter(each -> each.example(Trait.WORD).isPresent())
                .toList();
        return (guessed.isEmpty() || guessed.size() == parts.size())
                && worded.stream()
                        .anyMatch(each -> each.counts().typed()
                                        >= Math.max(1, each.counts().words())
                                || each.example(Trait.WORD)
                                        .flatMap(it -> DateForm.of(it.value()))
                                        .isPresent());
    }

    /// Warns of strings of JSON that are all digits. Most are ids, so this matters only to a query that orders them.
    Optional<String> quotedNumbers() {
        if (!has(Trait.QUOTED_DIGITS) || has(Trait.WORD) || whyText().isPresent() || counts().typed() == 0) {
            return Optional.empty();
        }
        long lengths = counts().lengths() & ~1L; // without that of an empty string
        return first(
                        Trait.QUOTED_DIGITS,
                        (file, _) -> "the column " + name + " holds numbers as text, because " + file
                                + " has them in quotes, so '9' is greater than '100'; write " + name
                                + "::bigint, or declare its type, or varchar if that is meant")
                .filter(_ -> Long.bitCount(lengths) != 1);
    }

    private Counts counts() {
        return guessed.stream().map(ColumnFacts::counts).reduce(Counts::plus).orElseThrow();
    }

    private Optional<String> oddValue() {
        Counts counts = counts();
        List<Trait> classes = CLASSES.stream().filter(this::has).toList();
        if (has(Trait.WORD)) {
            return place(Trait.WORD)
                    .filter(_ -> WORDS_PER_TYPED_MAX * counts.typed() >= Math.max(1, counts.words()))
                    .map(it -> it + (counts.missing() > 0 ? " (the option 'null' names words for NULL)" : ""));
        }
        // Digits of one length, such as postal codes, have the same order as texts and as numbers.
        boolean areCodes = classes.equals(List.of(Trait.CODE, Trait.NUMBER))
                && !has(Trait.MINUS)
                && !has(Trait.FRACTION)
                && (Long.bitCount(counts.lengths()) == 1 || has(Trait.PLUS));
        // Longer ones may be telephone numbers.
        boolean arePadded = classes.equals(List.of(Trait.CODE))
                && Long.bitCount(counts.lengths()) > 1
                && counts.lengths() >>> 7 == 0;
        boolean areAllDigits = classes.equals(List.of(Trait.QUOTED_DIGITS, Trait.CODE));
        return arePadded || (classes.size() > 1 && !areCodes && !areAllDigits)
                ? place(classes.getFirst())
                : place(Trait.SHORT_PLUS).filter(_ -> isPlusOpen());
    }

    private boolean has(Trait trait) {
        return guessed.stream().anyMatch(each -> each.example(trait).isPresent());
    }

    private Optional<String> place(Trait trait) {
        return first(trait, (file, it) -> "in " + file + " line " + it.line() + " has '" + it.value() + "'");
    }

    private Optional<String> columnHas(Trait trait) {
        return first(
                trait,
                (file, it) -> "the column " + name + " of " + file + " has '" + it.value() + "' in line " + it.line());
    }

    private Optional<String> first(Trait trait, BiFunction<String, ColumnFacts.Example, String> text) {
        return guessed.stream()
                .flatMap(each -> each.example(trait).map(it -> text.apply(each.file(), it)).stream())
                .findFirst();
    }
}
