package dev.hypha.bench.workloads;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;

/// Serves the [Inputs] on loopback, after the delay that a request names.
final class SlowServer implements AutoCloseable {
    /// The system property with its port.
    static final String PORT = "hypha.bench.web";

    private final HttpServer server;

    SlowServer(Path folder) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 4_096);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        for (String name : List.of(Inputs.PHOTO, Inputs.ORDERS, Inputs.PAGE, Inputs.EMPTY)) {
            byte[] content = Files.readAllBytes(folder.resolve(name));
            server.createContext("/" + name, exchange -> answer(exchange, content));
        }
        server.start();
    }

    private static void answer(HttpExchange exchange, byte[] content) throws IOException {
        try (exchange) {
            Thread.sleep(Integer.parseInt(exchange.getRequestURI().getQuery()));
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().write(content);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    static URI address(String file, int delayMillis) {
        return URI.create("http://127.0.0.1:" + System.getProperty(PORT) + "/" + file + "?" + delayMillis);
    }

    static byte[] download(String file, int delayMillis) throws IOException {
        try (InputStream in = address(file, delayMillis).toURL().openStream()) {
            return in.readAllBytes();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
