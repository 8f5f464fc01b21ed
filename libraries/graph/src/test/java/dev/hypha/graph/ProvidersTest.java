package dev.hypha.graph;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.local.LocalRuntime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Jobs name the sources, sinks and algorithms of an application.
@Timeout(120)
class ProvidersTest {
    private static final Map<String, Object> COLLECTED = new ConcurrentHashMap<>();

    /// `chain`: a path of `length` vertices.
    public static final class Chain implements SourceProvider {
        @Override
        public String name() {
            return "chain";
        }

        @Override
        public Set<String> options() {
            return Set.of("length");
        }

        @Override
        public GraphSource create(Options options, JobSpec.Schema schema) {
            return Jobs.chain(options.number("length", 2));
        }
    }

    /// `falling`: a cycle whose weights have a negative sum.
    public static final class Falling implements SourceProvider {
        @Override
        public String name() {
            return "falling";
        }

        @Override
        public Set<String> options() {
            return Set.of();
        }

        @Override
        public GraphSource create(Options options, JobSpec.Schema schema) {
            return Jobs.graph("1 2 1, 2 3 1, 3 1 -3");
        }
    }

    /// `collected`: keeps results in this process, under a `prefix`.
    public static final class Collected implements SinkProvider {
        @Override
        public String name() {
            return "collected";
        }

        @Override
        public Set<String> options() {
            return Set.of("prefix");
        }

        @Override
        public GraphSink create(Options options) {
            String prefix = options.text("prefix");
            return GraphSink.callbackWithTextIds((id, value) -> COLLECTED.put(prefix + id, value));
        }
    }

    /// Has the name of an algorithm that came after the first release.
    public static final class OwnComponents extends JobWarningsTest.Careless {
        @Override
        public String name() {
            return "scc";
        }
    }

    @Test
    void aClusterReadsAndWritesByProviders() throws InterruptedException {
        JobSpec spec = JobSpec.named("own")
                .source("chain", Map.of("length", "3"))
                .algorithm("bfs", Map.of("source", "1"))
                .sink("collected", Map.of("prefix", "v"))
                .execution(JobSpec.Execution.of(2))
                .build();
        try (LocalRuntime runtime =
                LocalRuntime.builder().node("one").node("two").start()) {
            GraphCluster.submit(runtime, spec).join();
        }

        assertEquals(Map.of("v1", 0L, "v2", 1L, "v3", 2L), COLLECTED);
    }

    @Test
    void unknownNamesAndOptionsAreRefusedWithTheRemedy() {
        String unknown = "{name: a, source: table, algorithm: own, sink: {type: collected, prefx: v}}";

        assertHas(
                assertThrows(GraphException.class, () -> JobFile.parse(unknown)).getMessage(),
                "source.type is one of [chain, edges, falling, graphalytics, query, rmat], was 'table'",
                "was 'own'; a provider of your own",
                "--class-path",
                "sink.prefx is unknown");
    }

    @Test
    void aProviderKeepsANameThatANewAlgorithmHas() {
        JobSpec spec = JobFile.parse("{name: a, source: chain, algorithm: {name: scc, by: nothing}, sink: none}");

        assertInstanceOf(SentMessagesTest.TwoSteps.class, spec.openProgram());
        assertEquals(List.of(), JobNotes.of(spec));
    }
}
