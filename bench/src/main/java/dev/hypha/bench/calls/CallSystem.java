package dev.hypha.bench.calls;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A system that runs two functions in another JVM. One instance serves, and one in the other JVM calls. Both end with
/// their JVMs.
public interface CallSystem {
    /// Another system, which `bench/peers` lists in `META-INF/services`.
    interface Peer extends CallSystem {
        /// Its name in the table.
        String name();

        /// What its JVMs need.
        List<String> jvmOptions();
    }

    /// Listens on loopback.
    ///
    /// @param folder both JVMs may keep files in its subfolder `out`
    void serve(int port, Path folder) throws InterruptedException;

    /// Returns when calls can be made.
    void connect(int port, Path folder) throws InterruptedException;

    /// Adds two numbers there.
    CompletableFuture<Integer> add(int a, int b);

    /// Sends a [Payload] there and back.
    CompletableFuture<Payload> echo(long id, String name, byte[] body);
}
