package dev.hypha.graph;

import dev.hypha.graph.algorithms.PageRank;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// PageRank that is slow while the file of its parameter `while` exists. So a test can act on a job before that ends,
/// without thousands of supersteps. With `stop-at`, it does not finish that superstep while the file exists.
public final class SlowPageRank implements AlgorithmProvider {
    @Override
    public String name() {
        return "slow-pagerank";
    }

    @Override
    public Set<String> parameters() {
        return Set.of("iterations", "while", "stop-at");
    }

    @Override
    public GraphProgram create(Options parameters) {
        return new Slowed(
                new PageRank(0.85, Integer.parseInt(parameters.text("iterations"))),
                Path.of(parameters.text("while")),
                parameters.number("stop-at", Integer.MAX_VALUE));
    }

    private record Slowed(PageRank ranks, Path sign, long stopAt) implements DoubleVertexProgram {
        @Override
        public int superstepsMax() {
            return ranks.superstepsMax();
        }

        @Override
        public List<Aggregator> aggregators() {
            return ranks.aggregators();
        }

        @Override
        public double initial(Superstep superstep, int vertex) {
            return ranks.initial(superstep, vertex);
        }

        @Override
        public double signal(Superstep superstep, int vertex, double value) {
            return ranks.signal(superstep, vertex, value);
        }

        @Override
        public double compute(Superstep superstep, int vertex, double value, double combined) {
            if (vertex == 0 && Files.exists(sign)) {
                do {
                    LockSupport.parkNanos(50_000_000);
                } while (superstep.number() >= stopAt && Files.exists(sign));
            }
            return ranks.compute(superstep, vertex, value, combined);
        }
    }
}
