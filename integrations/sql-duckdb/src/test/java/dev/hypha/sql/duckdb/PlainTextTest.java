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
import dev.hypha.testkit.internal.generators.RandomText;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final int ROWS = 12_000;

    @TempDir
    Path folder;

    @Test
    void bothWaysAgreeOnTypesRowsNotesAndRefusals() throws Exception {
        int files = Integer.getInteger("hypha.sql.files", Trial.size(12, 1_000));
        int plain = 0;
        try (Sql.Engine engine = Sql.startEngine(500_000_000)) {
            for (int seed = 0; seed < files; seed++) {
                RandomText text = RandomText.of(new SplittableRandom(seed), ROWS);
                byte[] content = text.content().getBytes(UTF_8);
                Path file = folder.resolve("rows-" + seed);
                try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                    out.write(content);
                }
                Sql sql = engine.local().with(FileTable.of("t", file).withOptions(text.options()));
                String some =
                        "select count(*), sum(hash(id, c0::varchar, c1::varchar, c3::varchar)), (select id from t limit 1 offset 4000) from t";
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
}
