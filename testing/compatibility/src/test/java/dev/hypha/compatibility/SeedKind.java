package dev.hypha.compatibility;

import java.util.Locale;
import java.util.function.LongFunction;

/// The generators whose inputs [ReleasedSeedsTest] gives to the last releases.
public enum SeedKind {
    TABLES(6, TableInput::untidy),
    TEXTS(4, TableInput::damaged),
    PARTITIONS(12, PartitionedTable::draw),
    QUERIES(4, TableInput::randomQuery),
    STREAMS(4, StreamInput::draw),
    WORKFLOWS(8, WorkflowInput::draw);

    /// How many seeds the build runs.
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
