package dev.hypha.stream.internal.plan;

import dev.hypha.spi.StableHash;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.operator.BackgroundOperator;
import dev.hypha.stream.internal.operator.KeyedOperator;
import dev.hypha.stream.internal.operator.Operator;
import dev.hypha.stream.internal.operator.StepContext;
import java.util.List;
import java.util.function.Function;

/// One step of a [Plan].
///
/// @param index its position; a step only reads earlier ones
/// @param kind what it does, such as `filter` or `count`
/// @param name the name of its input, output or state; empty if it has none
/// @param inputs the steps that it reads
/// @param isTimed whether its events have times
/// @param work how it runs
public record Step(int index, String kind, String name, List<Integer> inputs, boolean isTimed, Work work) {
    /// How a step runs.
    public sealed interface Work {}

    /// It reads a source.
    public record Read(DataType<?> type) implements Work {}

    /// It handles each event alone.
    public record Transform(Function<StepContext, Operator> operator) implements Work {}

    /// It has state for each key.
    public record Keep(KeyedOperator.Blueprint blueprint) implements Work {}

    /// It passes on what its input sets aside.
    public record Aside() implements Work {}

    /// It writes to a sink.
    public record Write(DataType<?> type, Codec codec) implements Work {}

    /// Names the step in messages and checkpoints, such as `input 'views'`.
    public String label() {
        return name.isEmpty()
                ? "step " + index + " (" + kind + ")"
                : (work instanceof Keep ? "state" : kind) + " '" + name + "'";
    }

    /// Whether it works outside the rounds, so that results may follow after event time has passed them.
    public boolean isInBackground() {
        return work instanceof Keep keep && keep.blueprint() instanceof BackgroundOperator.Definition;
    }

    /// The first bytes of the keys of its state.
    public int stateId() {
        return Long.hashCode(StableHash.of(name));
    }

    public void requireTime(String reader) {
        if (!isTimed) {
            throw Plan.mistake(
                    "'" + reader
                            + "' needs the times of its events; call timedBy or timedByArrival on each of its inputs; running results have no times");
        }
    }
}
