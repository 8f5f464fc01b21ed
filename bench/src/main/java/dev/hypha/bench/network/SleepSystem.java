package dev.hypha.bench.network;

import java.util.List;
import java.util.concurrent.ExecutionException;

/// A system that spreads calls of [Sleeping#hold] over hosts. Each worker's JVM has one instance, and the caller's has
/// another. They end with their JVMs. `bench/peers` lists other systems than Hypha in `META-INF/services`.
public interface SleepSystem {
    /// Its name in the table.
    String name();

    /// What its JVMs need.
    List<String> jvmOptions();

    /// Starts a worker.
    ///
    /// @param first the first worker, which is this one or runs already
    /// @param processors how many calls it runs at once
    void serve(Host self, Host first, int processors);

    /// Returns when calls can reach all workers.
    void connect(List<Host> hosts) throws InterruptedException;

    /// Runs calls with the numbers from 0 on workers that the system chooses, and returns the sum of their results.
    long run(int calls, int millis) throws InterruptedException, ExecutionException;
}
