package dev.hypha.alerts.replay;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a column of numbers as dashboards and spreadsheets show them: with units, groups of digits and holes.
final class ValueColumn {
    private static final Set<String> MISSING = Set.of(
            "",
            "-",
            "--",
            "\u2013",
            "\u2014",
            "nan",
            "na",
            "n/a",
            "#n/a",
            "null",
            "none",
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
            "([+\u2212-]?)[$\u20ac\u00a3]?\\h*([.,]?\\d(?:[\\d.,'\u2019\\h]*\\d)?)([eE][+-]?\\d+)?\\h*([\\p{L}%\u00b0$\u20ac\u00a3/][\\p{L}/]{0,11})?");
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}(_\\d{3})+");
    private static final Map<String, Double> FACTORS = factors();

    private ValueColumn() {}

    /// A dashboard changes the unit from cell to cell.
    private static Map<String, Double> factors() {
        Map<String, Double> factors = new HashMap<>(Map.of(
                "ns", 1e-9, "\u00b5s", 1e-6, "\u03bcs", 1e-6, "us", 1e-6, "ms", 1e-3, "s", 1.0, "min", 60.0, "mins",
                60.0, "hour", 3600.0, "hours", 3600.0));
        factors.putAll(Map.of("k", 1e3, "kB", 1e3, "kb", 1e3, "Mil", 1e6, "Bil", 1e9));
        List<String> prefixes = List.of("", "K", "M", "G", "T");
        for (int power = 0; power < prefixes.size(); power++) {
            for (String unit : List.of("", "B", "b")) {
                factors.put(prefixes.get(power) + unit, Math.pow(1000, power));
                factors.put(prefixes.get(power) + "i" + unit, Math.pow(1024, power));
            }
        }
        return Map.copyOf(factors);
    }

    static boolean isMissing(String cell) {
        return cell.isEmpty()
                || (!Character.isDigit(cell.charAt(0)) && MISSING.contains(cell.toLowerCase(Locale.ROOT)));
    }

    /// Whether most of a column's first cells with a value are numbers.
    static boolean hasNumbers(Column column) {
        return column.cells().stream()
                        .filter(it -> !isMissing(it))
                        .limit(20)
                        .mapToInt(it -> CELL.matcher(it).matches() ? 1 : -1)
                        .sum()
                > 0;
    }

    /// The values, with NaN where a cell has none.
    static double[] read(Column column, Optional<Character> decimal) {
        List<String> cells = column.cells();
        boolean isPlain = !decimal.equals(Optional.of(','))
                && cells.stream()
                        .allMatch(it -> isMissing(it) || PLAIN.matcher(it).matches());
        double[] values = isPlain
                ? cells.stream()
                        .mapToDouble(it -> isMissing(it) ? Double.NaN : Double.parseDouble(it))
                        .toArray()
                : formatted(column, decimal);
        for (int row = 0; row < values.length; row++) {
            if (Double.isInfinite(values[row])) {
                throw column.refuse(row, "is too large a number");
            }
        }
        return values;
    }

    private static double[] formatted(Column column, Optional<Character> decimal) {
        Map<Integer, Matcher> rows = new LinkedHashMap<>();
        for (int row = 0; row < column.cells().size(); row++) {
            Matcher cell = CELL.matcher(column.cells().get(row));
            if (cell.matches()) {
                rows.put(row, cell);
            } else if (!isMissing(column.cells().get(row))) {
                throw column.refuse(row, "is no number; correct it, or leave the cell empty");
            }
        }
        char sign = decimal.orElseGet(() -> decimalSign(column, rows));
        boolean hasOneUnit =
                rows.values().stream().map(ValueColumn::unit).distinct().count() == 1;
        double[] values = new double[column.cells().size()];
        Arrays.fill(values, Double.NaN);
        rows.forEach((row, cell) -> {
            Double factor =
                    hasOneUnit ? Double.valueOf(1) : FACTORS.get(unit(cell).replaceFirst("/s$", ""));
            if (factor == null) {
                throw column.refuse(row, "has another unit than other rows; export the data without formatting");
            }
            String digits = digits(cell.group(2), sign)
                    .orElseThrow(() ->
                            column.refuse(row, "is no number with '" + sign + "' before its decimals; see --decimal"));
            double size = Double.parseDouble(digits + Objects.requireNonNullElse(cell.group(3), "")) * factor;
            values[row] = cell.group(1).isEmpty() || cell.group(1).equals("+") ? size : -size;
        });
        return values;
    }

    private static String unit(Matcher cell) {
        return Objects.requireNonNullElse(cell.group(4), "");
    }

    /// The sign that the first cell shows which can be read in only one way.
    private static char decimalSign(Column column, Map<Integer, Matcher> rows) {
        for (Matcher cell : rows.values()) {
            boolean withPoint = digits(cell.group(2), '.').isPresent();
            if (withPoint != digits(cell.group(2), ',').isPresent()) {
                return withPoint ? '.' : ',';
            }
        }
        for (Map.Entry<Integer, Matcher> each : rows.entrySet()) {
            if (each.getValue().group(2).contains(",")) {
                throw column.refuse(
                        each.getKey(),
                        "may be a fraction or have a separator of thousands; set --decimal to comma or point");
            }
        }
        return '.';
    }

    /// A number without its groups and with a point; empty if it cannot have this decimal sign.
    private static Optional<String> digits(String text, char sign) {
        int at = text.indexOf(sign);
        String whole = (at < 0 ? text : text.substring(0, at)).replaceAll("\\D", "_");
        String fraction = at < 0 ? "0" : text.substring(at + 1);
        return fraction.matches("\\d+")
                        && (!whole.contains("_") || GROUPED.matcher(whole).matches())
                ? Optional.of(whole.replace("_", "") + "." + fraction)
                : Optional.empty();
    }
}
