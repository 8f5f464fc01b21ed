package dev.hypha.graph.internal;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import java.io.IOException;

/// A worker's connections to all others, for one execution.
public interface Links extends AutoCloseable {
    /// Sends data to each other worker, and receives the data that each of them sends. Returns when everything is
    /// sent and received.
    ///
    /// @param sender writes the data; called by this thread
    /// @param receiver reads the data; may be called by a separate thread for each worker
    void exchange(Sender sender, Receiver receiver) throws IOException, InterruptedException;

    /// The number of bytes that were sent.
    long bytesSent();

    @Override
    void close();

    /// Writes the data for one worker.
    @FunctionalInterface
    interface Sender {
        void to(int worker, ColumnWriter out) throws IOException, InterruptedException;
    }

    /// Reads the data of one worker.
    @FunctionalInterface
    interface Receiver {
        void from(int worker, ColumnReader in) throws IOException, InterruptedException;
    }
}
