package dev.hypha.stream;

import dev.hypha.stream.internal.plan.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// The events of two streams that have one key, without windows. A pair gives its result when its second event is
/// handled.
public final class PairJoin<L, R> {
    private static final long FOR_EVER = -1;

    private final KeyedStream<?, Either<L, R>> both;
    private final DataType<Either<L, R>> type;
    private final long before;
    private final long after;

    /// An event that waits for partners.
    private record Kept<E>(Instant time, E event) {}

    private PairJoin(KeyedStream<?, Either<L, R>> both, long before, long after) {
        this.both = both;
        this.type = both.events.type;
        this.before = before;
        this.after = after;
    }

    PairJoin(KeyedStream<?, Either<L, R>> both) {
        this(both, FOR_EVER, FOR_EVER);
    }

    /// Joins only those right events that are at most so long before or after the left one. Events then wait until
    /// event time has passed them, and are kept only while partners can follow. Without this, all events are kept
    /// for ever.
    public PairJoin<L, R> within(Duration before, Duration after) {
        return new PairJoin<>(
                both,
                Plan.millis("the span before an event", before, 0),
                Plan.millis("the span after an event", after, 0));
    }

    /// A result for each pair.
    public <O> EventStream<O> inner(String name, Class<O> result, BiFunction<L, R, O> join) {
        DataType<List<Kept<Either<L, R>>>> state = DataType.of(List.class, DataType.of(Kept.class, type));
        return pairs(both, name, state, result, join);
    }

    private <K, O> EventStream<O> pairs(
            KeyedStream<K, Either<L, R>> events,
            String name,
            DataType<List<Kept<Either<L, R>>>> state,
            Class<O> result,
            BiFunction<L, R, O> join) {
        return new ProcessedStream<>(events, before != FOR_EVER, 0)
                .add("pair-join", name, state, DataType.of(result), new Pairing<>(join));
    }

    private boolean isWithin(Instant left, Instant right) {
        return before == FOR_EVER
                || (!right.isBefore(left.minusMillis(before)) && !right.isAfter(left.plusMillis(after)));
    }

    /// The time of the last partner that an event can have.
    private Instant endOf(Kept<Either<L, R>> kept) {
        return kept.time.plusMillis(kept.event.left().isPresent() ? after : before);
    }

    private final class Pairing<K, O> implements ProcessFunction<K, Either<L, R>, List<Kept<Either<L, R>>>, O> {
        private final BiFunction<L, R, O> join;

        Pairing(BiFunction<L, R, O> join) {
            this.join = join;
        }

        @Override
        public void onEvent(Either<L, R> event, Context<K, List<Kept<Either<L, R>>>, O> context) {
            Kept<Either<L, R>> fresh = new Kept<>(context.time(), event);
            List<Kept<Either<L, R>>> all = context.state().orElseGet(ArrayList::new);
            for (Kept<Either<L, R>> other : all) {
                Kept<Either<L, R>> left = event.left().isPresent() ? fresh : other;
                Kept<Either<L, R>> right = event.left().isPresent() ? other : fresh;
                if (left.event.left().isPresent()
                        && right.event.right().isPresent()
                        && isWithin(left.time, right.time)) {
                    context.emit(join.apply(
                            left.event.left().get(), right.event.right().get()));
                }
            }
            all.add(fresh);
            context.update(all);
            if (before != FOR_EVER) {
                context.setTimer(endOf(fresh));
            }
        }

        @Override
        public void onTimer(Context<K, List<Kept<Either<L, R>>>, O> context) {
            List<Kept<Either<L, R>>> all = context.state().orElseGet(ArrayList::new);
            all.removeIf(kept -> !endOf(kept).isAfter(context.time()));
            if (all.isEmpty()) {
                context.clear();
            } else {
                context.update(all);
            }
        }
    }
}
