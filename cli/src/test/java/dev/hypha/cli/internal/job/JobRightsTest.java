package dev.hypha.cli.internal.job;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.graph.console.GraphConsole;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.console.StreamConsole;
import dev.hypha.testkit.internal.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The table of all requests and routes of jobs, against everyone who might make them.
class JobRightsTest {
    /// The columns: no right, another team, the owner, a reader, an operator.
    private static final List<String> CALLERS = List.of("nobody", "payroll", "orders", "reader", "operator");

    /// Rows run in this order, for graph jobs and for streams. A list counts as allowed if it has the job.
    private static final String REQUESTS = """
            Who             no yes yes yes yes
            Workers         no yes yes yes yes
            Jobs            no no  yes yes yes
            Jobs one        no no  yes yes yes
            Logs            no no  yes yes yes
            Submit new      no yes yes no  yes
            Submit again    no no  yes no  yes
            Change RESUME   no no  yes no  yes
            Change PAUSE    no no  yes no  yes
            Change CANCEL   no no  yes no  yes
            TakeOver        no no  no  no  yes
            """;

    /// The other functions that clients call. `admit` is the console's.
    private static final String FUNCTIONS = """
            dev.hypha.graph.start-master       no yes yes no  yes
            dev.hypha.graph.check-buckets      no no  yes no  yes
            dev.hypha.graph.admit              no no  no  no  yes
            dev.hypha.stream.start-master      no yes yes no  yes
            dev.hypha.stream.check             no no  yes no  yes
            dev.hypha.stream.admit             no no  no  no  yes
            dev.hypha.stream.savepoint         no no  yes no  yes
            dev.hypha.stream.savepoints list   no no  yes yes yes
            dev.hypha.stream.savepoints delete no no  yes no  yes
            """;

    private static final String ROUTES = """
            GET /jobs                                   no  no  yes yes yes
            GET /jobs/{id}                              no  no  yes yes yes
            GET /jobs/{id}/explain                      no  no  yes yes yes
            GET /jobs/{id}/logs                         no  no  yes yes yes
            GET /jobs/{id}/events                       no  no  yes yes yes
            GET /jobs/{id}/metrics                      no  no  yes yes yes
            GET /job-workers                            no  yes yes yes yes
            POST /job-check                             no  yes yes no  yes
            POST /job-master                            no  yes yes no  yes
            POST /jobs                                  no  no  yes no  yes
            POST /jobs/{id}/resume                      no  no  yes no  yes
            POST /jobs/{id}/pause                       no  no  yes no  yes
            POST /jobs/{id}/cancel                      no  no  yes no  yes
            POST /jobs/{id}/take-over                   no  no  no  no  yes
            POST /job-kind                              yes yes yes yes yes
            GET /streams                                no  no  yes yes yes
            GET /streams/{id}                           no  no  yes yes yes
            GET /streams/{id}/logs                      no  no  yes yes yes
            GET /streams/{id}/savepoints                no  no  yes yes yes
            POST /stream-check                          no  no  yes no  yes
            POST /streams                               no  no  yes no  yes
            POST /streams/{id}/savepoints               no  no  yes no  yes
            POST /streams/{id}/savepoints/{name}/delete no  no  yes no  yes
            POST /streams/{id}/resume                   no  no  yes no  yes
            POST /streams/{id}/pause                    no  no  yes no  yes
            POST /streams/{id}/cancel                   no  no  yes no  yes
            POST /streams/{id}/take-over                no  no  no  no  yes
            """;

    @TempDir
    private static Path folder;

    private static TeamCluster cluster;
    private static JobRequests requests;

