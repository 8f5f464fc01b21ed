package dev.hypha.compatibility;

import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A program whose scopes remember their results. It runs twice, and its result is the requests of each scope.
///
/// @param failures how often the request of an input fails before it succeeds
public record BatchInput(Code code, Loop loop, int inputs, Map<Integer, Integer> failures, Argument argument)
        implements SeedInput {
    /// What the function does beside its request.
    public enum Code {
        PLAIN,
        CLOCK,
        RANDOM_ID,
        RANDOM,
        /// It reads a static field that the program sets for each scope.
        FIELD
    }

    public enum Loop {
        /// One scope.
        ONCE,
        /// Repeats the scope until nothing fails.
        RETRY_ALL,
        /// Gives the next scope the inputs that have failed.
        RETRY_FAILED,
        /// Three scopes with equal calls.
        ROUNDS,
        /// Three scopes with other arguments, which the older release has run before.
        TENANTS
    }

    public enum Argument {
        LIST,
        SET,
        WRAPPED_SET,
        ORDERED_SET
    }

    static BatchInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Loop loop = Draws.oneOf(random, Loop.values());
        Code code = loop == Loop.TENANTS
                ? Draws.oneOf(random, Code.PLAIN, Code.FIELD)
                : Draws.oneOf(random, Code.PLAIN, Code.CLOCK, Code.CLOCK, Code.RANDOM_ID, Code.RANDOM);
        int inputs = random.nextInt(2, 30);
        Map<Integer, Integer> failures = new TreeMap<>();
        if (loop != Loop.ROUNDS && loop != Loop.TENANTS) {
            random.ints(random.nextInt(1, 4), 1, inputs).forEach(each -> failures.put(each, random.nextInt(1, 4)));
        }
        return new BatchInput(code, loop, inputs, failures, Draws.oneOf(random, Argument.values()));
    }

    @Override
    public Set<Trait> traits() {
        boolean isTimed = code == Code.CLOCK || code == Code.RANDOM_ID;
        boolean retries = loop == Loop.RETRY_ALL || loop == Loop.RETRY_FAILED;
        if (isTimed && retries) {
            return Set.of(Trait.RETRY_OF_TIMED_CALLS);
        } else if ((isTimed || code == Code.RANDOM) && (retries || loop == Loop.ROUNDS)) {
            return Set.of(Trait.NEW_ROUND);
        }
        return loop == Loop.TENANTS && (code == Code.FIELD || argument == Argument.WRAPPED_SET)
                ? Set.of(Trait.OLD_RESULTS_WITH_OTHER_CONDITIONS)
                : Set.of();
    }

    @Override
    public int firstRelease() {
        return 5;
    }

    @Override
    public boolean isBegunByOlderRelease() {
        return loop == Loop.TENANTS;
    }
}
