package dev.hypha.testkit.internal.generators;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// A random table with the columns `id`, `a`, `b`, `c` and `pad`, which can be stored in many ways.
///
/// @param separator empty for JSON Lines
/// @param rows their cells as they are written, without `pad`
public record UntidyTable(
        String separator, boolean hasHeader, List<List<String>> rows, String declared, String options) {
    private static final List<String> NAMES = List.of("id", "a", "b", "c", "pad");

    /// From this size on, DuckDB reads a plain file itself.
    private static final int LARGE_BYTES = 1 << 18;

    private static final List<String> CELLS = List.of(
            "7~-12~0~",
            "1.5~-0.25~3~1.125",
            "0,5~1,125~4",
            "950~12.000",
            "950~1,200",
            "1.200,50~2.400~950",
            "1,200.50~2,400~950",
            "1.200.000~2.400",
            "10.2026~11.2026",
            "05~99~100",
            "0870~1234",
            "+5~-2~3",
            "+4930123456~+1.5",
            "-~9~100",
            "NA~5~7.5",
            "1352171357891584011~1352171357891584022~17.0~NaN",
            "99999999999999999999~1",
            "1e+05~3~2147483648",
            "true~FALSE~",
            "2026-01-31~2024-02-29~2026-03-01 10:00:00~2026-03-01T10:00:00Z",
            "31.01.2026~9/30/2026 9:05~(3.25)~€5",
            "Meier, Anna~Kurz, Ben",
            "Ann Lee~tea~Jö 😀~a|b~12\"~two\nlines");
    private static final List<String> VALUES = List.of(
            "7~-12~null",
            "19.90~1.125~3~1e2",
            "1352171357891584011~17.0",
            "9~\"25\"",
            "true~false~null",
            "\"0870\"~\"\"~\"12\"",
            "\"2026-01-31\"~\"2026-03-01 10:00:00\"",
            "\"31\\/01\\/2026\"~\"\\u20ac5\"~\"NA\"",
            "\"tea\"~\"J\\u00f6\"~\"-\"",
            "[19.90]~{\"ms\": 9}");
    private static final List<String> TYPES =
            List.of("integer", "bigint", "double", "decimal(12,3)", "varchar", "date");
    private static final List<String> OPTIONS =
            List.of("null=NA|-", "decimal=comma", "decimal=point", "plus=number", "plus=text", "broken=skip");

    public static UntidyTable of(SplittableRandom random) {
        String separator = pick(random, List.of(",", ";", "\t", "|", ""));
        List<String> kinds = separator.isEmpty() ? VALUES : CELLS;
        List<String> columns = Stream.generate(
                        () -> pick(random, kinds) + (random.nextInt(5) == 0 ? "~" + pick(random, kinds) : ""))
                .limit(3)
                .toList();
        List<List<String>> rows =
                rows(random, random.nextInt(10) == 0 ? 250 : random.nextInt(2, 9), columns, separator);
        String options = random.nextInt(3) == 0 ? pick(random, OPTIONS) : "";
        if (separator.equals("\t")
                && random.nextInt(4) == 0
                && rows.stream().allMatch(row -> row.get(1).matches("[-+0-9.,]*|NA"))) {
            return new UntidyTable(
                    separator, false, rows, "id varchar, a double, b varchar, c varchar, pad varchar", options);
        }
        if (!separator.isEmpty() && random.nextInt(options.equals("broken=skip") ? 1 : 30) == 0) {
            rows.add(List.of("r0", "too short"));
        }
        return new UntidyTable(
                separator, true, rows, random.nextInt(5) == 0 ? "a " + pick(random, TYPES) : "", options);
    }

    /// @param columns the cells of which each column is made
    private static List<List<String>> rows(SplittableRandom random, int count, List<String> columns, String separator) {
        List<List<String>> rows = new ArrayList<>();
        for (int id = count; id > 0; id--) {
            rows.add(Stream.concat(
                            Stream.of("r" + id),
                            columns.stream().map(each -> pick(random, List.of(each.split("~", -1)))))
                    .map(cell -> needsQuotes(cell, separator) ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                    .toList());
        }
        return rows;
    }

    private static boolean needsQuotes(String cell, String separator) {
        return separator.isEmpty()
                ? cell.startsWith("r")
                : cell.contains(separator) || cell.contains("\n") || cell.contains("\"");
    }

    private static String pick(SplittableRandom random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Whether its numbers show both decimal signs, or one in a column with other values, which some files may lack.
    public boolean mayContradictItself() {
        Predicate<String> point = cell -> cell.matches("[-+]?(\\d+\\.(\\d\\d?|\\d{4})|1,200\\.50)");
        Predicate<String> comma = cell -> cell.matches("0,5|1\\.200,50|1\\.200\\.000");
        Predicate<String> other =
                cell -> !cell.matches("|[-+]?(0|0[.,]\\d+|[1-9][\\d.,e+]*)") || cell.equals("31.01.2026");
        List<List<String>> columns = IntStream.range(1, 4)
                .mapToObj(at -> rows.stream()
                        .filter(row -> row.size() > 2)
                        .map(row -> row.get(at).replace("\"", ""))
                        .toList())
                .toList();
        List<String> all = columns.stream().flatMap(List::stream).toList();
        return (all.stream().anyMatch(point) && all.stream().anyMatch(comma))
                || columns.stream()
                        .anyMatch(cells -> cells.stream().anyMatch(point.or(comma))
                                && cells.stream().anyMatch(other))
                // A whole type is evidence too.
                || (declared.contains("int") && all.stream().anyMatch(point.or(comma)));
    }

    /// All rows in one small file.
    public byte[] whole() {
        return text(rows, "x", "\n");
    }

    /// The rows in another order, in up to four files, each of which may be padded and compressed.
    public List<byte[]> files(SplittableRandom random) throws IOException {
        List<List<String>> rest = new ArrayList<>(rows);
        Collections.shuffle(rest, random);
        if (random.nextBoolean()) { // equal cells then share a file, which lacks the others
            int column = random.nextInt(1, 4);
            rest.sort(Comparator.comparing(row -> row.get(column % row.size())));
        }
        List<byte[]> files = new ArrayList<>();
        while (!rest.isEmpty()) {
            List<List<String>> some =
                    rest.subList(0, files.size() == 3 ? rest.size() : 1 + random.nextInt(rest.size()));
            byte[] text = text(
                    some,
                    "x".repeat(random.nextInt(4) == 0 ? LARGE_BYTES / some.size() : 1),
                    pick(random, List.of("\n", "\n", "\r\n", " \n\n")));
            files.add(random.nextInt(4) == 0 ? compressed(text) : text);
            some.clear();
        }
        return files;
    }

    /// A file for each of three or four partitions, as different writers leave them. Each has this table's separator
    /// and options, but columns may have other kinds of values and decimal signs, and `c` may be named `user`.
    public List<byte[]> partitions(SplittableRandom random) {
        List<String> kinds = (separator.isEmpty() ? VALUES : CELLS).subList(0, random.nextBoolean() ? 5 : 10);
        List<String> usual = Stream.generate(() -> pick(random, kinds)).limit(3).toList();
        List<byte[]> files = new ArrayList<>();
        for (int left = random.nextInt(3, 5); left > 0; left--) {
            List<String> columns = usual.stream()
                    .map(each -> random.nextInt(3) == 0 ? pick(random, kinds) : each)
                    .toList();
            String text = new String(text(rows(random, random.nextInt(1, 4), columns, separator), "x", "\n"), UTF_8);
            files.add((random.nextInt(4) == 0 ? text.replaceAll("\\bc\\b", "user") : text).getBytes(UTF_8));
        }
        return files;
    }

    private byte[] text(List<List<String>> some, String pad, String lineEnd) {
        StringBuilder text =
                new StringBuilder(separator.isEmpty() || !hasHeader ? "" : String.join(separator, NAMES) + lineEnd);
        for (List<String> row : some) {
            text.append(
                            separator.isEmpty()
                                    ? IntStream.range(0, row.size())
                                            .mapToObj(at -> '"' + NAMES.get(at) + "\":" + row.get(at))
                                            .collect(Collectors.joining(",", "{", ",\"pad\":\"" + pad + "\"}"))
                                    : String.join(separator, row) + separator + pad)
                    .append(lineEnd);
        }
        return text.toString().getBytes(UTF_8);
    }

    private static byte[] compressed(byte[] text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text);
        }
        return bytes.toByteArray();
    }
}
