package dev.hypha.core.internal.remember;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Tells the scopes that retry from those that want new results, for code that only may vary. Thread safe.
///
/// A program can go over a folder with several scopes, such as one for each tenant. So a round lasts until a scope
/// returns to the calls of the last one, or of one before that. A scope retries those calls whose own scope has had a
/// failure, and those of the previous round if any scope of that has had one.
final class RetryRounds {
    private final Map<CallKey, Drawn> latest = new HashMap<>();
    private int places;
    private int lastPlace = -1;
    private int round;

    /// The current round and the one before, if they have had a failure.
    private final Set<Integer> failedRounds = new HashSet<>();

    /// The results that one scope has asked for anew.
    private static final class Sample {
        /// Where in a round the program comes to its calls.
        final int place;

        int lastRound;
        boolean hasFailure;

        Sample(int place, int lastRound) {
            this.place = place;
            this.lastRound = lastRound;
        }
    }

    /// The number of a call.
    record Given(int number, boolean isRetried) {}

    private record Drawn(Sample sample, int number) {}

    /// The part of one scope.
    final class Visit {
        private final Map<Sample, Boolean> retries = new HashMap<>();
        private @Nullable Sample own;
        private int ownRound;

        /// Returns the number that a call had in the scope that this one retries, or else takes a new one.
        ///
        /// @param call its key within the scope
        Given numberOf(CallKey call, IntSupplier next) {
            synchronized (RetryRounds.this) {
                @Nullable Drawn earlier = latest.get(call);
                if (earlier != null && retries(earlier.sample())) {
                    return new Given(earlier.number(), true);
                }
                if (own == null) {
                    own = new Sample(earlier == null ? places++ : earlier.sample().place, round);
                    if (retries.isEmpty()) {
                        lastPlace = own.place;
                        ownRound = round;
                    }
                }
                int number = next.getAsInt();
                latest.put(call, new Drawn(own, number));
                return new Given(number, false);
            }
        }

        private boolean retries(Sample sample) {
            if (retries.isEmpty()) {
                enterAt(sample.place);
            }
            return retries.computeIfAbsent(sample, _ -> {
                boolean isRetry =
                        sample.hasFailure || (sample.lastRound == ownRound - 1 && failedRounds.contains(ownRound - 1));
                if (isRetry) {
                    sample.hasFailure = false;
                    sample.lastRound = ownRound;
                }
                return isRetry;
            });
        }

        private void enterAt(int place) {
            if (place <= lastPlace) {
                round++;
                failedRounds.removeIf(each -> each < round - 1);
            }
            lastPlace = place;
            ownRound = round;
            if (own != null) {
                own.lastRound = round;
            }
        }

        void endWithFailure() {
            synchronized (RetryRounds.this) {
                if (own != null) {
                    own.hasFailure = true;
                }
                retries.forEach((sample, isRetry) -> sample.hasFailure |= isRetry);
                if (own != null || !retries.isEmpty()) {
                    failedRounds.add(ownRound);
                }
            }
        }
    }

    Visit begin() {
        return new Visit();
    }
}
