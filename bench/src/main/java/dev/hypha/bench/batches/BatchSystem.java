package dev.hypha.bench.batches;

import java.util.List;
import java.util.concurrent.Future;

/// A system that spreads calls over workers. Each worker's JVM has one instance, and the client's has another. They end
/// with their JVMs. `bench/peers` lists other systems than Hypha in `META-INF/services`.
public interface BatchSystem {
    /// Its name in the table.
    String name();

    /// What its JVMs need.
    List<String> jvmOptions();

    /// Starts a worker on loopback.
    ///
    /// @param firstPort the port of the first worker, which is this one or runs already
    void serve(int port, int firstPort);

    /// Returns when calls can reach all workers.
    void connect(List<Integer> ports) throws InterruptedException;

    /// Runs [Hashing#hash] on a worker that the system chooses.
    Future<Long> hash(int seed, int units);
}
