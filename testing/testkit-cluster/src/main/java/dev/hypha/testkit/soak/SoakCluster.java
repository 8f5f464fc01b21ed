package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import java.util.List;

/// A cluster in which faults can be caused. Its nodes are in this JVM or in other processes.
interface SoakCluster extends AutoCloseable {
    /// The runtime with which the load is spawned.
    DistributedRuntime client();

    /// The names of the workers.
    List<String> workers();

    /// Where the events of its calls arrive.
    Ledger ledger();

    Leaks leaks();

    void kill(String node);

    void pause(String node);

    /// Drains a node, and waits until it has left the cluster.
    ///
    /// @return true if all its calls ended without being cancelled
    boolean drain(String node) throws InterruptedException;

    /// Isolates nodes from the rest of the cluster.
    void partition(List<String> nodes);

    void oneWay(String from, String to);

    void reset(String node);

    /// Ends all faults, starts the nodes that are not running, and waits until all are connected.
    void recover() throws InterruptedException;

    @Override
    void close();
}