    private interface Attempt {
        boolean isAllowed(String row, String caller) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = new TeamCluster(folder);
        String rights = TeamCluster.STREAMS + ", " + TeamCluster.GRAPHS
                + ", dev.hypha.stream.savepoint, dev.hypha.stream.savepoints, dev.hypha.graph.check-buckets";
        cluster.policy(
                2,
                cluster.team("orders", rights),
                cluster.team("payroll", rights),
                TeamCluster.rule("allow", "reader", "permissions: [read-state]"),
                TeamCluster.rule("allow", "wide", "functions: ['*']"),
                TeamCluster.rule(
                        "allow", "console", "permissions: [call, read-state, cancel, administer], functions: ['*']"),
                TeamCluster.rule("allow", "console", "paths: ['*']"));
        requests = new JobRequests(cluster, cluster.node("one"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /// The name of each row, with its cells.
    private static Map<String, List<String>> rows(String table) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (String line : table.lines().toList()) {
            List<String> words = List.of(line.split(" +", -1));
            int cells = words.size() - CALLERS.size();
            rows.put(String.join(" ", words.subList(0, cells)), words.subList(cells, words.size()));
        }
        return rows;
    }

    private static Set<String> firstWords(String table) {
        return table.lines().map(line -> line.split(" ", 2)[0]).collect(Collectors.toSet());
    }

    private static void check(String table, Attempt attempt) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Map.Entry<String, List<String>> row : rows(table).entrySet()) {
            List<String> cells = new ArrayList<>();
            for (String caller : CALLERS) {
                cells.add(attempt.isAllowed(row.getKey(), caller) ? "yes" : "no");
            }
            if (!cells.equals(row.getValue())) {
                wrong.add(row.getKey() + " " + cells);
            }
        }
        assertEquals(List.of(), wrong);
    }

    @ParameterizedTest
    @ValueSource(strings = {"graph", "stream"})
    void requestsToMasters(String kind) throws Exception {
        Set<String> listed = new HashSet<>(firstWords(REQUESTS));
        listed.addAll(List.of("Register", "Leave", "Allocate", "Report", "Ended")); // sent by `coordinate`
        assertEquals(
                Stream.of(MasterRequest.class.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.toSet()),
                listed);

        JobView job = requests.submit(kind, "asked");
        check(REQUESTS, (row, caller) -> requests.toMaster(kind, job, row, caller));
    }

    @Test
    void functionsOfClients() throws Exception {
        var _ = requests.submit("graph", "called");
        JobView stream = requests.submit("stream", "called");
        check(FUNCTIONS, (row, caller) -> requests.toFunction(stream, row, caller));
    }

    @Test
    void aReaderListsJobsWithoutTheirOptions() throws Exception {
        String id = requests.submit("stream", "listed").id();
        assertHas(cluster.job("reader", "ls").out(), id, TeamCluster.identity("orders"));

        var seen = requests.view(cluster.client("reader"), "stream", id).plan();
        assertEquals(List.of(), seen.orElseThrow().paths());
    }

    @Test
    void allOtherFunctionsAreClosedToAClientThatMayCallEverything() throws Exception {
        List<String> others = JobCommand.KINDS.stream()
                .flatMap(kind -> kind.functions().functions().stream())
                .map(FunctionDescriptor::name)
                .filter(name ->
                        !name.endsWith(".serve") && !firstWords(FUNCTIONS).contains(name))
                .toList();
        assertFalse(others.isEmpty());
        for (String function : others) {
            assertHas(requests.refusalOf(function, "wide"), "HYP-AUTH-001", "administer");
        }
    }

    @Test
    void routesOfTheConsole() throws Exception {
        ClusterRuntime runtime = cluster.client("console");
        Set<String> declared = new HashSet<>();
        for (ConsolePart.Provider provider : List.of(new GraphConsole(), new StreamConsole())) {
            try (ConsolePart part = provider.open(runtime, (_, _) -> {})) {
                part.routes().forEach(route -> declared.add(route.method() + " " + route.path()));
            }
        }
        assertEquals(declared, rows(ROUTES).keySet());

        String graph = requests.submit("graph", "shown").id();
        String stream = requests.submit("stream", "shown").id();
        var builder = Console.builder(runtime)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .policy(cluster::policy);
        CALLERS.forEach(caller -> builder.token(caller, "token-of-" + caller));
        try (Console console = builder.start();
                HttpClient http = HttpClient.newHttpClient()) {
            Attempt attempt = (row, caller) ->
                    requests.toConsole(http, console, row.contains("stream") ? stream : graph, row, caller);
            Await.until(() -> attempt.isAllowed("GET /jobs", "reader") && attempt.isAllowed("GET /streams", "reader"));
            check(ROUTES, attempt);
        }
        assertEquals(
                List.of(TeamCluster.identity("orders")),
                StreamCluster.jobsWithOwners(cluster.client("operator")).stream()
                        .filter(job -> job.status().name().equals("posted-orders"))
                        .map(OwnedStream::owner)
                        .toList());
    }
}
