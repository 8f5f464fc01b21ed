package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Trial;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A file that DuckDB reads itself gives the result of the same file packed, which Hypha's readers read.
@Tag("process")
@Tag("trial")
class PlainTextTest {
    private static final int BYTES = 600_000;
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
            "\"\"~\"5\"~NA");
    private static final List<String> VALUES = List.of(
            "7~-12~null~9999999999999999999",
            "1.5~-0.25~3~1E-5",
            "true~false",
            "\"0870\"~\"\"",
            "\"2026-01-31\"~null",
            "\"2026-03-01T10:00:00\\u002B01:00\"~\"2026-03-01 10:00:00\"",
            "\"a\\\"\\n\"~\"\\ud83d\\ude00 ö\"~\"NA\"",
            "{\"a\": [1, {}], \"b\":\"}\"}~[]");
    private static final List<String> DAMAGE =
            List.of(" ", "\"", ",", "\r", "\n", "\t", "x", "0", "-", ".", "\\", "}", "\\ud83d");

    @TempDir
    Path folder;

    @Test
    void bothWaysAgreeOnTypesRowsNotesAndRefusals() throws Exception {
        int files = Integer.getInteger("hypha.sql.files", Trial.size(12, 1_000));
        int plain = 0;
        try (Sql.Engine engine = Sql.startEngine(500_000_000)) {
            for (int seed = 0; seed < files; seed++) {
                byte[] content = text(new SplittableRandom(seed), seed % 2 == 0).getBytes(UTF_8);
                Path file = folder.resolve("rows-" + seed);
                try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                    out.write(content);
                }
                Sql sql = engine.local().with(FileTable.of("t", file).withOptions(seed % 3 == 0 ? "null=NA" : ""));
                String some = "select count(*), sum(hash("
                        + (seed % 2 == 0 ? "id, c0::varchar, c1::varchar, c3::varchar" : "id, a, b, e")
                        + ")), (select id from t limit 1 offset 4000) from t";
                String expected = answer(sql);
                String ofSome = answer(sql, some);
                Files.write(file, content);
                assertEquals(ofSome, answer(sql, some), "extracted, seed " + seed);
                assertEquals(expected, answer(sql), "seed " + seed);
                if (!expected.startsWith("HYP-")) {
                    plain +=
                            Stream.of(rows(sql, "select unnest(current_setting('allowed_paths')) from (from t limit 1)")
                                                    .split("; "))
                                            .anyMatch(each -> new File(each).length() == content.length)
                                    ? 1
                                    : 0;
                    var _ = answer(sql);
                    assertEquals(expected, answer(sql), "as Parquet, seed " + seed);
                }
                Files.delete(file);
            }
        }
        assertTrue(plain >= files / 2, plain + " were plain");
    }

    private static String answer(Sql sql) throws InterruptedException {
        return answer(sql, "select any_value(typeof(t)), count(*), sum(hash(columns(*)::varchar)) from t");
    }

    private static String answer(Sql sql, String query) throws InterruptedException {
        try {
            SqlResult result = sql.query(query);
            return rows(result) + result.report().notes();
        } catch (SqlException e) {
            return e.getMessage();
        }
    }

    private static String text(SplittableRandom random, boolean isJson) {
        List<List<String>> columns = Stream.generate(
                        () -> List.of(pick(random, isJson ? VALUES : CELLS).split("~", -1)))
                .limit(5)
                .toList();
        String separator = pick(random, isJson ? List.of(",", ", ") : List.of(",", ";", "\t"));
        String end = pick(random, List.of("\n", "\r\n"));
        StringBuilder text =
                new StringBuilder(isJson ? "" : String.join(separator, "id", "a", "B", "c", "d", "e") + end);
        for (int row = 0; text.length() < BYTES; row++) {
            text.append(isJson ? "{\"id\":" : "").append(row);
            for (int each = 0; each < columns.size(); each++) {
                // The rarer forms begin when the first rows have been judged.
                text.append(separator)
                        .append(isJson ? "\"C" + each + "\": " : "")
                        .append(row < 200 ? columns.get(each).getFirst() : pick(random, columns.get(each)));
            }
            text.append(isJson ? "}" : "").append(end);
        }
        if (random.nextInt(3) == 0) {
            text.insert(random.nextInt(BYTES), pick(random, DAMAGE));
        }
        return text.substring(0, text.length() - (random.nextInt(5) == 0 ? random.nextInt(6) : 0));
    }

    private static String pick(SplittableRandom random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
