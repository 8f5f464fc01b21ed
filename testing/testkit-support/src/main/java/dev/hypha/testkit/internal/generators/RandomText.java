package dev.hypha.testkit.internal.generators;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A random table of CSV or JSON Lines with the columns `id` and `C0` to `C4`, sometimes damaged.
///
/// @param declared the type of a column, or empty
public record RandomText(String content, String declared, String options) {
    private static final List<String> CELLS = List.of(
            "7~-12~0~",
            "1.5~-0.25~3~1e5~.5",
            "1.250~950",
            "\"2,5\"~4~\"1.200,50\"",
            "0870~12",
            "+1.5~-2",
            "true~FALSE~",
            "9223372036854775807~1~99999999999999999999",
            "2026-01-31~2024-02-29",
            "2026-03-01T10:00:00Z~2026-03-01 10:00:00.123456789+01:00~2026-03-01 10:00~2026-03-01",
            "tea~\"a,;\"\"b\"\"\"~\"x\ny\"~\"\"~~Jö 😀~#x~\\N",
            "NaN~-Infinity~1",
            "2147483647~2147483648~-2147483648~-0",
            "999.994~999.995~0.005~1e-05~9.9e2~12345e-3~1e-30~0e9",
            "Total~\"Total\"~~NA~\"Sum\"\"\"",
            "\"\"~\"5\"~NA");
    private static final List<String> VALUES = List.of(
            "7~-12~null~9999999999999999999",
            "1.5~-0.25~3~1E-5",
            "true~false",
            "19.90~1.123456789012345678~0.00001~0.0001~100.0~-0.0~1e2~12345678901234.5",
            "-0~-9999999999999999999~2147483648~5",
            "[19.90]~[1.5, 0.0001, 100.0, 0.0]~[1e2]~[-0]~[-0.0]~[0.0000001]~[9999999999999999999]~[1.123456789012345678]",
            "[\"\\u001f\"]~[\"\\u00e9\\/\\b\\u007f\\u2028\"]~{\"a\":1,\"a\":null}~[\"\\ud83d\\ude00\"]",
            "\"0870\"~\"\"",
            "\"2026-01-31\"~null",
            "\"2026-03-01T10:00:00\\u002B01:00\"~\"2026-03-01 10:00:00\"",
            "\"a\\\"\\n\"~\"\\ud83d\\ude00 ö\"~\"NA\"",
            "{\"a\": [1, {}], \"b\":\"}\"}~[]");
    private static final List<String> DAMAGE =
            List.of(" ", "\"", ",", "\r", "\n", "\t", "x", "0", "-", ".", "\\", "}", "\\ud83d");

    private static final List<String> TYPES = List.of(
            "integer", "bigint", "double", "decimal(5,2)", "decimal(38,18)", "varchar", "timestamp", "date", "json");

    public static RandomText of(SplittableRandom random, int rows) {
        boolean isJson = random.nextBoolean();
        List<String> kinds = isJson ? VALUES : CELLS;
        List<String> columns =
                Stream.generate(() -> pick(random, kinds)).limit(5).toList();
        String otherKind = pick(random, kinds);
        int otherFrom = random.nextInt(isJson ? 10 * rows : rows);
        String separator = pick(random, isJson ? List.of(",", ", ") : List.of(",", ";", "\t"));
        String end = pick(random, List.of("\n", "\r\n"));
        StringBuilder text =
                new StringBuilder(isJson ? "" : String.join(separator, "C0", "C1", "C2", "C3", "C4", "id") + end);
        for (int row = 0; row < rows; row++) {
            text.append(isJson ? "{" : "");
            for (int each = 0; each < columns.size(); each++) {
                List<String> cells =
                        List.of((each == 1 && row >= otherFrom ? otherKind : columns.get(each)).split("~", -1));
                // In a long file, the rarer forms begin when the first rows have been judged.
                text.append(isJson ? "\"C" + each + "\": " : "")
                        .append(row < 200 && rows > 200 ? cells.getFirst() : pick(random, cells))
                        .append(separator);
            }
            text.append(isJson ? "\"id\":" : "")
                    .append(row)
                    .append(isJson ? "}" : "")
                    .append(end);
        }
        if (random.nextInt(3) == 0) {
            text.insert(
                    text.offsetByCodePoints(0, random.nextInt(text.codePointCount(0, text.length()))),
                    pick(random, DAMAGE));
        }
        text.setLength(text.length() - (random.nextInt(5) == 0 ? random.nextInt(4) : 0));
        return new RandomText(
                text + (random.nextInt(10) == 0 ? end : ""),
                random.nextInt(3) == 0 ? "c2 " + pick(random, TYPES) : "",
                pick(random, List.of("", "", "", "null=NA", "broken=skip", "plus=text", "decimal=comma")));
    }

    private static String pick(SplittableRandom random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
