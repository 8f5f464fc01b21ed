package dev.hypha.coordination.internal.state;

import dev.hypha.coordination.CoordinationException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What became of the writes that carry an id. Its limits are part of the stored format.
public final class WriteOutcomes {
    /// For how long callers may use an id.
    public static final Duration USABLE = Duration.ofHours(1);

    /// Longer than an id is usable, by the longest timeout and a margin for the callers' clocks.
    static final long KEPT_MILLIS = USABLE.plusMinutes(30).toMillis();

    private static final int WRITES_MAX = 500_000;

    /// The oldest first.
    private final SequencedMap<Key, Outcome> outcomes = new LinkedHashMap<>();

    /// An id counts only within its space, so that the right to write one space rules out nothing in another.
    public record Key(String space, Command.Id id) {}

    /// The fate of an id.
    ///
    /// @param revision empty if it is ruled out
    public record Outcome(Key key, long at, Optional<Long> revision) {}

    WriteOutcomes(List<Outcome> image) {
        image.forEach(each -> outcomes.put(each.key(), each));
    }

    List<Outcome> image() {
        return List.copyOf(outcomes.values());
    }

    void expire(long now) {
        while (!outcomes.isEmpty() && outcomes.sequencedValues().getFirst().at() < now - KEPT_MILLIS) {
            outcomes.pollFirstEntry();
        }
    }

    /// Runs a write, unless its id has taken effect or is ruled out.
    Result once(Key key, long now, Supplier<Result> write) {
        @Nullable Outcome known = outcomes.get(key);
        if (known != null) {
            return known.revision()
                    .<Result>map(Result.Written::new)
                    .orElseGet(
                            () -> new Result.Refused(
                                    CoordinationException.Kind.CONFLICT,
                                    "the id of the write is ruled out, because its outcome was asked for; write with a new id"));
        } else if (outcomes.size() >= WRITES_MAX) {
            return full(key);
        }
        Result result = write.get();
        if (result instanceof Result.Written(long revision)) {
            outcomes.put(key, new Outcome(key, now, Optional.of(revision)));
        }
        return result;
    }

    /// Returns [Result.Written] or [Result.Gone].
    Result settle(Key key, long now) {
        // Questions have room of their own, so that they still work while writes are refused.
        if (outcomes.size() >= 2 * WRITES_MAX && !outcomes.containsKey(key)) {
            return full(key);
        }
        return outcomes.computeIfAbsent(key, _ -> new Outcome(key, now, Optional.empty()))
                .revision()
                .<Result>map(Result.Written::new)
                .orElse(Result.GONE);
    }

    private static Result full(Key key) {
        return new Result.Refused(
                CoordinationException.Kind.TOO_LARGE,
                "the group of the space '" + key.space() + "' remembers " + WRITES_MAX
                        + " ids of writes from the last 90 minutes; wait, or use conditions in place of ids");
    }
}
