package dev.hypha.alerts.replay;

import dev.hypha.text.internal.DecimalSign;
import dev.hypha.text.internal.MissingValues;
import dev.hypha.text.internal.WrittenNumber;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads a column of numbers as dashboards and spreadsheets show them: with units, groups of digits and holes.
final class ValueColumn {
    /// What only dashboards write for a hole.
    private static final Set<String> MISSING = Set.of(
            "",
            "-",
            "--",
            "\u2013",
            "\u2014",
            "nil",
            "undefined",
            "no data",
            "inf",
            "+inf",
            "-inf",
            "infinity",
            "-infinity");
    private static final Pattern PLAIN = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    private static final Pattern CELL = Pattern.compile(
            "([+\u2212-]?)[$\u20ac\u00a3]?\\h*([.,]?\\d(?:[\\d.,'\u2019\\h]*\\d)?)([eE][+-]?\\d+)?\\h*([\\p{L}%\u00b0$\u20ac\u00a3/][\\p{L}/]{0,11}|(?:[KMBT]|Mil|Bil|Tri)\\h[\\p{L}/]{1,12})?");

    /// Addresses, and zones such as `1a`.
    private static final Pattern NAME = Pattern.compile("(?!\\d+(\\.\\d{3})+$)\\d+(\\.\\d+){3}|\\d[a-f]");

    private ValueColumn() {}

    static boolean isMissing(String cell) {
        return cell.isEmpty()
                || (!Character.isDigit(cell.charAt(0))
                        && (MissingValues.isWord(cell) || MISSING.contains(cell.toLowerCase(Locale.ROOT))));
    }

    /// Whether most of a column's first cells with a value are numbers.
    static boolean hasNumbers(Column column) {
        return column.cells().stream()
                                .filter(it -> !isMissing(it))
                                .limit(20)
                                .mapToInt(it -> CELL.matcher(it).matches() ? 1 : -1)
                                .sum()
                        > 0
                && !(column.example().contains(".") && hasOnlyWords(column));
    }

    /// Whether a column has values, and none of them is a measurement.
    static boolean hasOnlyWords(Column column) {
        return !column.cells().stream().allMatch(ValueColumn::isMissing)
                && column.cells().stream()
                        .allMatch(it ->
                                !CELL.matcher(it).matches() || NAME.matcher(it).matches());
    }

    /// The values, with NaN where a cell has none.
    static double[] read(Column column, Optional<Character> decimal, Consumer<String> notes) {
        List<String> cells = column.cells();
        char sign = decimal.orElseGet(() -> decimalSign(column, notes));
        boolean isPlain = sign == '.'
                && cells.stream()
                        .allMatch(it -> isMissing(it) || PLAIN.matcher(it).matches());
        double[] values = isPlain
                ? cells.stream()
                        .mapToDouble(it -> isMissing(it) ? Double.NaN : Double.parseDouble(it))
                        .toArray()
                : formatted(column, sign);
        for (int row = 0; row < values.length; row++) {
            if (Double.isInfinite(values[row])) {
                throw column.refuse(row, "is too large a number");
            }
        }
        return values;
    }

    private static double[] formatted(Column column, char sign) {
        Set<String> units = new HashSet<>();
        boolean hasCurrency = false;
        for (int row = 0; row < column.cells().size(); row++) {
            Matcher cell = CELL.matcher(column.cells().get(row));
            if (cell.matches()) {
                units.add(unit(cell));
                hasCurrency |= cell.group().chars().anyMatch(it -> Character.getType(it) == Character.CURRENCY_SYMBOL);
            } else if (!isMissing(column.cells().get(row))) {
                throw column.refuse(row, "is no number; correct it, or leave the cell empty");
            }
        }
        UnitFactors factors = new UnitFactors(units, hasCurrency);
        return IntStream.range(0, column.cells().size())
                .mapToDouble(row -> valueOf(column, row, sign, factors))
                .toArray();
    }

    private static double valueOf(Column column, int row, char sign, UnitFactors factors) {
        Matcher cell = CELL.matcher(column.cells().get(row));
        if (!cell.matches()) {
            return Double.NaN;
        }
        double factor = factors.of(unit(cell))
                .orElseThrow(() ->
                        column.refuse(row, "has another unit than other rows; export the data without formatting"));
        String digits = WrittenNumber.read(cell.group(2), sign)
                .orElseThrow(() ->
                        column.refuse(row, "is no number with '" + sign + "' before its decimals; see --decimal"));
        double size = Double.parseDouble(digits + Objects.requireNonNullElse(cell.group(3), "")) * factor;
        return cell.group(1).isEmpty() || cell.group(1).equals("+") ? size : -size;
    }

    private static String unit(Matcher cell) {
        return Objects.requireNonNullElse(cell.group(4), "");
    }

    private static char decimalSign(Column column, Consumer<String> notes) {
        DecimalSign sign = new DecimalSign();
        column.cells().stream()
                .filter(it -> sign.allows(',') || it.contains(","))
                .map(CELL::matcher)
                .filter(Matcher::matches)
                .map(cell -> cell.group(2))
                // A number with the other sign is refused later, with its line.
                .filter(number ->
                        sign.proven().map(it -> WrittenNumber.fits(number, it)).orElse(true))
                .forEach(sign::add);
        DecimalSign.Reading reading = sign.decide(Optional.empty(), false, Optional.empty(), column.separator());
        Optional<String> doubt =
                reading.doubt().map(text -> column.label() + " " + text.replace("the option 'decimal'", "--decimal"));
        doubt.ifPresent(notes);
        return reading.sign()
                .orElseThrow(() -> new ReplayException("line "
                        + column.lines().get((int) column.cells().stream()
                                .takeWhile(it -> !it.contains(","))
                                .count()) + " of " + column.file() + " cannot be read: " + doubt.orElseThrow()));
    }
}
