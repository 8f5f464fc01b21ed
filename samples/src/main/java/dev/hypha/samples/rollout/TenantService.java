package dev.hypha.samples.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Properties;

/// A small HTTP service of one tenant. It shows what a service should do for rollouts: return its configuration as
/// it was given, honour `If-Match`, and refuse the token of an earlier driver.
final class TenantService implements AutoCloseable {
    private final HttpServer server;
    private final int poolMax;
    private byte[] configuration;
    private int revision;
    private long token;

    /// Starts a service that is healthy while its pool is at most `poolMax`.
    TenantService(String configuration, int poolMax) throws IOException {
        this.configuration = configuration.getBytes(UTF_8);
        this.poolMax = poolMax;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/config", this::configure);
        server.createContext("/health", this::health);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized byte[] configuration() {
        return configuration.clone();
    }

    private synchronized void configure(HttpExchange exchange) throws IOException {
        String tag = "\"" + revision + "\"";
        long given = Long.parseLong(
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Hypha-Fencing-Token"), "0"));
        if (exchange.getRequestMethod().equals("GET")) {
            exchange.getResponseHeaders().set("ETag", tag);
            answer(exchange, 200, configuration);
        } else if (given < token || !tag.equals(exchange.getRequestHeaders().getFirst("If-Match"))) {
            answer(exchange, given < token ? 409 : 412, new byte[0]);
        } else {
            token = given;
            revision++;
            configuration = exchange.getRequestBody().readAllBytes();
            answer(exchange, 204, new byte[0]);
        }
    }

    private synchronized void health(HttpExchange exchange) throws IOException {
        Properties values = new Properties();
        values.load(new ByteArrayInputStream(configuration));
        boolean healthy = Integer.parseInt(values.getProperty("pool", "0")) <= poolMax;
        answer(exchange, healthy ? 200 : 503, ("{\"version\": " + values.getProperty("version") + "}").getBytes(UTF_8));
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
