package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Columns with dates such as `14.03.2026`.
@Tag("process")
class WrittenDatesTest {
    private static Sql.Engine engine;

    @TempDir
    Path folder;

    private int files;

    @BeforeAll
    static void start() {
        engine = Sql.startEngine(500_000_000);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private FileTable file(String ending, String content) throws IOException {
        return FileTable.of("t", Files.writeString(folder.resolve(files++ + ending), content));
    }

    private FileTable days(String... cells) throws IOException {
        return file(".csv", Stream.of(cells).map(each -> each + ";1\n").collect(Collectors.joining("", "day;n\n", "")));
    }

    private static Sql on(FileTable table) {
        return engine.local().with(table);
    }

    @Test
    void eachFormOfADateIsRead() throws IOException, InterruptedException {
        List<String> forms = List.of(
                "2026/03/04",
                "2026.3.4",
                "2026-3-4",
                "2026-03-04",
                "04.03.2026",
                "4. 3. 2026",
                "4 Mar 2026",
                "04-MAR-2026",
                "4. March 2026",
                "March 4th, 2026",
                "Wed, 4 Mar 2026",
                "2026-Mar-04");

        assertEquals(
                "2026-03-04 " + forms.size(),
                rows(on(days(forms.toArray(String[]::new))), "select day + 0, count(*) from t group by 1"));
    }

    @Test
    void eachFormOfATimeIsRead() throws IOException, InterruptedException {
        List<String> forms = List.of(
                "04.03.2026 15:05",
                "2026/03/04 15:05:00.000",
                "04.03.2026 15:05:00,0000000",
                "Mar 4, 2026 3:05 pm",
                "Wed, 04 Mar 2026 16:05:00 +0100",
                "04/Mar/2026:10:05:00 -05:00",
                "4 Mar 2026 15:05:00 GMT",
                "2026-03-04T15:05:00Z",
                "2026/03/04T15:05Z");

        assertEquals(
                "true " + forms.size(),
                rows(
                        on(days(forms.toArray(String[]::new))),
                        "select day = timestamp '2026-03-04 15:05', count(*) from t group by 1"));
    }

    @Test
    void allPathsReadDatesAndEmptyCellsOfCsvAndJson() throws IOException, InterruptedException {
        String json = "{\"day\":\"14 Mar 2026\"}\n{\"day\":\"\"}\n{\"day\":\"1 Apr 2026\"}\n";
        for (FileTable each : List.of(days("14.03.2026", "", "01.04.2026"), file(".jsonl", json))) {
            SqlResult result = EachPath.of(on(each)).query("select month(day), day from t order by day");

            assertEquals("3 2026-03-14; 4 2026-04-01; NULL NULL", rows(result));
            assertHas(result.report().notes().toString(), "the column day of t is read as dates");
        }
    }

    @Test
    void aQueryThatWorksWithTextsKeepsThemAlsoAfterOneThatNeedsDates() throws IOException, InterruptedException {
        Sql sql = on(days("14.03.2026", "01.04.2026"));

        assertEquals("18", rows(sql, "select max(day) - min(day) from t"));
        assertEquals(
                "01.04.2026 NULL; 14.03.2026 NULL", rows(sql, "select day, try_cast(day as date) from t order by day"));
        assertEquals("1", rows(sql, "select count(*) from t where day like '%.03.%' and day = '14.03.2026'"));
    }

    @Test
    void onlyTheColumnsThatMustBeDatesBecomeDates() throws IOException, InterruptedException {
        Sql sql = on(file(".csv", "a;b;c;open\n14.03.2026;2026/03/20;14 Mar 2026;03/04/2026\n"));

        assertEquals("6 14 Mar 2026 03/04/2026", rows(sql, "select b - a, c, open from t where c like '14%'"));
        assertEquals("2026-03-14 2026/03/20 03/04/2026", rows(sql, "select a::date, b, open from t"));
        assertEquals("3", rows(sql, "with u as (select a as d, * from t) select month(d) from u where d = c"));
        assertHas(rows(sql, "describe select a + 1 as next from t"), "next DATE");
        assertFails(Kind.WRONG, sql, "select month(a), nothing_ from t", "\"nothing_\" not found");
        assertFails(Kind.WRONG, sql, "select month(a), open from t where a = '14.03.2026'", "like '2026-03-14'");
    }

    @Test
    void aDeclaredDateNeedsNoPatternAndADeclaredTextStaysOne() throws IOException, InterruptedException {
        FileTable table = days("14.03.2026", "NA");

        assertEquals("2026-03-14; NULL", rows(on(table.withColumns("day date")), "select day from t"));
        assertFails(Kind.WRONG, on(table.withColumns("day varchar")), "select month(day) from t", ":\n  \"month\"(");
    }

    @Test
    void anotherValueOfTheColumnShowsTheOrderOfDayAndMonth() throws IOException, InterruptedException {
        SqlResult result = on(days("03/04/2026", "3/14/2026")).query("select month(day) from t");

        assertEquals("3; 3", rows(result));
        assertHas(result.report().notes().toString(), "the month first, as in '3/14/2026'");
    }

    @Test
    void ambiguousDatesAreRefusedWithAPatternThatReadsThem() throws IOException, InterruptedException {
        String query = "select month(day) from t";
        FileTable open = days("03/04/2026", "14.03.2026");

        assertFails(Kind.WRONG, on(open), query, "'03/04/2026'", "time-pattern='d/M/yyyy' or time-pattern='M/d/yyyy'");
        assertFails(Kind.WRONG, on(days("03.04.2026", "03.14.2026")), query, "disagree", "time-pattern");
        assertFails(Kind.WRONG, on(days("14-Mar-26")), query, "two digits", "time-pattern='d-MMM-yy'");
        assertFails(Kind.WRONG, on(days("14.03.2026 10:00 CET")), query, "time zone", "time-pattern='d.M.yyyy H:mm z'");
        assertEquals(
                "4",
                rows(on(days("03/04/2026").withColumns("day date").withOptions("time-pattern='d/M/yyyy'")), query));
        assertFails(Kind.FILE, on(days("03.04.2026").withOptions("time-pattern=MM.dd.yyyy")), query, "declare");
    }

    @Test
    void aCellThatIsNoDateIsNamed() throws IOException {
        String query = "select month(day) from t";

        assertFails(Kind.FILE, EachPath.of(on(days("14.03.2026", "31.02.2026"))), query, "line 3 of", "'31.02.2026'");
        for (String each : List.of("infinity", "14.03.26", "31.02.2026 10:00 +01:00")) {
            assertFails(Kind.FILE, on(days(each, "14.03.2026", "15.03.2026")), query, "line 2 of", "'" + each + "'");
        }
    }
}
