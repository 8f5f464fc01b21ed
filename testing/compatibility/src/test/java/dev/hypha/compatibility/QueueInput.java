package dev.hypha.compatibility;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Calls on a node whose size the user has chosen.
///
/// @param size how many calls may run at once
/// @param priorities one for each call
public record QueueInput(Work work, Bound bound, int size, List<Integer> priorities) implements SeedInput {
    public enum Work {
        /// The calls wait behind one that blocks the node; the result is the order of their starts.
        PRIORITIES,
        /// As many calls as fit wait for each other.
        BARRIER,
        /// The same, while each runs a program that computes.
        PROGRAMS,
        /// Each call waits for the one before it.
        ORDERED_PARTS
    }

    public enum Bound {
        CONCURRENCY,
        RESOURCE
    }

    static QueueInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Work work = Draws.oneOf(random, Work.values());
        int size = switch (work) {
            case PRIORITIES -> 1;
            case PROGRAMS -> random.nextInt(3, 9);
            case BARRIER, ORDERED_PARTS -> random.nextInt(2, 40);
        };
        return new QueueInput(
                work,
                Draws.oneOf(random, Bound.values()),
                size,
                random.ints(random.nextInt(5, 60), -2, 3).boxed().toList());
    }

    @Override
    public Set<Trait> traits() {
        return Set.of();
    }

    @Override
    public int firstRelease() {
        return 5;
    }

    /// The sixth release starts such calls by what it measures.
    @Override
    public int lastRelease() {
        return work == Work.PROGRAMS || work == Work.ORDERED_PARTS ? 5 : Integer.MAX_VALUE;
    }
}
