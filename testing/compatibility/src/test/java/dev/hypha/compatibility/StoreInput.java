package dev.hypha.compatibility;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// A store of checkpoints that grows. The result says which of its pieces other users can read.
///
/// @param earlierScopes those that the older release has written
/// @param scopes those that get a piece
public record StoreInput(Start start, List<String> earlierScopes, List<String> scopes, int bytes) implements SeedInput {
    /// What is there before.
    public enum Start {
        NOTHING,
        /// As `mkdir` leaves it.
        EMPTY_FOLDER,
        STORE_OF_OLDER_RELEASE,
        /// The same after `chmod -R o-rx`.
        CLOSED_STORE
    }

    static StoreInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new StoreInput(
                Draws.oneOf(random, Start.values()),
                scopes(random),
                scopes(random),
                Draws.oneOf(random, 1, 5_000, 5 << 20));
    }

    private static List<String> scopes(SplittableRandom random) {
        return random.ints(random.nextInt(1, 4), 0, 4)
                .distinct()
                .mapToObj(each -> "job-" + each)
                .toList();
    }

    @Override
    public Set<Trait> traits() {
        return switch (start) {
            case NOTHING, EMPTY_FOLDER -> Set.of(Trait.NEW_STORE);
            case STORE_OF_OLDER_RELEASE -> Set.of(Trait.OPEN_STORE);
            case CLOSED_STORE -> Set.of();
        };
    }

    @Override
    public boolean isBegunByOlderRelease() {
        return start == Start.STORE_OF_OLDER_RELEASE || start == Start.CLOSED_STORE;
    }
}
