package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.graph.algorithms.PageRank;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A job continues from a checkpoint only if it then computes what it would have computed from the beginning.
@Timeout(120)
class OtherProgramTest {
    private static final String SCOPE = "graph/nightly";
    private static final GraphSource GRAPH = Jobs.chain(300);

    /// The number of edges from the nearest of some vertices, or -1.
    private record Hops(Set<Long> sources, String remark) implements VertexProgram<Long, Long> {
        @Override
        public ValueType<Long> valueType() {
            return ValueType.LONG;
        }

        @Override
        public ValueType<Long> messageType() {
            return ValueType.LONG;
        }

        @Override
        public int superstepsMax() {
            return Integer.MAX_VALUE;
        }

        @Override
        public Set<String> changeableParameters() {
            return Set.of("remark");
        }

        @Override
        public Long initial(Superstep superstep, int vertex) {
            return null;
        }

        @Override
        public void compute(Vertex<Long, Long> vertex, Iterable<Long> messages) {
            if (vertex.value() == null
                    && (sources.contains(vertex.id()) || messages.iterator().hasNext())) {
                vertex.value(vertex.superstep().number() - 1);
                vertex.sendToNeighbours(0L);
            }
            vertex.halt();
        }
    }

    private static final class Settings {
        private long source;
    }

    private static LongRelaxation from(long source) {
        Settings settings = new Settings();
        settings.source = source;
        return from(id -> id == settings.source);
    }

    private static LongRelaxation from(Collection<Long> sources) {
        return from(sources::contains);
    }

    private static LongRelaxation from(LongPredicate isSource) {
        return new LongRelaxation() {
            @Override
            public int edgeLength() {
                return 1;
            }

            @Override
            public Direction direction() {
                return Direction.BOTH;
            }

            @Override
            public long initial(Superstep superstep, int vertex) {
                return isSource.test(superstep.id(vertex)) ? 0 : UNREACHED;
            }
        };
    }

    static List<Arguments> programs() {
        return List.of(
                Arguments.of(new Hops(Set.of(1L, 2L), "a"), new Hops(new TreeSet<>(List.of(2L, 1L)), "b"), true),
                Arguments.of(new Hops(Set.of(1L, 2L), "a"), new Hops(Set.of(1L, 200L), "a"), false),
                Arguments.of(new PageRank(0.85, 300), new PageRank(0.85, 400), true),
                Arguments.of(new PageRank(0.5, 300), new PageRank(0.85, 300), false),
                Arguments.of(new PageRank(0.85, 300), new PageRank(0.85, 3), false),
                Arguments.of(new PageRank(0.85, 300).seeds(1), new PageRank(0.85, 300).seeds(2), false),
                Arguments.of(from(1), from(1), true),
                Arguments.of(from(1), from(300), false),
                Arguments.of(
                        from(Map.of("a", 1L).values()), from(Map.of("a", 300L).values()), false),
                Arguments.of(
                        from(new ConcurrentSkipListSet<>(Set.of(1L))),
                        from(new ConcurrentSkipListSet<>(Set.of(300L))),
                        false),
                Arguments.of(from(1), new PageRank(0.85, 300), false));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void theResultIsThatOfAFreshJob(GraphProgram before, GraphProgram now, boolean continues)
            throws InterruptedException {
        MemoryCheckpointStore store = new MemoryCheckpointStore();
        Jobs.interrupt(GraphJob.of(GRAPH, before).workers(2), store, SCOPE);
        AtomicBoolean hasRestored = new AtomicBoolean();

        Map<String, Object> results = Jobs.results(GraphJob.of(GRAPH, now)
                .workers(2)
                .checkpoints(store, SCOPE, 1000)
                .listener(progress -> hasRestored.compareAndSet(false, progress.checkpointed() > 0)));

        assertEquals(Jobs.results(GraphJob.of(GRAPH, now).workers(2)), results);
        assertEquals(continues, hasRestored.get());
    }

    /// The fixture of version 1.
    @Test
    void theTraitsOfAProgramKeepTheirStoredForm() {
        MemoryCheckpointStore store = new MemoryCheckpointStore();
        Jobs.interrupt(GraphJob.of(GRAPH, new Hops(Set.of(1L, 2L), "secret")), store, SCOPE);

        assertEquals(
                "1;@kind=VertexProgram<long,long>;@class=dev.hypha.graph.OtherProgramTest$Hops"
                        + ";remark=#ab23f0eec020c951;sources=#4bef22ee657b1782",
                new CheckpointCatalog(store, SCOPE)
                        .latest()
                        .orElseThrow()
                        .properties()
                        .get("traits"));
    }
}
