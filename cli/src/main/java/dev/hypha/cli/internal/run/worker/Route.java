package dev.hypha.cli.internal.run.worker;

import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// How this process connects to one worker.
public interface Route {
    /// Opens a connection at one endpoint.
    interface Dialler {
        Connection connect(Endpoint.Tcp endpoint) throws InterruptedException;
    }

    /// Chooses a way, and opens a connection by it.
    ///
    /// @throws dev.hypha.transport.TransportException if no way leads there now
    Connection connect(Dialler dialler) throws InterruptedException;

    /// Opens a socket and closes it. A firewall drops packets silently, and the transport would wait for 10 s.
    ///
    /// @throws IOException if the port does not answer in time
    static void probe(Endpoint.Tcp endpoint, Duration patience) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), (int) patience.toMillis());
        }
    }

    /// Probes several endpoints at once.
    ///
    /// @throws ExecutionException with the failure of one, if none answers in time
    static Endpoint.Tcp firstThatAnswers(List<Endpoint.Tcp> endpoints, Duration patience)
            throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            return threads.invokeAny(endpoints.stream()
                    .<Callable<Endpoint.Tcp>>map(each -> () -> {
                        probe(each, patience);
                        return each;
                    })
                    .toList());
        } finally {
            threads.shutdownNow();
        }
    }
}
