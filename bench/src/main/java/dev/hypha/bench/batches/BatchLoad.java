package dev.hypha.bench.batches;

import dev.hypha.bench.support.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;

/// A batch that is measured.
///
/// @param units the work of a call, by its number
record BatchLoad(String name, int calls, IntUnaryOperator units) {
    static final List<BatchLoad> ALL = List.of(
            new BatchLoad("equal calls", Size.of(100, 10), _ -> Size.of(30, 2)),
            new BatchLoad(
                    "every tenth call is long", Size.of(100, 10), i -> i % 10 == 0 ? Size.of(250, 10) : Size.of(5, 1)),
            new BatchLoad("calls of about 1 ms", Size.of(3000, 20), _ -> 1));

    /// The results in the order of the calls, and the time until the last one.
    record Pass(List<Long> results, double seconds) {}

    /// Submits all calls in a plain loop, and then waits for each.
    ///
    /// @param submit takes the arguments of [Hashing#hash]
    Pass run(BiFunction<Integer, Integer, Future<Long>> submit) throws InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        List<Future<Long>> submitted = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            submitted.add(submit.apply(i, units.applyAsInt(i)));
        }
        List<Long> results = new ArrayList<>();
        for (Future<Long> each : submitted) {
            results.add(each.get());
        }
        return new Pass(results, (System.nanoTime() - begun) / 1e9);
    }
}
