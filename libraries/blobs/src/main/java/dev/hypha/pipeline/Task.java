package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.core.internal.bridge.BatchCall;
import dev.hypha.core.internal.bridge.BatchInput;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One call of a step, through all the times that it is spawned: for one of its inputs, or to make a value again.
final class Task implements BatchInput {
    private static final long NO_INPUT = -1;

    /// Which of the user's inputs a call has: one, or those of a chunk.
    ///
    /// @param first from 0
    record Position(long first, int count) {
        @Override
        public String toString() {
            return count == 1 ? "input " + (first + 1) : "inputs " + (first + 1) + " to " + (first + count);
        }
    }

    /// Its place in the order of the step's calls, from 0.
    final long index;

    final Position position;
    final @Nullable Object input;

    /// As the program has given it.
    final Call<Object> call;

    /// Null if the call neither reads nor makes values.
    final @Nullable Recipe recipe;

    /// Those of [Holders#counts] and [Recipe#versionOfInputs] when it was last spawned.
    long counts;

    long version;

    int spawns;

    /// What [OrderedResults] counts for it while it runs.
    long runningBytes;

    /// How many of its runs have ended with their workers.
    int lostRuns;

    boolean hasFailed;

    /// Its latest call, if a console shows the step.
    Optional<BatchCall> shown = Optional.empty();

    Task(long index, Position position, @Nullable Object input, Call<Object> call, @Nullable Recipe recipe) {
        this.index = index;
        this.position = position;
        this.input = input;
        this.call = call;
        this.recipe = recipe;
    }

    static Task repeating(Recipe recipe) {
        return new Task(NO_INPUT, new Position(0, 0), null, recipe.call(), recipe);
    }

    boolean hasInput() {
        return index != NO_INPUT;
    }

    boolean readsBuckets() {
        return recipe != null && recipe.readsBuckets();
    }

    /// Whether buckets that it has read have come out differently since.
    boolean isStale() {
        return recipe != null && recipe.readsBuckets() && version != recipe.versionOfInputs();
    }

    @Override
    public Optional<BatchCall> batchCall() {
        return shown;
    }

    String name() {
        return new CallTitle(call, position).input();
    }
}
