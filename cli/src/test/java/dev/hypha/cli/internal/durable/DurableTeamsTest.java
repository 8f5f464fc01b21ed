package dev.hypha.cli.internal.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.durable.console.DurableConsole;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The durable calls and schedules of the team `orders` in the console and in commands, under a policy of version 2.
@Timeout(300)
class DurableTeamsTest {
    /// `partner` has the same rules as `orders`, without `administer`. A cell is `no` for a refusal, `none` for a list
    /// without the work of `orders`, and `yes` otherwise.
    private static final String TABLE = """
            method route                       nobody payroll partner orders reader operator
            GET    /durable                    no     none    none    yes    yes    yes
            GET    /durable/calls              no     none    none    yes    yes    yes
            GET    /durable/call               no     no      no      yes    yes    yes
            GET    /durable/timeline           no     no      no      yes    yes    yes
            POST   /durable/retry              no     no      no      yes    no     yes
            POST   /durable/cancel             no     no      no      yes    no     yes
            POST   /durable/delete             no     no      no      yes    no     yes
            POST   /durable/take-over          no     no      no      yes    no     yes
            POST   /durable/signal             no     no      no      yes    no     yes
            POST   /durable/pause              no     no      no      yes    no     yes
            POST   /durable/resume             no     no      no      yes    no     yes
            POST   /durable/schedule/pause     no     no      no      yes    no     yes
            POST   /durable/schedule/resume    no     no      no      yes    no     yes
            POST   /durable/schedule/trigger   no     no      no      yes    no     yes
            POST   /durable/schedule/backfill  no     no      no      yes    no     yes
            POST   /durable/schedule/remove    no     no      no      yes    no     yes
            POST   /durable/schedule/take-over no     no      no      yes    no     yes
            """;

    private static final String POLICY = """
            version: 2
            rules:
              - {name: staff, effect: allow, principals: [CLIENT/operator, CLIENT/console, "spiffe://shop/node/*"], functions: ["*"],
                 permissions: [call, cancel, read-state, administer]}
              - {name: staff-signals, effect: allow, principals: [CLIENT/operator, CLIENT/console], functions: ["*"], signals: ["*"]}
              - {name: reader, effect: allow, principals: [CLIENT/reader], permissions: [read-state]}
              - {name: orders, effect: allow, principals: [CLIENT/orders, CLIENT/partner], functions: [shop.Orders.*]}
              - {name: orders-signals, effect: allow, principals: [CLIENT/orders, CLIENT/partner], functions: [shop.Orders.*],
                 signals: ["*"], owners: [self]}
              - {name: orders-administers, effect: allow, principals: [CLIENT/orders], functions: [shop.Orders.*], permissions: [administer]}
              - {name: payroll, effect: allow, principals: [CLIENT/payroll], functions: [shop.Payroll.*], permissions: [call, administer]}
            """.replace("CLIENT", "spiffe://shop/client");

    private static final List<List<String>> ROWS =
            TABLE.lines().map(line -> List.of(line.split(" +", -1))).toList();
    private static final List<String> USERS =
            ROWS.getFirst().subList(2, ROWS.getFirst().size());
    private static final Cron LEAP_DAYS = Cron.of("0 0 29 2 *", ZoneOffset.UTC);
    private static final Start LATER = Start.after(Duration.ofDays(9));

    @TempDir
    private static Path folder;

    private static LiveCluster cluster;
    private static ClusterRuntime consoleNode;
    private static Durable orders;
    private static int cells;

    @DistributedFunction(name = "shop.Orders.pack", idempotent = true)
    static void pack() {}

