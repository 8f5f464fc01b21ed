package dev.hypha.testkit.internal.mix;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The features that the calls of one seed use. It has about half of all, as some hide the faults of others.
///
/// @param seed decides the features and all plans, in any JVM
/// @param used what some calls have
/// @param stressed what most calls have
public record Mix(long seed, Set<Feature> used, Set<Feature> stressed) {
    /// Each worker must have one unit of this resource.
    public static final String RESOURCE = "db";

    /// The grace period that nodes need to abandon a [Feature#STUBBORN] function. A shorter one is not allowed.
    public static final Duration GRACE = Duration.ofSeconds(1);

    /// Features that fill a queue or reach a rare path, but only together, and if few others end calls early.
    private static final List<Set<Feature>> COMBINATIONS = List.of(
            EnumSet.of(Feature.LONG, Feature.RESOURCES, Feature.LARGE_ARGUMENTS),
            EnumSet.of(Feature.LONG, Feature.COMPUTING),
            EnumSet.of(Feature.LARGE_RESULTS, Feature.DEADLINES, Feature.SLEEPING),
            EnumSet.of(Feature.CANCELS, Feature.LARGE_ARGUMENTS),
            EnumSet.of(Feature.CANCELS, Feature.NESTED, Feature.UNINTERRUPTIBLE),
            EnumSet.of(Feature.SLEEPING, Feature.RETRIES, Feature.FEW_ATTEMPTS, Feature.CHECKPOINTS));

    /// In most calls, these would make a seed take too long. A call that is CPU-bound is never long.
    private static final Set<Feature> NEVER_STRESSED = EnumSet.of(Feature.NESTED, Feature.LONG, Feature.STUBBORN);

    /// Draws the features.
    public static Mix of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        Set<Feature> combined =
                random.nextInt(4) == 0 ? COMBINATIONS.get(random.nextInt(COMBINATIONS.size())) : Set.of();
        Set<Feature> used = EnumSet.noneOf(Feature.class);
        Set<Feature> stressed = EnumSet.noneOf(Feature.class);
        for (Feature each : Feature.values()) {
            if (combined.contains(each) || random.nextInt(combined.isEmpty() ? 100 : 250) < each.percentOfMixes()) {
                used.add(each);
                if (NEVER_STRESSED.contains(each)
                        ? each == Feature.LONG && combined.contains(Feature.COMPUTING)
                        : combined.contains(each) || random.nextInt(4) == 0) {
                    stressed.add(each);
                }
            }
        }
        return new Mix(seed, used, stressed);
    }

    /// Draws a time between a microsecond and 64 ms, with each order of magnitude about as likely.
    public static Duration moment(RandomGenerator random) {
        return Duration.ofNanos(1_000L * (1 + random.nextInt(1 << random.nextInt(8, 17))));
    }

    /// Returns the plan of the call that has a name.
    public Plan plan(String call) {
        RandomGenerator random = random(call, "features");
        Set<Feature> drawn = EnumSet.noneOf(Feature.class);
        for (Feature each : used) {
            if (stressed.contains(each) ? random.nextInt(3) > 0 : random.nextInt(each.oneIn) == 0) {
                drawn.add(each);
            }
        }
        return Plan.of(this, call, drawn);
    }

    /// Returns numbers that depend on nothing but the seed, a call and their purpose.
    RandomGenerator random(String call, String purpose) {
        return new SplittableRandom(seed * 0x2545F4914F6CDD1DL + ((long) call.hashCode() << 32) + purpose.hashCode());
    }
}
