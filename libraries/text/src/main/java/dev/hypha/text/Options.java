package dev.hypha.text;

import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The options of one part of a plan or job. A wrong value is noted with its path, and a harmless one is returned, so
/// that all mistakes of a file are reported together. A key that nobody reads is a mistake too.
///
/// Keys match regardless of letter case, hyphens and underscores. Not thread safe.
public final class Options {
    private static final Duration DURATION_MAX = Duration.ofDays(30);

    private final String path;
    private final Map<String, ?> values;
    private final Consumer<String> problems;
    private final Set<String> asked = new TreeSet<>();

    /// Creates options, for example in the test of a step.
    ///
    /// @param path their place in the plan, such as `stages[0].steps[1]`; empty for the plan itself
    /// @param values texts, numbers, booleans, lists and maps
    /// @param problems receives a sentence for each mistake
    public Options(String path, Map<String, ?> values, Consumer<String> problems) {
        this.path = path;
        this.values = values;
        this.problems = problems;
    }

    /// Returns the form in which keys are compared.
    ///
    /// @param key as typed
    /// @return in lower case, without hyphens and underscores
    public static String bare(String key) {
        return key.strip().toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /// Reads a value of any kind.
    ///
    /// @param key its key
    /// @return empty if it is not set
    public Optional<Object> value(String key) {
        asked.add(key);
        String wanted = bare(key);
        List<String> found = values.keySet().stream()
                .filter(each -> bare(each).equals(wanted))
                .toList();
        if (found.size() > 1) {
            problem(key, "is given twice, as " + found);
        }
        return found.stream().findFirst().map(values::get);
    }

    /// Reads a text that must be set.
    ///
    /// @param key its key
    /// @return without surrounding blanks
    public String text(String key) {
        if (value(key).filter(value -> !value.toString().isBlank()).isEmpty()) {
            problem(key, "is missing");
        }
        return text(key, "");
    }

    /// Reads a text.
    ///
    /// @param key its key
    /// @param otherwise the default
    /// @return without surrounding blanks
    public String text(String key, String otherwise) {
        Object value = value(key).orElse(otherwise);
        if (value instanceof Map<?, ?> || value instanceof List<?>) {
            problem(key, "must be a single value");
            return otherwise;
        }
        return value.toString().strip();
    }

    /// Reads a whole number.
    ///
    /// @param key its key
    /// @param min the smallest value
    /// @param max the largest value
    /// @param otherwise the default
    /// @return the number
    public int number(String key, int min, int max, int otherwise) {
        String text = text(key, Integer.toString(otherwise));
        if (text.matches("-?\\d{1,9}") && Integer.parseInt(text) >= min && Integer.parseInt(text) <= max) {
            return Integer.parseInt(text);
        }
        problem(key, "must be a whole number from " + min + " to " + max + ", was '" + text + "'");
        return otherwise;
    }

    /// Reads a positive duration, such as `500ms`, `3s`, `10m` or `PT1H`.
    ///
    /// @param key its key
    /// @param otherwise the default
    /// @return the duration
    public Duration duration(String key, Duration otherwise) {
        if (value(key).isEmpty()) {
            return otherwise;
        }
        Duration read = parse(text(key, ""));
        if (read.isPositive() && read.compareTo(DURATION_MAX) <= 0) {
            return read;
        }
        problem(key, "must be a duration such as 500ms, 3s or 10m, up to 720h, was '" + text(key, "") + "'");
        return otherwise;
    }

    /// Reads yes or no, also as true, false, on and off.
    public boolean flag(String key, boolean otherwise) {
        try {
            return TextFormat.flag(bare(text(key, Boolean.toString(otherwise))));
        } catch (IllegalArgumentException e) {
            problem(key, String.valueOf(e.getMessage()));
            return otherwise;
        }
    }

    /// Returns zero for a text that is no duration.
    private static Duration parse(String text) {
        try {
            Duration exact = Durations.parse(text);
            // Stored plans and jobs are read again, so "0.5ms" must stay the whole millisecond that it was.
            return Durations.isIso(text) ? exact : exact.plusNanos(500_000).truncatedTo(ChronoUnit.MILLIS);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Duration.ZERO;
        }
    }

    /// Reads a list. A text is split at commas.
    ///
    /// @param key its key
    /// @return no elements if it is not set
    public List<?> list(String key) {
        return switch (value(key).orElse(List.of())) {
            case List<?> list -> list;
            case Map<?, ?> _ -> {
                problem(key, "must be a list; begin each element with '- '");
                yield List.of();
            }
            case Object single ->
                Stream.of(single.toString().split(","))
                        .filter(each -> !each.isBlank())
                        .toList();
        };
    }

    /// Reads a list of texts.
    ///
    /// @param key its key
    /// @return no elements if it is not set
    public List<String> texts(String key) {
        return list(key).stream()
                .map(each -> new Options(path, Map.of(key, each), problems).text(key))
                .toList();
    }

    /// Reads keys with values.
    ///
    /// @param key its key
    /// @return no entries if it is not set
    public Map<String, Object> map(String key) {
        Map<String, Object> map = new LinkedHashMap<>();
        Object value = value(key).orElse("");
        if (value instanceof Map<?, ?> given) {
            given.forEach((name, each) -> map.put(name.toString(), each));
        } else if (!value.equals("")) {
            problem(key, "must have keys and values, as in {name: value}, was '" + value + "'");
        }
        return map;
    }

    /// Notes a mistake.
    ///
    /// @param key where it is
    /// @param what the rest of the sentence, such as `must be even, was 3`
    public void problem(String key, String what) {
        problems.accept((path.isEmpty() ? "" : path + ".") + key + " " + what);
    }

    /// Notes each key that was not read. The driver calls this after a factory has returned.
    public void refuseUnknown() {
        Set<String> known = asked.stream().map(Options::bare).collect(Collectors.toSet());
        values.keySet().stream()
                .filter(key -> !known.contains(bare(key)))
                .forEach(key -> problem(key, "is an unknown key; there are " + String.join(", ", asked)));
    }
}