    @BeforeAll
    static void start() throws Exception {
        cluster = new LiveCluster(folder, POLICY);
        cluster.node("a", "durable: {path: '" + folder.resolve("calls.db") + "', concurrency: 0}");
        consoleNode = cluster.client("console");
        orders = Durable.of(cluster.client("orders"));
        cluster.issueClient("operator");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theTableListsEveryRoute() {
        try (ConsolePart part = new DurableConsole().open(consoleNode, (_, _) -> {})) {
            assertEquals(
                    part.routes().stream()
                            .map(it -> List.of(it.method(), it.path()))
                            .collect(Collectors.toSet()),
                    ROWS.stream().skip(1).map(row -> row.subList(0, 2)).collect(Collectors.toSet()));
        }
    }

    @Test
    void eachUserGetsWhatTheTableSays() throws Exception {
        Policy policy = PolicyFile.read(Files.writeString(folder.resolve("console-policy.yaml"), POLICY));
        var builder = Console.builder(consoleNode)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .policy(() -> policy);
        USERS.forEach(user -> builder.token(user, "token-of-" + user));
        try (Console console = builder.start();
                HttpClient http = HttpClient.newBuilder()
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()) {
            for (List<String> row : ROWS.subList(1, ROWS.size())) {
                List<String> seen = new ArrayList<>(row.subList(0, 2));
                for (String user : USERS) {
                    seen.add(cell(console, http, row.get(1), user));
                }
                assertEquals(row, seen);
            }
        }
    }

    private static String cell(Console console, HttpClient http, String route, String user) throws Exception {
        String name = "shop.Orders.w" + ++cells + "x";
        if (route.equals("/durable") || route.contains("schedule")) {
            orders.schedule(name, LEAP_DAYS, DurableTeamsTestCalls.pack());
        } else {
            orders.submit(name, DurableTeamsTestCalls.pack(), LATER);
        }
        if (route.endsWith("retry") || route.endsWith("delete")) {
            orders.cancel(name);
        }
        String input = inputOf(route).replace("NAME", name).replace('\'', '"');
        boolean isBody = input.startsWith("{");
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        console.address().resolve("/api/v1" + route + (isBody ? "" : input)))
                .header("Authorization", "Bearer token-of-" + user);
        if (isBody) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(input));
        }
        HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        boolean isList = Set.of("/durable", "/durable/calls").contains(route);
        return switch (answer.statusCode()) {
            case 200 -> isList && !answer.body().contains("client/orders") ? "none" : "yes";
            case 403 -> "no";
            default -> answer.body();
        };
    }

    private static String inputOf(String route) {
        return switch (route) {
            case "/durable" -> "";
            case "/durable/calls" -> "?prefix=NAME";
            case "/durable/call", "/durable/timeline" -> "?id=NAME";
            case "/durable/signal" -> "{'id': 'NAME', 'name': 'approval', 'json': '1'}";
            case "/durable/pause", "/durable/resume" -> "{'function': 'NAME'}";
            case "/durable/schedule/backfill" ->
                "{'name': 'NAME', 'from': '2021-01-01T00:00:00Z', 'to': '2021-01-02T00:00:00Z'}";
            default -> route.contains("schedule") ? "{'name': 'NAME'}" : "{'id': 'NAME'}";
        };
    }

    private static String run(String user, String words) {
        LiveCluster.Said said = cluster.as(user, ("durable " + words).split(" ", -1));
        assertEquals(0, said.code(), said::toString);
        return said.out();
    }

    @Test
    void commandsShowOwnersAndSendersAndTakeWorkOver() {
        for (String id : List.of("first", "second")) {
            orders.submit(id, DurableTeamsTestCalls.pack(), LATER);
        }
        orders.signal("first", "approval", 1);
        orders.cancel("second");
        orders.schedule("leap", LEAP_DAYS, DurableTeamsTestCalls.pack());
        run("orders", "reschedule first 8d");
        for (String words : List.of(
                "ls --prefix=first",
                "ls --prefix=first -o json",
                "timeline first",
                "timeline first -o json",
                "schedule ls")) {
            assertHas(run("orders", words), "spiffe://shop/client/orders");
        }

        run("operator", "take-over first");
        run("operator", "retry second --take-over");
        run("operator", "schedule take-over leap");
        for (String id : List.of("first", "second")) {
            assertHas(run("operator", "describe " + id + " -o json"), "\"owner\" : \"spiffe://shop/client/operator\"");
        }
        assertHas(
                run("operator", "schedule ls")
                        .lines()
                        .filter(line -> line.startsWith("leap"))
                        .findAny()
                        .orElseThrow(),
                "client/operator");
    }
}
