package dev.hypha.bench;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.calls.Payload;

/// The measured functions.
final class BenchFunctions {
    private BenchFunctions() {}

    @DistributedFunction
    static int add(int a, int b) {
        return a + b;
    }

    @DistributedFunction(nonBlocking = true)
    static int addInline(int a, int b) {
        return a + b;
    }

    /// Computes for some time.
    @DistributedFunction
    static int spin(int steps) {
        int mixed = steps;
        for (int i = 0; i < steps; i++) {
            mixed = mixed * 31 + (mixed >>> 7);
        }
        return mixed;
    }

    @DistributedFunction
    static Payload echo(Payload payload) {
        return payload;
    }

    @DistributedFunction(nonBlocking = true)
    static Payload echoInline(Payload payload) {
        return payload;
    }
}
