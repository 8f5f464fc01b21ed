package dev.hypha.graph;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.graph.algorithms.ClusteringCoefficient;
import dev.hypha.graph.algorithms.CommunityDetection;
import dev.hypha.graph.algorithms.ConnectedComponents;
import dev.hypha.graph.algorithms.PageRank;
import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.algorithms.ShortestPaths;
import dev.hypha.graph.algorithms.StrongComponents;
import dev.hypha.graph.algorithms.TriangleCount;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Repeats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Graphs whose ids are texts.
@Timeout(300)
class TextIdsTest {
    private static final String[] PIECES = {
        "a", "A", "b", " ", "\0", "é", "e\u0301", "\uFFFD", "\uD83D\uDE00", "12345678", ",", "\""
    };

    @TempDir
    private Path folder;

    /// A graph with a text for each number.
    private record Named(GraphSource numbers, Map<Long, String> texts) implements TextIdSource {
        @Override
        public boolean directed() {
            return numbers.directed();
        }

        @Override
        public boolean weighted() {
            return numbers.weighted();
        }

        @Override
        public void scanTexts(TextConsumer consumer) throws IOException {
            numbers.scanVertices(id -> consumer.vertex(texts.get(id)));
            numbers.scanEdges((from, to, weight) -> consumer.edge(texts.get(from), texts.get(to), weight));
        }
    }

