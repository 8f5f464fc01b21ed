package dev.hypha.compatibility;

import java.util.Locale;
import java.util.function.LongFunction;

/// The generators whose inputs a [SeedSeries] gives to the last releases.
public enum SeedKind {
    TABLES(6, TableInput::untidy),
    TEXTS(4, TableInput::damaged),
    PARTITIONS(12, PartitionedTable::draw),
    QUERIES(4, TableInput::randomQuery),
    STREAMS(4, StreamInput::draw),
    WORKFLOWS(8, WorkflowInput::draw),
    CONTINUATIONS(10, ContinuationInput::draw),
    BATCHES(12, BatchInput::draw),
    RUNS(0, RunInput::draw),
    QUEUES(6, QueueInput::draw),
    POLICIES(6, PolicyInput::draw),
    STORES(8, StoreInput::draw);

    /// How many seeds the build runs, beside the examples of `seed-differences.yaml`.
    final int briefSeeds;

    @SuppressWarnings("ImmutableEnumChecker") // static methods
    private final LongFunction<SeedInput> generator;

    SeedKind(int briefSeeds, LongFunction<SeedInput> generator) {
        this.briefSeeds = briefSeeds;
        this.generator = generator;
    }

    public SeedInput draw(long seed) {
        return generator.apply(seed);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
