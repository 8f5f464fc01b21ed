package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.function.Predicate;

/// The REST API of a run's console.
///
/// @param address as it is printed, with the token
record ConsoleApi(URI address) {
    static final ObjectMapper JSON = new ObjectMapper();

    /// @param headers further names and values
    JsonNode get(String route, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address.resolve("api/v1/" + route)).header("Authorization", "Bearer " + token());
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(200, answer.statusCode(), answer::body);
            return JSON.readTree(answer.body());
        }
    }

    JsonNode await(String route, Predicate<JsonNode> fits) {
        return Await.value(() -> get(route), fits);
    }

    String token() {
        return address.getFragment().substring("token=".length());
    }
}
