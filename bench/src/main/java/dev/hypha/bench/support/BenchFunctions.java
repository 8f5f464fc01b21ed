package dev.hypha.bench.support;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.calls.Payload;
import java.util.List;
import java.util.Map;

/// The measured functions.
public final class BenchFunctions {
    private BenchFunctions() {}

    @DistributedFunction
    public static int add(int a, int b) {
        return a + b;
    }

    @DistributedFunction(nonBlocking = true)
    public static int addInline(int a, int b) {
        return a + b;
    }

    /// Computes for some time.
    @DistributedFunction
    public static int spin(int steps) {
        int mixed = steps;
        for (int i = 0; i < steps; i++) {
            mixed = mixed * 31 + (mixed >>> 7);
        }
        return mixed;
    }

    @DistributedFunction
    public static Payload echo(Payload payload) {
        return payload;
    }

    /// A record with a collection.
    public record Labelled(long id, Map<String, String> labels) {}

    @DistributedFunction
    public static Labelled echoLabelled(Labelled value) {
        return value;
    }

    @DistributedFunction
    public static List<Labelled> echoAll(List<Labelled> values) {
        return values;
    }

    @DistributedFunction(nonBlocking = true)
    public static Payload echoInline(Payload payload) {
        return payload;
    }
}
