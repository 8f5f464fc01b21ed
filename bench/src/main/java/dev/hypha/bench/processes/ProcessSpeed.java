package dev.hypha.bench.processes;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.local.LocalRuntime;
import java.util.List;
import java.util.stream.Stream;

/// Measures functions with `@OwnProcess` against their baselines, in alternating runs.
public final class ProcessSpeed {
    private static final int SMALL_CALLS = Size.of(10_000, 10);
    private static final int BATCH_CALLS = Size.of(100, 2);

    record Item(int number, String text) {}

    static final class InNode {
        private InNode() {}

        @DistributedFunction
        static Item echo(Item item) {
            return item;
        }

        @DistributedFunction
        static long compute(long steps) {
            long state = 1;
            for (long step = 0; step < steps; step++) {
                state = (state ^ (state >>> 29)) * 0x9E3779B97F4A7C15L + step;
            }
            return state;
        }
    }

    /// It is never replaced, because starts have a line of their own.
    @OwnProcess(memory = "200MB", calls = Integer.MAX_VALUE)
    static final class InChild {
        private InChild() {}

        @DistributedFunction
        static Item echo(Item item) {
            return item;
        }

        @DistributedFunction
        static long compute(long steps) {
            return InNode.compute(steps);
        }
    }

    private static final Item ITEM = new Item(7, "seven");

    private ProcessSpeed() {}

    /// Measures and prints.
    ///
    /// @param args none; a node gets its endpoint
    public static void main(String[] args) throws Exception {
        if (args.length == 1) {
            BenchJvm.runAndEnd(() -> BenchJvm.answer(ClusterRuntime.builder()
                    .listen(args[0])
                    .start()
                    .spawn(ProcessSpeed_InNodeCalls.echo(ITEM))
                    .join()));
        }
        FiveRuns.header();
        try (LocalRuntime runtime = LocalRuntime.builder().start();
                BareEcho echo = new BareEcho()) {
            FiveRuns.compare(
                    "what a small call adds; a bare echo, in µs",
                    () -> micros(() -> echo(runtime, ProcessSpeed_InChildCalls.echo(ITEM)))
                            - micros(() -> echo(runtime, ProcessSpeed_InNodeCalls.echo(ITEM))),
                    () -> micros(echo::exchange));
            long steps = stepsOf20Millis();
            long result = InNode.compute(steps);
            FiveRuns.compare(
                    "a batch of 20 ms calls; the same in the node, in s",
                    () -> batch(runtime, ProcessSpeed_InChildCalls.compute(steps), result),
                    () -> batch(runtime, ProcessSpeed_InNodeCalls.compute(steps), result));
        }
        FiveRuns.compare(
                "a child's start to its first result; a node's, in s",
                ProcessSpeed::startOfChild,
                ProcessSpeed::startOfNode);
    }

    private static void echo(DistributedRuntime runtime, Call<Item> call) throws InterruptedException {
        Figures.check("the echo", ITEM, runtime.spawn(call).join());
    }

    private static double micros(Figures.Work one) throws Exception {
        double seconds = Figures.seconds(() -> {
            for (int call = 0; call < SMALL_CALLS; call++) {
                one.run();
            }
        });
        return seconds * 1e6 / SMALL_CALLS;
    }

    private static long stepsOf20Millis() throws Exception {
        long steps = Size.of(200_000_000, 1_000_000);
        long result = InNode.compute(steps);
        return (long)
                (steps * 0.02 / Figures.seconds(() -> Figures.check("the result", result, InNode.compute(steps))));
    }

    private static double batch(DistributedRuntime runtime, Call<Long> call, long result) throws Exception {
        return Figures.seconds(() -> {
            for (JoinHandle<Long> each : Stream.generate(() -> runtime.spawn(call))
                    .limit(BATCH_CALLS)
                    .toList()) {
                Figures.check("the result", result, each.join());
            }
        });
    }

    private static double startOfChild() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder().start()) {
            return Figures.seconds(() -> echo(runtime, ProcessSpeed_InChildCalls.echo(ITEM)));
        }
    }

    private static double startOfNode() throws Exception {
        try (BenchJvm node = BenchJvm.start(List.of(), ProcessSpeed.class, "tcp://127.0.0.1:0")) {
            return Figures.seconds(() -> Figures.check("the echo", List.of(ITEM.toString()), node.read()));
        }
    }
}
