package dev.hypha.graph;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.graph.algorithms.BreadthFirstSearch;
import dev.hypha.local.LocalRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A job that does other work than it seems to says so in its log, once, and keeps its result.
@Timeout(120)
class JobWarningsTest {
    private static LocalRuntime runtime;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        runtime = LocalRuntime.builder().node("one").node("two").start();
    }

    @AfterAll
    static void stop() {
        runtime.close();
    }

    /// `careless`: loses messages in the way that `by` names.
    public static class Careless implements AlgorithmProvider {
        @Override
        public String name() {
            return "careless";
        }

        @Override
        public Set<String> parameters() {
            return Set.of("by");
        }

        @Override
        public GraphProgram create(Options parameters) {
            String by = parameters.text("by");
            return new SentMessagesTest.TwoSteps<>(
                    ValueType.LONG,
                    Optional.empty(),
                    vertex ->
                            LongStream.range(0, by.equals("broadcasts") ? 2 : 1).forEach(vertex::sendToNeighbours),
                    (vertex, messages) -> {
                        if (messages.iterator().hasNext()) {
                            messages.forEach(vertex::value);
                        }
                        if (by.equals("loops")) {
                            messages.forEach(vertex::value);
                        }
                    });
        }
    }

    /// Has the name of one of the first algorithms.
    public static final class Namesake extends Careless {
        @Override
        public String name() {
            return "triangles";
        }
    }

    /// `hop`: a search whose provider reads its `source` as a number, as it had to before there were text ids.
    public static final class Hop implements AlgorithmProvider {
        @Override
        public String name() {
            return "hop";
        }

        @Override
        public Set<String> parameters() {
            return Set.of("source", "start");
        }

        @Override
        public GraphProgram create(Options parameters) {
            long source = parameters.number("source");
            return new BreadthFirstSearch(parameters.find("start").isPresent() ? parameters.vertex("start") : source);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: hop, source: 1}           | ', ids: text' | 1
            {name: hop, source: 1}           | ''            | 0
            {name: hop, source: 1, start: 1} | ', ids: text' | 0
            {name: bfs, source: 1}           | ', ids: text' | 0
            {name: cdlp, iterations: 2}      | ', ids: text' | 0
            {name: pagerank, iterations: 2}  | ', ids: text' | 0
            """)
    void aProviderThatMayTakeATextIdForANumberIsToldOfVertex(String algorithm, String ids, int count) throws Exception {
        Path edges = Files.writeString(folder.resolve("edges"), "from,to\n1,2\n2,3\n");
        JobSpec spec = JobFile.parse("{name: hop, source: {type: edges, path: '%s'%s}, algorithm: %s, sink: none}"
                .formatted(edges, ids, algorithm));
        SubmittedJob job = GraphCluster.submit(runtime, spec);

        assertEquals(3, job.join().vertices());
        List<String> warnings = job.log(0).warnings();
        assertEquals(count, warnings.size(), warnings::toString);
        warnings.forEach(warning -> assertHas(warning, "HYP-GRAPH-012", "[source]", "Options.vertex"));
        assertEquals(warnings, JobNotes.of(spec));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: bfs, source: 1}                             | false | 2   | limit of 2 supersteps
            {name: pagerank, iterations: 9}                    | false | 2   | limit of 2 supersteps
            {name: pagerank, iterations: 2}                    | false | 2   |
            {name: bfs, source: 1}                             | false | 100 |
            {name: pagerank}                                   | true  | 100 | set algorithm.weighted to true
            {name: bfs, source: 1, predecessors: true}         | true  | 100 | sssp adds them up
            {name: sssp, source: 1}                            | true  | 100 |
            {name: pagerank, weighted: true}                   | true  | 100 | only the smallest weight
            {name: pagerank, tolerance: 1e-9, iterations: 3}   | false | 100 | raise algorithm.iterations
            {name: pagerank, tolerance: 0.1, seeds: [1, 2]}    | false | 100 |
            {name: careless, by: broadcasts}                   | false | 100 | use send for each neighbour
            {name: careless, by: loops}                        | false | 100 | read only once
            {name: careless, by: nothing}                      | false | 100 |
            triangles                                          | false | 100 | JobWarningsTest$Namesake
            """)
    void warnings(String algorithm, boolean weighted, int supersteps, String expected) throws Exception {
        Path edges = Files.writeString(
                folder.resolve("edges"),
                IntStream.range(1, 20)
                        .mapToObj(id -> id + "," + (id + 1) + ",1\n")
                        .collect(Collectors.joining("", "from,to,weight\n1,2,5\n", "")));
        SubmittedJob job =
                GraphCluster.submit(runtime, JobFile.parse("""
                name: doubtful
                source: {type: edges, path: '%s'}
                graph: {weighted: %s}
                algorithm: %s
                execution: {workers: 2, supersteps: %d}
                """.formatted(edges, weighted, algorithm, supersteps)));

        assertEquals(20, job.join().vertices());
        List<String> warnings = job.log(0).warnings();
        assertEquals(expected == null ? 0 : 1, warnings.size(), warnings::toString);
        warnings.forEach(warning -> assertHas(warning, expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNegativeCycleGetsAWarningBeforeItFailsTheJob(boolean predecessors) throws InterruptedException {
        SubmittedJob job = GraphCluster.submit(runtime, JobFile.parse("""
                name: falling
                source: falling
                graph: {weighted: true}
                algorithm: {name: sssp, source: 1, predecessors: %s}
                """.formatted(predecessors)));

        assertHas(assertThrows(GraphException.class, job::join).getMessage(), "negative sum");
        assertHas(job.log(0).warnings().toString(), "HYP-GRAPH-012", "still fall after 1000 supersteps");
    }
}
