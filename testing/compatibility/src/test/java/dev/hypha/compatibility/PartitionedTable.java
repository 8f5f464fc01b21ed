package dev.hypha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.hypha.compatibility.SeedInput.Trait;
import dev.hypha.compatibility.TableInput.Query;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// Draws a table with a partition for each day, and a query of some days. The days differ in their columns, and in
/// what the values of `v` suggest about its type and its decimal sign.
final class PartitionedTable {
    /// The cells of most days, and those of the others.
    private static final List<List<String>> DRIFTS = List.of(
            List.of("1.1~1.10~1.9", "1.2.1~1.10"),
            List.of("7~12", "1.5~2.25"),
            List.of("870~1234", "0870~12"),
            List.of("1.250~2.125", "0,5~3"),
            List.of("1,250~2,125", "0.5~3"),
            List.of("1.5~0.25", "0,5~2,25"),
            List.of("9~100", "unknown~5"),
            List.of("2026-01-31~2026-02-01", "2026-01-31 10:00:00"),
            List.of("true~false", "0~1"),
            List.of("", "5~12"),
            List.of("+5~+7", "-2~3"),
            List.of("1352171357891584011~1352171357891584022", "17.5"));

    /// `user` means something in a query even if no file has it.
    private static final List<String> OPTIONAL_COLUMNS = List.of("coupon", "user");

    private static final List<String> QUERIES = List.of(
            "select * from t%s",
            "select * from t%s",
            "select id, v from t%s",
            "select id, v from t%s",
            "select v, sum(n) from t%s group by 1",
            "select day, sum(v) from t%s group by 1",
            "select min(v), max(v), count(distinct v) from t%s",
            "select id, user from t%s",
            "select coupon, count(*) from t%s group by all");

    /// `#` stands for any day, which the table may lack.
    private static final List<String> CONDITIONS = List.of(
            "day = #",
            "day = #",
            "day = date #",
            "day in (#, #)",
            "day >= #",
            "day between # and #",
            "day <> # and n > 2",
            "(day = # or n = 1)");

    private enum Format {
        CSV,
        JSONL,
        PARQUET
    }

    private final SplittableRandom random;
    private final int days;
    private final String separator;

    /// One that has all columns.
    private final int fullDay;

    /// By their paths; a `select` stands for its rows as Parquet.
    private final Map<String, String> texts = new TreeMap<>();

    private PartitionedTable(long seed) {
        random = new SplittableRandom(seed);
        days = random.nextInt(3, 7);
        separator = pick(List.of(",", ";", ";"));
        fullDay = random.nextInt(1, days + 1);
    }

    static TableInput draw(long seed) {
        return new PartitionedTable(seed).input();
    }

    private TableInput input() {
        List<String> drift = pick(DRIFTS);
        List<Format> formats = random.nextInt(6) == 0
                ? List.of(Format.values())
                : List.of(pick(List.of(Format.CSV, Format.CSV, Format.JSONL, Format.PARQUET)));
        int otherDay = random.nextInt(1, days + 1);
        for (int day = 1; day <= days; day++) {
            String cells = drift.get(day == otherDay || random.nextInt(8) == 0 ? 1 : 0);
            add(day, pick(formats), rows(day, List.of(cells.split("~"))));
        }
        boolean isInBucket = random.nextInt(4) > 0;
        String where = random.nextInt(8) == 0 ? "" : " where " + condition();
        String text = pick(QUERIES).formatted(where);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (isInBucket && !where.isEmpty()) {
            traits.add(Trait.CHOSEN_PARTITIONS);
        }
        if (texts.keySet().stream().filter(path -> !path.endsWith(".parquet")).count() > 1) {
            traits.add(Trait.SEVERAL_TEXT_FILES);
        }
        boolean asRecords = text.startsWith("select *") && random.nextBoolean();
        return new TableInput(
                new Query(text, List.of("t"), "", "path-columns=yes", asRecords),
                isInBucket,
                traits,
                texts.entrySet().stream()
                        .map(file -> file.getKey() + ":\n" + file.getValue().indent(2))
                        .collect(joining()),
                () -> {
                    Map<String, byte[]> files = new TreeMap<>();
                    for (var file : texts.entrySet()) {
                        files.put(
                                file.getKey(),
                                file.getKey().endsWith(".parquet")
                                        ? TableInput.parquet(file.getValue())
                                        : file.getValue().getBytes(UTF_8));
                    }
                    return files;
                });
    }

    private String condition() {
        String condition = pick(CONDITIONS);
        while (condition.contains("#")) {
            int day = random.nextInt(12) == 0 ? 9 : random.nextInt(1, days + 1);
            condition = condition.replaceFirst("#", "'2026-03-0" + day + "'");
        }
        return condition;
    }

    private List<SequencedMap<String, String>> rows(int day, List<String> cells) {
        List<String> optional = OPTIONAL_COLUMNS.stream()
                .filter(_ -> day == fullDay || random.nextInt(6) == 0)
                .toList();
        boolean isReversed = random.nextInt(8) == 0;
        List<SequencedMap<String, String>> rows = new ArrayList<>();
        for (int count = random.nextInt(cells.size(), 5); rows.size() < count; ) {
            SequencedMap<String, String> row = new LinkedHashMap<>();
            row.put("id", "r" + day + rows.size());
            row.put("n", Integer.toString(random.nextInt(1, 9)));
            row.put("v", cells.get(rows.size() % cells.size()));
            optional.forEach(name -> row.put(name, "x" + random.nextInt(2)));
            rows.add(isReversed ? row.reversed() : row);
        }
        return rows;
    }

    private void add(int day, Format format, List<SequencedMap<String, String>> rows) {
        String path = "t/day=2026-03-0" + day + "/rows.";
        // A writer with types gives a whole column one of them.
        BiFunction<String, String, String> literal = (name, quote) -> rows.stream()
                        .allMatch(row -> row.getOrDefault(name, "").matches("-?(0|[1-9]\\d*)(\\.\\d+)?|true|false"))
                ? ""
                : quote;
        switch (format) {
            case CSV ->
                texts.put(
                        path + "csv",
                        String.join(separator, rows.getFirst().keySet()) + "\n"
                                + lines(
                                        rows,
                                        (_, cell) -> quoted(cell, cell.contains(separator) ? "\"" : ""),
                                        separator,
                                        "%s\n"));
            case JSONL ->
                texts.put(
                        path + "jsonl",
                        lines(
                                rows,
                                (name, cell) -> '"' + name + "\":"
                                        + (cell.isEmpty() ? "null" : quoted(cell, literal.apply(name, "\""))),
                                ",",
                                "{%s}\n"));
            case PARQUET ->
                texts.put(
                        path + "parquet",
                        lines(
                                        rows,
                                        (name, cell) ->
                                                (cell.isEmpty() ? "null" : quoted(cell, literal.apply(name, "'")))
                                                        + " as \"" + name + '"',
                                        ", ",
                                        "select %s\n")
                                .replace("\nselect", "\nunion all select"));
        }
    }

    private static String lines(
            List<SequencedMap<String, String>> rows,
            BiFunction<String, String, String> field,
            String between,
            String line) {
        return rows.stream()
                .map(row -> line.formatted(row.entrySet().stream()
                        .map(cell -> field.apply(cell.getKey(), cell.getValue()))
                        .collect(joining(between))))
                .collect(joining());
    }

    private static String quoted(String cell, String quote) {
        return quote + cell + quote;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
