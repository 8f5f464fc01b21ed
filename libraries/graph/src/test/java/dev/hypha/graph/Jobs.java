package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.graph.GraphSource.VertexConsumer;
import dev.hypha.graph.internal.engine.DriverEffect;
import dev.hypha.graph.internal.engine.DriverLoop;
import dev.hypha.graph.internal.engine.LocalPool;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Small graphs, and ways to run jobs over them.
final class Jobs {
    private Jobs() {}

    /// A graph of triples: source, target and weight.
    record Triples(boolean directed, boolean weighted, List<double[]> edges) implements GraphSource {
        @Override
        public boolean edgesNameVertices() {
            return true;
        }

        @Override
        public void scanVertices(VertexConsumer vertices) {
            edges.forEach(edge -> {
                vertices.vertex((long) edge[0]);
                vertices.vertex((long) edge[1]);
            });
        }

        @Override
        public void scanEdges(EdgeConsumer consumer) {
            edges.forEach(edge -> consumer.edge((long) edge[0], (long) edge[1], weighted ? edge[2] : 1));
        }

        @Override
        public String toString() {
            return "a small graph";
        }
    }

    /// A directed graph, such as `1 2, 2 3`; or `1 2 0.5` with weights.
    static Triples graph(String edges) {
        List<double[]> parsed = Stream.of(edges.split(", "))
                .map(edge -> Stream.of(edge.split(" "))
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .toList();
        return new Triples(true, parsed.getFirst().length == 3, parsed);
    }

    /// Directed edges from each id to the next.
    static Triples chain(List<Integer> ids) {
        return new Triples(
                true,
                false,
                IntStream.range(1, ids.size())
                        .mapToObj(at -> new double[] {ids.get(at - 1), ids.get(at)})
                        .toList());
    }

    static Triples chain(int vertices) {
        return chain(IntStream.rangeClosed(1, vertices).boxed().toList());
    }

    /// The results by their ids as texts. They may be null.
    static Map<String, Object> results(GraphJob job) throws InterruptedException {
        Map<String, Object> results = Collections.synchronizedMap(new TreeMap<>());
        job.sink(GraphSink.callbackWithTextIds(results::put)).run();
        return results;
    }

    static String refusal(GraphJob job) {
        return assertThrows(GraphException.class, job::run).getMessage();
    }

    /// Loses one of three workers before a superstep, and goes on with two, from a checkpoint if there is one by then.
    static GraphJob withKill(GraphJob job, int superstep) {
        return job.workers(3)
                .checkpoints(new MemoryCheckpointStore(), "graph/killed", 1)
                .faults(new LocalPool.Faults() {
                    @Override
                    public int workers(int execution, int wanted) {
                        return wanted - execution;
                    }

                    @Override
                    public boolean before(int execution, int worker, Command command) {
                        return execution == 0
                                && worker == 1
                                && (command instanceof Command.Write
                                        || (command instanceof Command.Step step && step.superstep() == superstep));
                    }
                });
    }

    /// Ends a job with its driver, once it has a checkpoint of a superstep after the third.
    static void interrupt(GraphJob job, CheckpointStore store, String scope) {
        FirstCheckpoint checkpoint = new FirstCheckpoint(store, scope);
        job.checkpoints(store, scope, 3).faults(new LocalPool.Faults() {
            @Override
            public boolean before(int execution, int worker, Command command) {
                return checkpoint.isBefore(command, 4) && FirstCheckpoint.awaitInterrupt();
            }

            @Override
            public boolean driverDies(JobProgress progress, DriverEffect effect) {
                return progress.checkpointed() > 0;
            }
        });
        assertThrows(DriverLoop.Killed.class, job::run);
    }
}
