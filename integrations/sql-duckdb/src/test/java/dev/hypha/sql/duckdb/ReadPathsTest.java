package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.duckdb.internal.files.ReadPath;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.generators.RandomText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each [ReadPath] gives the same answer. `ReleasedResultsTest` compares that of the corpus with the releases.
@Tag("process")
@Tag("trial")
class ReadPathsTest {
    private static final Path CORPUS = Checkout.file("testing/compatibility/corpus/inputs");
    private static final String ORDERS = "id,customer,note\n1,2,a\n2,7,b\n3,1,c\n";

    private static Sql.Engine engine;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        engine = Sql.startEngine(OptionalLong.of(500_000_000), OptionalLong.of(50_000_000));
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private FileTable table(String name, String content) throws IOException {
        return FileTable.of("t", Files.writeString(folder.resolve(name), content));
    }

    private static Sql on(FileTable table) {
        return EachPath.of(engine.local().with(table));
    }

    static List<Path> corpus() throws IOException {
        List<Path> inputs = new ArrayList<>();
        for (String each : List.of("tables", "logs", "folders", "queries")) {
            try (Stream<Path> files = Files.list(CORPUS.resolve(each))) {
                files.sorted().map(CORPUS::relativize).forEach(inputs::add);
            }
        }
        return inputs;
    }

    @ParameterizedTest
    @MethodSource("corpus")
    void theCorpusGivesOneAnswer(Path input) throws Exception {
        boolean isQuery = input.startsWith("queries");
        Path files = isQuery ? CORPUS.resolve("tables/clean.csv") : CORPUS.resolve(input);
        String answer = EachPath.answer(
                on(FileTable.of("t", files)), isQuery ? Files.readString(CORPUS.resolve(input)) : "from t");
        assertFalse(answer.contains(Kind.WRONG.code()) || answer.contains(Kind.ENGINE.code()), answer);
    }

    @Test
    void randomFilesGiveOneAnswer() throws Exception {
        for (int seed = 0; seed < Integer.getInteger("hypha.sql.files", Trial.size(8, 1_000)); seed++) {
            RandomText text = RandomText.of(new SplittableRandom(seed), 3);
            FileTable table = table("rows-" + seed, text.content())
                    .withColumns(text.declared())
                    .withOptions(text.options());
            String answer = EachPath.answer(on(table), "from t -- seed " + seed);
            assertFalse(answer.contains(Kind.WRONG.code()) || answer.contains(Kind.ENGINE.code()), text + answer);
        }
    }

    @Test
    void aForcedPathIsTaken() throws Exception {
        Sql sql = engine.local().with(table("a.csv", ORDERS));
        List<String> read = new ArrayList<>();
        for (ReadPath path : ReadPath.values()) {
            String files = EachPath.forcing(
                    path, () -> rows(sql, "select unnest(current_setting('allowed_paths')) from t where id = 1"));
            List<String> starts = new ArrayList<>();
            for (String each : files.split("; ", -1)) {
                if (Files.isRegularFile(Path.of(each))) {
                    starts.add(Files.readString(Path.of(each), ISO_8859_1).substring(0, 3));
                }
            }
            read.add(path + " " + starts.stream().sorted().toList());
        }
        assertHas(read, " COPY [PAR]", "WIDE_COPY [1,2]", "EXTRACT [PAR, id,]", "DIRECT [id,]", "DIRECT_COPY [PAR]");
    }

    @Test
    void aCorrelatedSubqueryNeedsOnlyItsColumns() throws Exception {
        // DuckDB keeps the unused columns below count(*), but not below a named column.
        String query = "select count(*) from t where not exists (select * from t c where c.id = t.customer)";
        FileTable orders = table("a.csv", ORDERS);
        assertEquals("1", rows(on(orders), query));
        assertEquals("1", rows(on(orders.withColumns("note date")), query), "no note is a date");
    }

    /// The cross product would exceed the limit of temporary files.
    @Test
    void tablesWithDeclaredTypesAreJoinedBeforeACorrelatedSubquery() throws Exception {
        StringBuilder text = new StringBuilder("id,n\n");
        for (int each = 0; each < 2_000; each++) {
            text.append(new UUID(0, each)).append(",0").append(each).append('\n');
        }
        Sql sql = engine.local().with(table("a.csv", text.toString()).withColumns("id uuid, n integer"));
        assertEquals("1", rows(sql, """
                select count(*) from t a, t b, t c
                where a.id = b.id and b.id = c.id and exists (select 1 from t x where x.id = a.id and x.n >= b.n)
                and not exists (select 1 from t y where y.n = c.n + 1)"""));
    }

