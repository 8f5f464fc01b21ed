package dev.hypha.alerts.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Route;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A console with quick alerts, and a part whose findings the test sets.
final class TestConsole implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Console console;

    /// @param failing the titles of the findings
    TestConsole(ClusterRuntime runtime, Set<String> failing, String settings) {
        ConsolePart findings = new ConsolePart() {
            @Override
            public List<Route> routes() {
                return List.of();
            }

            @Override
            public List<Finding> findings() {
                return failing.stream()
                        .map(it ->
                                new Finding(Finding.Severity.FAILING, it, "It says <b>" + System.nanoTime() + ".", it))
                        .toList();
            }
        };
        // The load of the machine that runs the test must raise no alerts.
        String quick =
                "period: 100ms\nnotify: {library-failing: 0s, processor: no, heap: no, node-down: never, node-silent: never}\n";
        console = Console.builder(runtime)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .token("ada", "secret")
                .part((_, _) -> findings)
                .part(new AlertsConsole(AlertSettings.parse(quick + settings)))
                .start();
    }

    static JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return AlertJson.MAPPER.readTree(
                HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    private HttpRequest.Builder request(String route) {
        return HttpRequest.newBuilder(console.address().resolve("api/v1/" + route))
                .header("Authorization", "Bearer secret");
    }

    JsonNode get(String route) throws IOException, InterruptedException {
        return send(request(route));
    }

    JsonNode post(String route, String json) throws IOException, InterruptedException {
        return send(request(route).POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    /// Waits for the latest alert with a title to be in a state.
    JsonNode await(String title, String state) {
        return Await.value(
                        () -> get("alerts?state=" + state)
                                .path("alerts")
                                .valueStream()
                                .filter(it -> it.path("title").asText().equals(title))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    boolean sends() throws IOException, InterruptedException {
        return get("alerts").path("sends").asBoolean();
    }

    @Override
    public void close() {
        console.close();
    }
}
