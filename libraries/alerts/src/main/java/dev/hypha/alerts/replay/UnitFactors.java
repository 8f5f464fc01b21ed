package dev.hypha.alerts.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The factors of the units in one column. A dashboard changes the unit from cell to cell.
final class UnitFactors {
    private static final Map<String, Double> SECONDS = Map.of(
            "ns", 1e-9, "µs", 1e-6, "us", 1e-6, "ms", 1e-3, "s", 1.0, "min", 60.0, "hour", 3600.0, "day", 86_400.0,
            "week", 604_800.0);
    private static final Map<String, Double> PREFIXES = prefixes();

    /// Values that all have one unit stay in it, unless it has a word for thousands or millions.
    private final boolean hasOneUnit;

    /// What all units have after their prefixes.
    private final Optional<String> base;

    /// @param isMoney whether `B` means billions in any case, and not bytes
    UnitFactors(Set<String> written, boolean isMoney) {
        hasOneUnit = written.size() == 1
                && !(isMoney && PREFIXES.keySet().containsAll(written) && !written.contains("m"))
                && written.stream().noneMatch(each -> each.matches(".*\\h.*"));
        List<String> units = written.stream()
                .map(UnitFactors::bare)
                .filter(each -> !each.isEmpty())
                .sorted()
                .toList();
        String first = units.isEmpty() ? "" : units.getFirst();
        base = IntStream.rangeClosed(0, first.length())
                .mapToObj(first::substring)
                .filter(end ->
                        written.stream().filter(each -> each.matches(".*\\h.*")).allMatch(each -> each.endsWith(end)))
                .filter(end -> !((isMoney || written.contains(""))
                        && PREFIXES.containsKey(end)
                        && !end.isEmpty()
                        && (isMoney || !end.equals("B"))))
                .filter(end -> units.stream().allMatch(unit -> prefix(unit, end).isPresent()))
                .findFirst();
    }

    private static Map<String, Double> prefixes() {
        Map<String, Double> all = new HashMap<>(
                Map.of("", 1.0, "k", 1e3, "Mil", 1e6, "B", 1e9, "Bil", 1e9, "Tri", 1e12, "m", 1e-3, "µ", 1e-6));
        for (int power = 1; power <= 5; power++) {
            String letter = "KMGTP".substring(power - 1, power);
            all.put(letter, Math.pow(1000, power));
            all.put(letter + "i", Math.pow(1024, power));
        }
        return Map.copyOf(all);
    }

    private static String bare(String unit) {
        return unit.replaceAll("\\h", "").replace('\u03bc', 'µ');
    }

    /// A lone `m` may be minutes, millions or thousandths.
    private static Optional<Double> prefix(String unit, String end) {
        return unit.endsWith(end) && !(unit.equals("m") && end.isEmpty())
                ? Optional.ofNullable(PREFIXES.get(unit.substring(0, unit.length() - end.length())))
                : Optional.empty();
    }

    /// Empty if the unit does not fit the others.
    Optional<Double> of(String written) {
        if (hasOneUnit || written.isEmpty()) {
            return Optional.of(1.0);
        }
        String unit = bare(written);
        return Optional.ofNullable(SECONDS.get(unit.replaceFirst("(?<=\\w{3})s$|/s$", "")))
                .or(() -> Stream.of("B", "b", "B/s", "b/s")
                        .filter(end -> base.isEmpty() || base.get().length() > end.length())
                        .flatMap(end -> prefix(unit, end).stream())
                        .findFirst())
                .or(() -> prefix(unit, base.orElse("")));
    }
}
