package dev.hypha.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Sends requests to a console.
///
/// @param headers names and values in turn
record Client(HttpClient http, URI address, List<String> headers) {
    private static final HttpClient PLAIN = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();

    record Answer(int status, String text, JsonNode json) {
        JsonNode ok() {
            assertEquals(200, status, text);
            return json;
        }

        void refused(int expected, String part) {
            assertEquals(expected, status, text);
            assertTrue(json.get("message").asText().contains(part), text);
        }
    }

    static Client of(Console console) {
        return new Client(PLAIN, console.address(), List.of());
    }

    Client with(String header, String value) {
        return new Client(
                http,
                address,
                Stream.concat(headers.stream(), Stream.of(header, value)).toList());
    }

    Client bearing(String token) {
        return with("Authorization", "Bearer " + token);
    }

    Answer get(String path) throws Exception {
        return send("GET", path, new byte[0]);
    }

    /// @param body JSON with single quotes in place of double ones
    Answer post(String path, String body) throws Exception {
        return send("POST", path, body.replace('\'', '"').getBytes(UTF_8));
    }

    /// Submits a task, and returns its path.
    String submit(String body) throws Exception {
        return "tasks/" + post("tasks", body).ok().get("id").asText();
    }

    Answer awaitState(String task, String state) throws Exception {
        return await(task, answer -> answer.ok().get("state").asText().equals(state));
    }

    Answer await(String path, Predicate<Answer> condition) throws Exception {
        return Await.value(() -> get(path), condition);
    }

    Answer send(String method, String path, byte[] body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve("api/v1/" + path))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (!headers.isEmpty()) {
            request.headers(headers.toArray(String[]::new));
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), response.body(), JSON.readTree(response.body()));
    }

    /// Sends what the JDK's client refuses to send, and returns the status.
    int raw(String request, String... lines) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", lines) + "\r\n\r\n")
                            .getBytes(UTF_8));
            return Integer.parseInt(new String(socket.getInputStream().readAllBytes(), UTF_8).substring(9, 12));
        }
    }
}
