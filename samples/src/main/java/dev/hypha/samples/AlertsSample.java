package dev.hypha.samples;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.alerts.console.AlertSettings;
import dev.hypha.alerts.console.AlertsConsole;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Makes one function five times slower on one of three workers, and prints the alert that a webhook gets. Look at
/// [#SETTINGS]: nothing says how long the function should take.
public final class AlertsSample {
    /// The default period is 10 s, at which the sample would take three minutes.
    private static final String SETTINGS = """
            period: 500ms
            receivers:
              - webhook: http://127.0.0.1:PORT/alerts
            """;

    private static final String SLOW_WORKER = "worker-2";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
    private final Set<String> ids = ConcurrentHashMap.newKeySet();
    private volatile boolean isSlow;

    private AlertsSample() {}

    /// Takes 100 ms, or five times as long on one worker.
    @DistributedFunction(idempotent = true)
    static void resize(boolean isSlow) throws InterruptedException {
        boolean isHere = TaskContext.current().runtime().self().id().name().equals(SLOW_WORKER);
        Thread.sleep(isSlow && isHere ? 500 : 100);
    }

    /// Takes 60 ms everywhere.
    @DistributedFunction(idempotent = true)
    static void store() throws InterruptedException {
        Thread.sleep(60);
    }

    /// Runs the sample, and exits with 1 unless there is exactly one alert, which names the worker and the function.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        AlertsSample sample = new AlertsSample();
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer webhook = sample.webhook(anyPort);
        AlertSettings settings = AlertSettings.parse(
                SETTINGS.replace("PORT", Integer.toString(webhook.getAddress().getPort())));
        boolean isRight;
        try (Workers workers = Workers.start("alerts", 3);
                ClusterRuntime cluster = ClusterRuntime.builder()
                        .cluster("alerts")
                        .client()
                        .peers(workers.endpoints())
                        .connectTimeout(PATIENCE)
                        .start();
                Console _ = Console.builder(cluster)
                        .listen(anyPort)
                        .part(new AlertsConsole(settings))
                        .start()) {
            Thread load = Thread.startVirtualThread(() -> sample.call(cluster));
            isRight = sample.run();
            load.interrupt();
            load.join();
        }
        System.exit(isRight ? 0 : 1);
    }

    private HttpServer webhook(InetSocketAddress address) throws IOException {
        HttpServer server = HttpServer.create(address, 0, "/alerts", exchange -> {
            try (exchange) {
                JsonNode alert = new ObjectMapper().readTree(exchange.getRequestBody());
                ids.add(alert.path("id").asText());
                received.add(alert);
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        return server;
    }

    private void call(ClusterRuntime cluster) {
        try {
            for (int image = 0; ; image++) {
                Placement next = Placement.ANY.pinnedTo(new NodeId("worker-" + (1 + image % 3)));
                cluster.spawn(AlertsSampleCalls.resize(isSlow).on(next));
                cluster.spawn(AlertsSampleCalls.store().on(next));
                Thread.sleep(25);
            }
        } catch (InterruptedException e) {
            // the sample ends
        }
    }

    private boolean run() throws InterruptedException {
        System.out.println("three workers resize and store images");
        Thread.sleep(Duration.ofSeconds(4));
        System.out.println("resize becomes five times slower on " + SLOW_WORKER);
        isSlow = true;
        JsonNode alert = next();
        if (alert.has("id")) {
            System.out.printf(
                    "%n  %s%n  id %s, since %s%n  tasks %s%n%n",
                    alert.path("text").asText(),
                    alert.path("id").asText(),
                    alert.path("since").asText(),
                    alert.path("tasks").asText());
            System.out.println(SLOW_WORKER + " recovers");
            isSlow = false;
        }
        boolean hasEnded = alert.has("id") && next().path("state").asText().equals("ended");
        boolean isRight = hasEnded
                && ids.size() == 1
                && alert.path("node").asText().equals(SLOW_WORKER)
                && alert.path("function").asText().endsWith(".resize");
        System.out.println(
                isRight
                        ? "RIGHT: one alert has named the worker and the function, and has ended"
                        : "WRONG: there should be one alert about resize on " + SLOW_WORKER
                                + ", with an end; there were " + ids.size());
        return isRight;
    }

    /// The next message; an empty one if none comes.
    private JsonNode next() throws InterruptedException {
        return Objects.requireNonNullElse(
                received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), new ObjectMapper().createObjectNode());
    }
}