    @Test
    void aConditionCanLeaveOutARowWithABadValue() throws Exception {
        FileTable table = table("a.csv", "id,n\n1,5\n2,😀\n").withColumns("n integer");
        assertEquals("5", rows(on(table), "select sum(n) from t where n > 1 and id <> 2"));
        assertFails(Kind.FILE, engine.local().with(table), "from t", "line 3 of", "declare another type");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select t from t",
                "select main.t from t",
                "select memory.main.t from t",
                "select main.t.note from t",
                "select U.note from t u",
                "select u.note from t U",
                "select j.note from (t cross join range(1)) j",
                "with w as (from t) select w.note from w",
                "select x.note from t x, t y",
                "select t.to_json() from t",
                "select (select t) from t",
                "select #3 from t",
                "select z from t u(x, y, z)",
                "select j from (t cross join range(1)) j",
                "select columns('n.*') from t",
                "select max from (summarize t)",
                "select v from t unpivot (v for k in (note))"
            })
    void aColumnIsReadWithoutItsName(String query) throws Exception {
        assertHas(rows(on(table("a.csv", "id,n,note\n1,2,found\n")), query), "found");
    }

    @Test
    void aNumberBeyondItsTypeIsNamedWithItsLine() throws Exception {
        FileTable table = table("a.csv", "n,price\n" + "2147483647,999.9949\n".repeat(300) + "2147483648,999.9950\n");
        for (String declared : List.of("n integer", "price decimal(5,2)")) {
            assertFails(Kind.FILE, on(table.withColumns(declared)), "select sum(n), sum(price) from t", "line 302 of");
        }
    }

    @Test
    void theTypesOfOtherFilesChangeNeitherDigitsNorErrors() throws Exception {
        Files.writeString(folder.resolve("a.jsonl"), "{\"price\":19.90}\n");
        Files.writeString(folder.resolve("b.csv"), "price,n\nfree," + "9".repeat(38) + "\n");
        Queries.parquet(folder.resolve("c.parquet"), "select 1.5 as n");
        Sql sql = on(FileTable.of("t", folder));
        assertEquals("19.90", rows(sql, "select min(price) from t"));
        assertFails(Kind.FILE, sql, "select max(n) from t", "line 2 of", "b.csv");
    }

    @Test
    void moreFilesThanAreReadDirectlyKeepTheirOrder() throws Exception {
        for (int each = 100; each < 166; each++) {
            Files.writeString(folder.resolve(each + ".jsonl"), "{\"n\":[" + each + ".10]}\n");
        }
        Sql sql = engine.local().with(FileTable.of("t", folder));
        assertEquals(rows(sql, "from t"), EachPath.forcing(ReadPath.DIRECT, () -> rows(sql, "from t")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select count(*) from t where not exists (select 1 from (values (1)) other(note) where other.note = t.id)",
                "select count(*) from t where not exists (select 1 from (values (1)) other(t) where other.t = t.id)"
            })
    void aColumnOfAnotherTableUsesNoneOfThisOne(String query) throws Exception {
        assertEquals("2", rows(on(table("a.csv", ORDERS).withColumns("note date")), query));
    }

    @Test
    void anExponentThatDuckDbRefusesIsNamedWithItsLine() throws Exception {
        FileTable table = table("a.csv", "id,n\n1,1e1\n2,0.001e5\n").withColumns("n decimal(5,2)");

        assertFails(Kind.FILE, on(table), "select sum(n) from t", "line 3 of");
    }

    @Test
    void notesAboutSignsAndHeadersHideNoOthers() throws Exception {
        for (int each = 0; each < 6; each++) {
            Files.writeString(folder.resolve(each + ".csv"), "name,n\na,+5\nname,n\nb,-2\n");
        }
        Files.writeString(folder.resolve("last.csv"), "name,n\na,5\nb,1\nc,1,2,3\nd,1\nTotal,7\n");

        String answer =
                EachPath.answer(on(FileTable.of("t", folder).withOptions("broken=skip")), "select sum(n) from t");

        assertHas(answer, "plus=text", "repeated-header=read", "1 line of", "line 6 of");
    }
}
