package dev.hypha.console;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.spi.internal.RequestThreads;
import java.net.InetAddress;
import java.net.URI;

/// A running server with the REST API and the web console of one cluster. `docs/console.md` introduces it.
///
/// It asks the nodes through a runtime, usually a client, whose own rights limit those of all users. It stores nothing:
/// plots, events and the results of submitted tasks are in its memory. Closing it does not close the runtime.
public final class Console implements AutoCloseable {
    /// The port on which a console listens by default.
    public static final int DEFAULT_PORT = 7100;

    private static final int THREADS_MAX = 64;

    private final HttpServer server;
    private final RequestThreads threads = new RequestThreads("hypha-console", THREADS_MAX);
    private final ConsolePart parts;

    Console(HttpServer server, HttpHandler handler, ConsolePart parts) {
        this.server = server;
        this.parts = parts;
        server.setExecutor(threads);
        server.createContext("/", handler);
        server.start();
    }

    /// Describes a console.
    ///
    /// @param runtime its connection to the cluster; users can submit the functions that this runtime knows
    /// @return a builder
    public static ConsoleBuilder builder(ClusterRuntime runtime) {
        return new ConsoleBuilder(runtime);
    }

    /// The address of the first page on this machine.
    ///
    /// @return such as `http://127.0.0.1:7100/`, with the port that was bound
    public URI address() {
        InetAddress bound = server.getAddress().getAddress();
        String host = (bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound).getHostAddress();
        return URI.create((server instanceof HttpsServer ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + server.getAddress().getPort() + "/");
    }

    /// Stops serving, and cancels the unfinished tasks that users have submitted here.
    @Override
    public void close() {
        server.stop(0);
        threads.close();
        parts.close();
    }
}