    /// Similar texts, in the order of the numbers.
    private static Map<Long, String> textsOf(RandomGraph graph, Random random) {
        Set<String> texts =
                new TreeSet<>(Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare));
        while (texts.size() < graph.size()) {
            texts.add(random.ints(random.nextInt(5), 0, PIECES.length)
                    .mapToObj(at -> PIECES[at])
                    .collect(Collectors.joining()));
        }
        Iterator<String> next = texts.iterator();
        Map<Long, String> byNumber = new HashMap<>();
        IntStream.range(0, graph.size()).mapToLong(graph::id).sorted().forEach(id -> byNumber.put(id, next.next()));
        return byNumber;
    }

    @Test
    void eachAlgorithmGivesWhatItGivesWithNumbersInTheSameOrder() throws InterruptedException {
        for (int seed = 1; seed <= Repeats.count(5, 25); seed++) {
            Random random = new Random(seed);
            RandomGraph graph = new RandomGraph(random);
            Map<Long, String> texts = textsOf(graph, random);
            long source = graph.id(random.nextInt(graph.size()));
            List<LongFunction<GraphProgram>> programs = List.of(
                    BreadthFirstSearch::new,
                    ShortestPaths::new,
                    from -> new PathTree(from, true),
                    from -> new PageRank(0.85, 4).seeds(from).weighted(),
                    _ -> new PageRank(0.85, 4),
                    _ -> new ConnectedComponents(),
                    _ -> new StrongComponents(),
                    _ -> new CommunityDetection(3),
                    _ -> new ClusteringCoefficient(),
                    _ -> new TriangleCount());
            for (LongFunction<GraphProgram> each : programs) {
                GraphProgram program = each.apply(source);
                Map<String, Object> expected = new TreeMap<>();
                GraphalyticsTest.run(GraphJob.of(graph, program))
                        .forEach((id, value) -> expected.put(texts.get(id), withTexts(program, value, texts)));
                Supplier<GraphJob> job =
                        () -> GraphJob.of(new Named(graph, texts), ids -> each.apply(ids.numberOf(texts.get(source))));

                assertEquals(expected, Jobs.results(job.get()), "seed " + seed + ", " + program);
                assertEquals(
                        Jobs.results(job.get().partitions(4)),
                        Jobs.results(Jobs.withKill(job.get().partitions(4), 3)),
                        "seed " + seed + ", " + program + " after a kill");
            }
        }
    }

    private static Object withTexts(GraphProgram program, Object value, Map<Long, String> texts) {
        if (value instanceof ResultRow row) {
            return new ResultRow(row.names(), Arrays.asList(row.values().getFirst(), texts.get((Long)
                    row.values().getLast())));
        }
        return program.valuesAreVertices() || program instanceof StrongComponents ? texts.get((Long) value) : value;
    }

    private JobSpec job(String content, String options, String algorithm) throws IOException {
        Path file = Files.writeString(
                folder.resolve("edges"), content.replace('↵', '\n').replace('→', '\t'));
        return JobFile.parse("name: names\nsource: {type: edges, ids: text, path: '" + file + "', "
                + (options == null ? "" : options) + "}\nalgorithm: " + algorithm + "\nsink: {type: files, path: '"
                + folder.resolve("out") + "'}\nexecution: {workers: 2, partitions: 2, partitioner: range}");
    }

    private static GraphJob inProcess(JobSpec spec) {
        return GraphJob.of(spec.openSource(), (VertexIds ids) -> spec.openProgram(ids));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            from,to↵ann,bo↵cy,bo                         §                       § {ann=ann, bo=ann, cy=ann}
            `\uFEFFPayments↵↵To;From;At↵bo;ann;9`         §                       § {ann=ann, bo=ann}
            `# exported, today↵%↵src→dst↵New York→Rome`  §                       § {New York=New York, Rome=New York}
            source,target↵#tag,%rate↵007,7               §                       § {#tag=#tag, %rate=#tag, 007=007, 7=007}
            source,target↵"Li, Bo","say ""hi""\"         §                       § {Li, Bo=Li, Bo, say "hi"=Li, Bo}
            ann bo↵Ann Bo                                § header: no            § {Ann=Ann, Bo=Ann, ann=ann, bo=ann}
            payer,payee↵ann,bo                           § header: yes           § {ann=ann, bo=ann}
            at,payer,payee↵mon,ann,bo                    § columns: [payer,payee] § {ann=ann, bo=ann}
            ann,bo,12↵cy,di,1                            § columns: [1,2]        § {ann=ann, bo=ann, cy=cy, di=cy}
            ann bo cy↵di                                 § adjacency: true       § {ann=ann, bo=ann, cy=ann, di=di}
            payer,payee↵ann,bo                           §                       § set source.header to no or yes
            New York Rome↵Oslo Bern                      § header: no            § Put ids that have the separator in quotes
            Payments,2026↵source,target↵ann,bo           §                       § leave it out by source.skip
            payer,payee,2025↵ann,bo,7                    § columns: [1,2]        § set source.header to no or yes
            ann,bo,NA↵bo,cy,7                            § columns: [1,2]        § set source.header to no or yes
            ann,bo,.5↵bo,cy,7                            § columns: [1,2]        § {ann=ann, bo=ann, cy=ann}
            from to↵ann bo↵# more↵cy di                  §                       § it may be a comment
            from,to↵ann,bo,#cy                           §                       § 3 columns instead of 2
            from,to↵ann,bo,# a note                      §                       § {ann=ann, bo=ann}
            from,to↵ann,                                 §                       § column 2 is empty
            """)
    void filesAsPeopleSaveThem(String content, String options, String expected) throws Exception {
        GraphJob job = inProcess(job(content, options, "wcc"));

        if (expected.startsWith("{")) {
            assertEquals(expected, Jobs.results(job).toString());
        } else {
            assertHas(Jobs.refusal(job), expected);
        }
    }

    @Test
    void aClusterTakesTextsInParametersAndWritesThemAsCsv() throws Exception {
        String edges = "from,to↵ann,\"Li, Bo\"↵\"Li, Bo\",cy↵di,ann";
        try (LocalRuntime runtime =
                LocalRuntime.builder().node("one").node("two").start()) {
            GraphCluster.submit(runtime, job(edges, "", "{name: bfs, source: 'Li, Bo', predecessors: true}"))
                    .join();

            assertEquals(
                    """
                    id,distance,predecessor
                    "Li, Bo",0,
                    "ann",9223372036854775807,
                    id,distance,predecessor
                    "cy",1,"Li, Bo"
                    "di",9223372036854775807,
                    """,
                    Files.readString(folder.resolve("out/part-00000"))
                            + Files.readString(folder.resolve("out/part-00001")));

            SubmittedJob unknown =
                    GraphCluster.submit(runtime, job(edges, "", "{name: pagerank, seeds: ['Li, Bo', cx]}"));
            assertHas(
                    assertThrows(GraphException.class, unknown::join).getMessage(),
                    "algorithm.seeds is wrong: the graph has no vertex 'cx'; name one that it has, such as 'cy'");
        }
    }

    @Test
    void aFileOfVerticesAddsSomeAndRefusesOthers() throws Exception {
        Path vertices = Files.writeString(folder.resolve("vertices"), "name,id\nAnn,ann\nBo,bo\nCy,cy\n");
        String option = "vertices: '" + vertices + "'";

        assertEquals(
                "{ann=ann, bo=ann, cy=cy}",
                Jobs.results(inProcess(job("from,to↵ann,bo", option, "wcc"))).toString());
        assertHas(Jobs.refusal(inProcess(job("from,to↵ann,di", option, "wcc"))), "the end 'di', which is no vertex");

        Files.writeString(vertices, "ann # a note\nbo #cy\n");
        assertHas(Jobs.refusal(inProcess(job("from,to↵ann,bo", option + ", header: no", "wcc"))), "more than an id");

        Files.writeString(vertices, "zed\nann\nbo\n");
        assertEquals(
                "{ann=ann, bo=ann, zed=zed}",
                Jobs.results(inProcess(job("from,to↵ann,bo", option + ", header: no", "wcc")))
                        .toString());
    }

    @Test
    void aPartWithoutAHeaderLosesNoEdge() throws Exception {
        Path parts = Files.createDirectory(folder.resolve("parts"));
        Files.writeString(parts.resolve("a"), "source,target\nann,bo\n");
        Files.writeString(parts.resolve("b"), "bo,cy\ncy,di\n");
        Function<String, GraphJob> withHeader =
                header -> inProcess(JobFile.parse("{name: a, algorithm: wcc, source: {type: edges, ids: text, header: "
                        + header + ", path: '" + parts + "'}}"));

        assertHas(Jobs.refusal(withHeader.apply("yes")), "begins with [bo, cy]", "give each part the same one");
        assertEquals(
                "{ann=ann, bo=ann, cy=ann, di=ann}",
                Jobs.results(withHeader.apply("no")).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann bo\n", "from,to\nann,bo\n", "1 2\n3 x7\n", "1 99999999999999999999\n"})
    void theRefusalOfATextNamesTheOption(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("edges"), content);

        assertHas(
                Jobs.refusal(GraphJob.of(EdgeListSource.of(file), new ConnectedComponents())),
                "set source.ids to text");
    }

    @Test
    void whatWouldTakeTextsForNumbersIsRefused() {
        TextIdSource graph = new Named(Jobs.graph("1 2"), Map.of(1L, "a", 2L, "b"));

        assertHas(
                assertThrows(GraphException.class, () -> GraphJob.of(graph, new BreadthFirstSearch(1)))
                        .getMessage(),
                "numberOf");
        assertHas(
                Jobs.refusal(GraphJob.of(graph, new ConnectedComponents()).sink(GraphSink.callback((_, _) -> {}))),
                "callbackWithTextIds");
        assertHas(
                Jobs.refusal(GraphJob.of(
                        new Named(Jobs.graph("1 2"), Map.of(1L, "?", 2L, "\uD83D")), new ConnectedComponents())),
                "surrogate");
    }

    @Test
    void aSessionReadsItsTextsOnce() throws Exception {
        Path file = Files.writeString(folder.resolve("edges"), "from,to\nann,bo\n");
        GraphSession session = GraphSession.of(EdgeListSource.of(file).withTextIds(), 2, Partitioner.hash());
        assertEquals(Map.of("ann", "ann", "bo", "ann"), Jobs.results(session.job(new ConnectedComponents())));
        Files.delete(file);

        assertEquals(
                Map.of("ann", 0L, "bo", 1L),
                Jobs.results(session.job(ids -> new BreadthFirstSearch(ids.numberOf("ann")))));
        session.clear();
    }

    @Test
    void aCheckpointBelongsToItsTexts() {
        MemoryCheckpointStore store = new MemoryCheckpointStore();
        PageRank program = new PageRank(0.85, 500);
        Jobs.interrupt(GraphJob.of(new Named(Jobs.graph("1 2"), Map.of(1L, "a", 2L, "b")), program), store, "graph/a");

        GraphJob renamed = GraphJob.of(new Named(Jobs.graph("1 2"), Map.of(1L, "b", 2L, "c")), program);
        assertHas(Jobs.refusal(renamed.checkpoints(store, "graph/a", 3)), "HYP-GRAPH-005", "other vertices");
    }
}
