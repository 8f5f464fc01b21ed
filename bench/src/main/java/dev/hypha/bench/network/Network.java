package dev.hypha.bench.network;

import java.io.IOException;
import java.util.List;

/// The caller's machine, and hosts with room for one worker each.
interface Network extends AutoCloseable {
    List<Host> hosts();

    /// The words before the command of a worker.
    List<String> onHost(int host);

    /// The words before the command of the caller.
    List<String> atCaller();

    @Override
    void close() throws IOException;
}
