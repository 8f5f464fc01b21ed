package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.text.internal.DecimalSign;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the values of a column in one text file are like. No fact depends on the order of rows, except which value
/// serves as an example. Workers send these, and the node that runs a query decides from all of them.
///
/// @param declared its type, or empty
/// @param kinds the bits of the [Kind]s that all its values have, with either decimal sign and with a plus in front
/// @param examples the first value with each [Trait], by its name, because later releases may have more
public record ColumnFacts(
        String file,
        String name,
        String declared,
        long kinds,
        Map<String, Example> examples,
        Signs signs,
        Counts counts) {
    /// What can be special about a value.
    public enum Trait {
        NUMBER,
        TIME,
        BOOLEAN,
        NESTED,
        /// Digits with a zero in front, or too many for a number.
        CODE,
        /// Digits in a string of JSON.
        QUOTED_DIGITS,
        /// None of the above.
        WORD,
        MINUS,
        PLUS,
        /// A plus before too few digits for a telephone number.
        SHORT_PLUS,
        /// A number that is not written as a whole one.
        FRACTION,
        /// A number whose whole part a double may round.
        LARGE,
        /// A time of day without an offset.
        LOCAL_TIME
    }

    public record Example(String value, long line) {}

    /// What decides on points, commas and pluses.
    ///
    /// @param numbers see [DecimalSign#examples]
    /// @param ofOthers the decimal sign that another column of the file proves
    public record Signs(
            List<String> numbers,
            char separator,
            Optional<Character> chosen,
            Optional<Character> ofOthers,
            boolean isByFile,
            Optional<Boolean> plusIsSign) {}

    /// How many values have each [Look].
    ///
    /// @param lengths a bit for each length that a value has, unless there are words
    public record Counts(long typed, long missing, long words, long lengths) {
        public Counts plus(Counts other) {
            return new Counts(
                    typed + other.typed, missing + other.missing, words + other.words, lengths | other.lengths);
        }
    }

    /// Its name as SQL compares it.
    public String lowerName() {
        return name.toLowerCase(Locale.ROOT);
    }

    public boolean is(Kind kind) {
        return (kinds & kind.bit()) != 0;
    }

    public Optional<Example> example(Trait trait) {
        return Optional.ofNullable(examples.get(trait.name()));
    }

    /// Whether its values are read as numbers, if a decimal sign fits them.
    public boolean isNumeric() {
        return declared.isEmpty() ? is(Kind.NUMBER) : isNumeric(declared);
    }

    static boolean isNumeric(String type) {
        return type.contains("INT") || type.equals("DOUBLE") || type.startsWith("DECIMAL");
    }

    /// What the numbers of some files say about their decimal sign.
    public static DecimalSign numbersOf(List<ColumnFacts> parts) {
        DecimalSign all = new DecimalSign();
        parts.forEach(each -> each.signs.numbers.forEach(all::add));
        return all;
    }

    /// How it is read in the light of some numbers, and of the sign of other columns.
    public DecimalSign.Reading reading(DecimalSign numbers, Optional<Character> ofOthers) {
        return numbers.decide(signs.chosen, declared.contains("INT"), ofOthers, signs.separator);
    }

    /// How it is read if its file is the whole table.
    public DecimalSign.Reading ownReading() {
        return reading(numbersOf(List.of(this)), signs.ofOthers);
    }

    /// Lets the first of the files that differ only in their examples stand for all of them.
    public static List<ColumnFacts> condensed(Stream<ColumnFacts> all) {
        Map<List<Object>, ColumnFacts> byShape = new LinkedHashMap<>();
        all.forEach(each -> byShape.merge(each.shape(), each, ColumnFacts::withCountsOf));
        return List.copyOf(byShape.values());
    }

    private List<Object> shape() {
        return List.of(
                lowerName(),
                kinds,
                examples.keySet(),
                signs.numbers.stream().map(String::isEmpty).toList(),
                signs.separator,
                signs.chosen,
                signs.ofOthers);
    }

    private ColumnFacts withCountsOf(ColumnFacts other) {
        return new ColumnFacts(file, name, declared, kinds, examples, signs, counts.plus(other.counts));
    }

    /// Nodes exchange this form, so its lists may only grow at their ends.
    public List<Object> asRow() {
        return List.of(
                file,
                name,
                declared,
                kinds,
                examples.entrySet().stream()
                        .map(each -> List.of(each.getKey(), each.getValue().value, each.getValue().line))
                        .toList(),
                List.of(
                        signs.numbers,
                        String.valueOf(signs.separator),
                        textOf(signs.chosen),
                        textOf(signs.ofOthers),
                        signs.isByFile,
                        textOf(signs.plusIsSign)),
                List.of(counts.typed, counts.missing, counts.words, counts.lengths));
    }

    private static String textOf(Optional<?> value) {
        return value.map(Object::toString).orElse("");
    }

    /// Shares repeated strings, because a node keeps this for each column of up to 100,000 files.
    public static ColumnFacts of(List<?> row) {
        List<?> signs = (List<?>) row.get(5);
        List<?> counts = (List<?>) row.get(6);
        return new ColumnFacts(
                ((String) row.get(0)).intern(),
                ((String) row.get(1)).intern(),
                ((String) row.get(2)).intern(),
                (Long) row.get(3),
                ((List<?>) row.get(4))
                        .stream()
                                .map(each -> (List<?>) each)
                                .collect(Collectors.toUnmodifiableMap(
                                        each -> ((String) each.get(0)).intern(),
                                        each -> new Example((String) each.get(1), (Long) each.get(2)))),
                new Signs(
                        ((List<?>) signs.get(0))
                                .stream()
                                        .map(each -> unlessEmpty(each).orElse(""))
                                        .toList(),
                        ((String) signs.get(1)).charAt(0),
                        unlessEmpty(signs.get(2)).map(it -> it.charAt(0)),
                        unlessEmpty(signs.get(3)).map(it -> it.charAt(0)),
                        (Boolean) signs.get(4),
                        unlessEmpty(signs.get(5)).map(Boolean::valueOf)),
                new Counts((Long) counts.get(0), (Long) counts.get(1), (Long) counts.get(2), (Long) counts.get(3)));
    }

    private static Optional<String> unlessEmpty(Object text) {
        return Optional.of((String) text).filter(it -> !it.isEmpty());
    }
}
