package dev.hypha.cli.internal.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Submitter;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Dead letters are found among many calls and retried with one order. The console dies, and another one repeats it.
@Tag("process")
@Tag("trial")
class KilledConsoleTest {
    private static final int CALLS = Trial.size(1_000, 100_000);
    private static final int DEAD = Trial.size(200, 5_000);
    private static final int BATCH = 500;
    private static final String TOKEN = "a-token-that-only-this-test-knows";
    private static final ObjectMapper JSON = new ObjectMapper();

    /// How often each dead letter has run.
    private static final Map<Integer, Integer> STARTS = new ConcurrentHashMap<>();

    private static final CountDownLatch FIRST_RETRY = new CountDownLatch(1);

    @TempDir
    Path folder;

    /// The dead letters fail again, so they fit the filter again when the order is repeated.
    @DistributedFunction
    static void mail(int number) throws IOException {
        if (number % (CALLS / DEAD) == 0) {
            if (STARTS.merge(number, 1, Integer::sum) > 1) {
                FIRST_RETRY.countDown();
            }
            throw new IOException("the relay refuses mail " + number);
        } else if (number == 1) {
            throw new IOException("the address is unknown");
        }
    }

    static final class OwnConsole {
        private OwnConsole() {}

        public static void main(String[] peer) throws Exception {
            ChildJvm.endWithParent();
            ClusterRuntime client = ClusterRuntime.builder()
                    .cluster("shop")
                    .peers(peer[0])
                    .connectTimeout(Duration.ofMinutes(2))
                    .client()
                    .start();
            Console console = Console.builder(client)
                    .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .token("ada", TOKEN)
                    .start();
            System.out.println("serves " + console.address());
            new CountDownLatch(1).await();
        }
    }

    @Test
    void eachDeadLetterIsRetriedOnce() throws Exception {
        Path store = folder.resolve("calls.db");
        try (ClusterRuntime worker = ClusterRuntime.builder()
                        .cluster("shop")
                        .listen("tcp://127.0.0.1:0")
                        .functions(new KilledConsoleTestCatalogue())
                        .start();
                HttpClient http = HttpClient.newHttpClient()) {
            Durable durable = Durable.start(worker, DurableOptions.sqlite(store).lease(Duration.ofHours(1)));
            submitAll(durable, store);
            awaitEnds(durable);
            JvmCommand console = JvmCommand.of(
                    OwnConsole.class, worker.endpoint().orElseThrow().toString());
            String order;
            try (ChildJvm first = console.start()) {
                HttpRequest question = post(first, "selection?order=retry&state=failed&failure=relay+refuses", "");
                JsonNode found = Trial.within(60, "the question", () -> answer(http, question));
                assertEquals(DEAD, found.get("count").asInt());
                order = JSON.writeValueAsString(Map.of("selection", found.get("selection")));
                var _ = http.sendAsync(post(first, "retry-all", order), HttpResponse.BodyHandlers.discarding());
                FIRST_RETRY.await();
                first.kill();
            }
            try (ChildJvm second = console.start()) {
                awaitEnds(durable);
                HttpRequest again = post(second, "retry-all", order);
                JsonNode repeated = Trial.within(300, "the repeated order", () -> answer(http, again));
                System.out.println("an order of " + order.length() + " characters, repeated: " + repeated);
                assertTrue(repeated.get("skipped").asInt() > 0, repeated::toString);
                assertEquals(
                        DEAD,
                        repeated.get("done").asInt() + repeated.get("skipped").asInt());
                awaitEnds(durable);
                assertEquals(0, answer(http, again).get("done").asInt());
            }
            assertEquals(DEAD, STARTS.size());
            assertEquals(Set.of(2), Set.copyOf(STARTS.values()));
        }
    }

    private static void submitAll(Durable durable, Path store) throws SQLException {
        for (int from = 0; from < CALLS; from += BATCH) {
            try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + store + "?busy_timeout=60000")) {
                connection.setAutoCommit(false);
                Submitter submitter = durable.in(connection);
                for (int number = from; number < from + BATCH; number++) {
                    submitter.submit("mail/" + number, KilledConsoleTestCalls.mail(number));
                }
                connection.commit();
            }
        }
    }

    private static void awaitEnds(Durable durable) {
        var _ = Await.value(
                () -> durable.operator().counts().calls(),
                counts -> counts.getOrDefault(CallState.FAILED, 0L) == DEAD + 1
                        && counts.getOrDefault(CallState.SUCCEEDED, 0L) == CALLS - DEAD - 1);
    }

    private static HttpRequest post(ChildJvm console, String route, String body) {
        return HttpRequest.newBuilder(
                        URI.create(console.awaitGroup("serves (\\S+)")).resolve("/api/v1/durable/" + route))
                .header("Authorization", "Bearer " + TOKEN)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private static JsonNode answer(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, answer.statusCode(), answer.body());
        return JSON.readTree(answer.body());
    }
}
