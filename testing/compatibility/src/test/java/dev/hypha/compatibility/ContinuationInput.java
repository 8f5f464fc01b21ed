package dev.hypha.compatibility;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A workflow that continues as new, and one thing that happens to it there.
///
/// @param options those with which it is submitted
/// @param nextOptions those that its next call sets to other values
public record ContinuationInput(Event event, List<Option> options, List<Option> nextOptions, int messages)
        implements SeedInput {
    public enum Event {
        /// Nothing; the result is the stored options of the next run.
        NONE,
        /// The same, but the next call is placed anywhere.
        PLACED_ANYWHERE,
        /// A cancel comes while the next run has not yet stored its compensation again.
        CANCEL_BEFORE_SAME_COMPENSATION,
        /// The same, but it stores none.
        CANCEL_AFTER_LAST_COMPENSATION,
        /// The clock by which it continues moves while it waits for a message.
        CLOCK_MOVES
    }

    public enum Option {
        PLACEMENT,
        PRIORITY,
        NAME,
        RETRIES
    }

    static ContinuationInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Event event = Draws.oneOf(random, Event.values());
        List<Option> all = List.of(Option.values());
        List<Option> others = Draws.someOf(random, all.subList(1, all.size()));
        return switch (event) {
            case NONE -> new ContinuationInput(event, Draws.someOf(random, all), Draws.someOf(random, all), 0);
            case PLACED_ANYWHERE ->
                new ContinuationInput(
                        event,
                        Stream.concat(Stream.of(Option.PLACEMENT), others.stream())
                                .toList(),
                        others,
                        0);
            default -> new ContinuationInput(event, List.of(), List.of(), random.nextInt(1, 4));
        };
    }

    @Override
    public Set<Trait> traits() {
        return switch (event) {
            case NONE -> nextOptions.containsAll(options) ? Set.of() : Set.of(Trait.UNSET_OPTION);
            case PLACED_ANYWHERE -> Set.of(Trait.NEUTRAL_PLACEMENT);
            case CANCEL_BEFORE_SAME_COMPENSATION -> Set.of(Trait.CANCEL_BEFORE_SAME_COMPENSATION);
            case CANCEL_AFTER_LAST_COMPENSATION -> Set.of(Trait.CANCEL_AFTER_LAST_COMPENSATION);
            case CLOCK_MOVES -> Set.of(Trait.CLOCK_IN_WORKFLOW);
        };
    }

    @Override
    public int firstRelease() {
        return 5;
    }
}
