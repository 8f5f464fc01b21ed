package dev.hypha.cli.internal.job;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphJob;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.internal.cluster.GraphPlan;
import dev.hypha.graph.sql.QuerySource;
import dev.hypha.local.LocalRuntime;
import dev.hypha.sql.Sql;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Graph jobs whose edges are the rows of a query.
@Tag("process")
@Timeout(300)
class JobQueryTest {
    private static Sql.Engine engine;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        engine = Sql.startEngine();
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private static List<String> blocksOfGuide(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Checkout.file("docs/graph-sources.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @Test
    void theGuideLeadsFromPaymentsToRanks() throws Exception {
        Path payments = Files.writeString(
                folder.resolve("payments.csv"), blocksOfGuide("csv").getFirst());
        Path ranks = folder.resolve("ranks");
        String job = blocksOfGuide("yaml")
                .getFirst()
                .replace("payments.csv", "'" + payments + "'")
                .replace("path: ranks", "path: '" + ranks + "'");
        try (LocalRuntime runtime =
                LocalRuntime.builder().node("one").node("two").start()) {
            GraphCluster.submit(runtime, JobFile.parse(job + "execution: {workers: 2}"))
                    .join();
        }

        Said said = new LiveCluster(folder, "")
                .run(
                        Map.of(),
                        "sql",
                        "--file",
                        "ranks=" + ranks,
                        "-o",
                        "csv",
                        "select id, round(value, 2) as rank from ranks order by rank desc");

        assertEquals(
                blocksOfGuide("csv").getLast().lines().toList(),
                said.out().lines().toList(),
                said::toString);
    }

    @Test
    void aQueryTakesNeitherAnEdgeForAHeaderNorResultsForEdgesWithoutAWord() throws Exception {
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.writeString(links.resolve("day.csv"), "ann,bo\nbo,cy\n");
        JobSpec spec = JobSpec.named("parts")
                .source(
                        "query",
                        Map.of("ids", "text", "tables.links", links.toString(), "query", "select * from links"))
                .algorithm("wcc", Map.of())
                .files(links.resolve("parts"))
                .build();
        try (LocalRuntime runtime = LocalRuntime.builder().node("one").start()) {
            SubmittedJob first = GraphCluster.submit(runtime, spec);
            first.join();
            assertHas(first.log(0).warnings().toString(), "takes [ann, bo] for the names", "header=no");

            SubmittedJob second = GraphCluster.submit(runtime, spec);
            assertHas(assertThrows(GraphException.class, second::join).getMessage(), "results of a graph job in parts");
        }
    }

    @Test
    void aPolicySeesThePathsOfAllTables() {
        JobSpec spec = JobFile.parse("""
                name: joined
                source: {type: query, query: select 1, tables: {a: /data/a, b: 's3://shop/b'}, formats: {a: separator=tab}}
                algorithm: wcc
                """);

        assertEquals(spec, JobFile.parse(JobFile.json(spec)));
        assertHas(new GraphPlan(spec).paths().toString(), "/data/a", "s3://shop/b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            select 1, 2 union all select 2, 3            | number | {1=0, 2=1, 3=2}
            select 2 as target, 'x' as at, 1 as source   | number | {1=0, 2=1}
            select 1, '007'                              | text   | {007=1, 1=0}
            select 1, 'bo'                               | number | set source.ids to text
            select 1, 2.5                                | text   | declare the column as varchar
            select 1, null as payee                      | number | row 1 of the query has NULL in the column payee
            select 2 as target, 1 as origin              | number | whose names and order disagree
            select 1, 2, 3                               | number | set graph.weighted to true
            select 1, 2 from nowhere                     | number | the query of the edges has failed
            """)
    void rowsAreEdgesOrAreRefused(String query, String ids, String expected) throws InterruptedException {
        GraphSource source = ids.equals("text")
                ? QuerySource.withTextIds(engine.local(), query, JobSpec.Schema.PLAIN)
                : QuerySource.of(engine.local(), query, JobSpec.Schema.PLAIN);
        Map<String, Object> hops = new ConcurrentSkipListMap<>();
        GraphJob job = GraphJob.of(source, (VertexIds known) -> new BreadthFirstSearch(known.numberOf("1")))
                .workers(2)
                .sink(GraphSink.callbackWithTextIds(hops::put));

        if (expected.startsWith("{")) {
            job.run();
            assertEquals(expected, hops.toString());
        } else {
            assertHas(assertThrows(GraphException.class, job::run).getMessage(), "HYP-GRAPH-001", expected);
        }
    }
}
