package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.testkit.internal.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Streams in a console with a policy.
@Timeout(120)
class JobConsoleTest {
    private static final Policy POLICY = Policy.builder()
            .allow("read", rule -> rule.principals("spiffe://shop/client/*").permissions(Permission.READ_STATE))
            .allow("graphs", rule -> rule.principals("spiffe://shop/client/gil").functions("dev.hypha.graph.*"))
            .allow(
                    "streams",
                    rule -> rule.principals("spiffe://shop/client/sam").functions("dev.hypha.stream.*"))
            .build();

    @Test
    void aFailedStreamIsAFindingAndOnlyCallersOfItsFunctionsChangeIt() throws Exception {
        try (ClusterRuntime node = ClusterRuntime.builder()
                        .cluster("shop")
                        .listen("tcp://127.0.0.1:0")
                        .start();
                Console console = Console.builder(node)
                        .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .policy(() -> POLICY)
                        .token("gil", "token-of-gil")
                        .token("sam", "token-of-sam")
                        .start();
                HttpClient http = HttpClient.newHttpClient()) {
            User gil = new User(http, console, "gil");
            User sam = new User(http, console, "sam");
            String file = "{name: v, program: {name: ticks, sink: bad}}";
            sam.expect(200, "POST", "streams", file);
            Await.until(() -> gil.expect(200, "GET", "overview", "").contains("The job v has failed"));
            assertTrue(gil.expect(200, "GET", "streams/v", "").contains("bad key"));
            gil.expect(403, "POST", "streams", file);
            gil.expect(403, "POST", "stream-check", file);
            for (String change : List.of("pause", "resume", "cancel", "savepoints", "savepoints/a/delete")) {
                assertTrue(gil.expect(403, "POST", "streams/v/" + change, "").contains("dev.hypha.stream."));
            }
            sam.expect(409, "POST", "streams/v/cancel", "");
            assertTrue(sam.expect(409, "POST", "streams/v/savepoints", "{\"name\": \"a\"}")
                    .contains("add 'checkpoint'"));
            for (String bad : List.of("", "[", "\0", "program: [1]")) {
                sam.expect(400, "POST", "streams", bad);
            }
        }
    }

    private record User(HttpClient http, Console console, String name) {
        String expect(int status, String method, String route, String body) throws Exception {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(console.address().resolve("api/v1/" + route))
                            .header("Authorization", "Bearer token-of-" + name)
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertEquals(status, answer.statusCode(), answer::body);
            return answer.body();
        }
    }
}
