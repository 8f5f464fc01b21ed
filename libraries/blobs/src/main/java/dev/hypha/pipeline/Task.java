package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.spi.internal.CallName;
import org.jspecify.annotations.Nullable;

/// One call of a step, through all the times that it is spawned: for one of its inputs, or to make a value again.
final class Task {
    private static final long NO_INPUT = -1;

    /// The position of its input, from 0.
    final long index;

    final @Nullable Object input;

    /// As the program has given it.
    final Call<Object> call;

    /// Null if the call neither reads nor makes values.
    final @Nullable Recipe recipe;

    /// Those of [Holders#counts] and [Recipe#versionOfInputs] when it was last spawned.
    long counts;

    long version;

    int spawns;

    /// How many of its runs have ended with their workers.
    int lostRuns;

    @Nullable
    Outcome<Object> outcome;

    Task(long index, @Nullable Object input, Call<Object> call, @Nullable Recipe recipe) {
        this.index = index;
        this.input = input;
        this.call = call;
        this.recipe = recipe;
    }

    static Task repeating(Recipe recipe) {
        return new Task(NO_INPUT, null, recipe.call(), recipe);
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

    /// Tells a user which input it has, without any that could be a secret.
    String name() {
        return call.name()
                .orElseGet(() -> "input " + (index + 1)
                        + new CallName(call).text().map(text -> ": " + text).orElse(""));
    }
}
