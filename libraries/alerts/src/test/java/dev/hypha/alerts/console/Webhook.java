package dev.hypha.alerts.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.hypha.alerts.internal.AlertJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A receiver on loopback that remembers all requests.
final class Webhook implements AutoCloseable {
    final List<Request> requests = new CopyOnWriteArrayList<>();
    volatile int status = 200;
    private final HttpServer server;

    record Request(String path, String key, String authorization, JsonNode body, int status) {}

    Webhook() throws IOException {
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                int answer = status;
                requests.add(new Request(
                        exchange.getRequestURI().getPath(),
                        exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                        exchange.getRequestHeaders().getFirst("Authorization"),
                        AlertJson.MAPPER.readTree(exchange.getRequestBody()),
                        answer));
                if (answer == 429) {
                    exchange.getResponseHeaders().add("Retry-After", "300");
                }
                exchange.sendResponseHeaders(answer, 0);
                exchange.getResponseBody().write(("Answer to\n" + exchange.getRequestURI()).getBytes(UTF_8));
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/hook";
    }

    /// The title and the state of each message that it has confirmed.
    List<String> confirmed() {
        return requests.stream()
                .filter(it -> it.status == 200)
                .map(it -> it.body.path("title").asText() + " "
                        + it.body.path("state").asText())
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
