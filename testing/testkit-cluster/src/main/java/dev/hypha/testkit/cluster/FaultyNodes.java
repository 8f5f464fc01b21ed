package dev.hypha.testkit.cluster;

import java.time.Duration;
import java.util.List;

/// The nodes to which [Faults] apply, in this JVM or in other processes.
interface FaultyNodes {
    /// All nodes, including the client.
    List<String> names();

    void kill(String node);

    void restart(String node);

    boolean drain(String node, Duration timeout);

    void pause(String node);

    void resume(String node);

    /// Ends every pause.
    void resumeAll();
}
