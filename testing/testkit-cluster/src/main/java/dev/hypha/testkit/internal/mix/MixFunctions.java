package dev.hypha.testkit.internal.mix;

import dev.hypha.DataFile;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import java.io.IOException;
import java.nio.file.Files;

/// The functions of the mix. They differ in their signatures and traits, which choose paths in the runtime.
public final class MixFunctions {
    private MixFunctions() {}

    /// The checkpoint of the mix.
    ///
    /// @param attempt the attempt that has made it
    public record Step(int attempt) {}

    @DistributedFunction
    static String immutable(long seed, String call) throws InterruptedException {
        new FunctionRun(seed, call).follow();
        return call;
    }

    /// Apart from [#immutable], as nodes learn for each function whether it is CPU-bound.
    @DistributedFunction
    static String computing(long seed, String call) throws InterruptedException {
        return immutable(seed, call);
    }

    @DistributedFunction(nonBlocking = true)
    static String inline(long seed, String call) {
        new FunctionRun(seed, call).returnAtOnce();
        return call;
    }

    @DistributedFunction
    static byte[] mutable(long seed, String call, byte[] argument) throws InterruptedException {
        return new FunctionRun(seed, call).followWith(argument);
    }

    @DistributedFunction(threads = Threads.POOLED)
    static byte[] pooled(long seed, String call, byte[] argument) throws InterruptedException {
        return mutable(seed, call, argument);
    }

    @DistributedFunction
    static DataFile converts(long seed, String call, DataFile input) throws IOException, InterruptedException {
        byte[] result = mutable(seed, call, Files.readAllBytes(input.path()));
        return DataFile.of(Files.write(TaskContext.current().folder().resolve("result"), result));
    }

    @DistributedFunction(idempotent = true, checkpoint = Step.class)
    static DataFile convertsAgain(long seed, String call, DataFile input) throws IOException, InterruptedException {
        return converts(seed, call, input);
    }

    @DistributedFunction(idempotent = true, checkpoint = Step.class)
    static byte[] idempotent(long seed, String call, byte[] argument) throws InterruptedException {
        return call.equals(Plan.QUICK) ? argument : mutable(seed, call, argument);
    }
}
