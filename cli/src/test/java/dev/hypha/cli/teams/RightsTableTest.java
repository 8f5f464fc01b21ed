package dev.hypha.cli.teams;

import static dev.hypha.cli.teams.TeamCluster.identity;
import static dev.hypha.cli.teams.TeamCluster.rule;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.jobs.internal.JobView;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.stream.OwnedStream;
import dev.hypha.stream.StreamCluster;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every request and route against no right, another team, the owner, a reader and an operator, under the policy of
/// `docs/teams.md`. It fails for a route, a kind of request or a function of Hypha that has no row.
@Timeout(600)
@Tag("large")
class RightsTableTest {
    private static TeamCluster cluster;
    private static ClusterRuntime node;
    private static JobRequests jobs;
    private static PlanRows plans;
    private static DurableRows durable;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = new TeamCluster(folder);
        node = cluster.nodeWithStores();
        jobs = new JobRequests(cluster, node);
        plans = new PlanRows(cluster);
        durable = new DurableRows(cluster);
    }

    @AfterEach
    void removeFurtherRules() throws IOException {
        cluster.followGuide();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Set<String> routesOf(String openApi) throws IOException {
        Set<String> routes = new TreeSet<>();
        for (Map.Entry<String, JsonNode> path :
                new ObjectMapper().readTree(openApi).get("paths").properties()) {
            path.getValue()
                    .fieldNames()
                    .forEachRemaining(method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
        }
        return routes;
    }

    private static void assertLists(Collection<String> listed, Collection<String> required) {
        assertEquals(
                List.of(), required.stream().filter(it -> !listed.contains(it)).toList(), "add rows for these");
    }

    @Test
    void everyRouteHasARow() throws IOException {
        List<String> listed = Stream.of(
                        ConsoleRows.OWN, ConsoleRows.OF_LIBRARIES, DurableRows.ROUTES, JobRows.ROUTES, PlanRows.ROUTES)
                .flatMap(table -> table.names().stream())
                .toList();
        Set<String> served =
                routesOf(cluster.ask("operator", "GET", "/openapi.json", "").body());
        assertLists(listed, served);
        assertEquals(served, new TreeSet<>(listed));

        Set<String> documented = routesOf(Files.readString(Checkout.file("docs/openapi.json")));
        documented.removeIf(route -> route.matches("\\w+ /dev(/.*)?")); // `hypha dev` has one user and no policy
        assertLists(listed, documented);
    }

    @Test
    void everyKindOfRequestHasARow() {
        assertLists(PlanRows.REQUESTS.names(), PlanRows.requiredRows());

        Set<String> listed = new HashSet<>(JobRows.REQUESTS.firstWords());
        listed.addAll(JobRows.BETWEEN_NODES);
        assertEquals(
                Stream.of(MasterRequest.class.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.toSet()),
                listed);
    }

    @Test
    void everyFunctionHasARow() {
        Set<String> listed = new TreeSet<>(FunctionRows.rights().keySet());
        listed.addAll(FunctionRows.OPERATIONS.names());
        listed.addAll(JobRows.FUNCTIONS.firstWords());
        listed.addAll(JobRows.FUNCTIONS_OF_NODES);
        Set<String> all = FunctionRows.all(node);
        assertLists(listed, all);
        assertEquals(all, listed);
    }

    @Test
    void innerFunctionsNeedTheirRights() {
        Libraries libraries = Libraries.find();
        FunctionRows.rights()
                .forEach((name, right) ->
                        assertEquals(right, libraries.function(name).permission(), name));
    }

    @Test
    void operationsOfNodes() throws Exception {
        FunctionRows.OPERATIONS.check((row, caller) -> FunctionRows.cell(row, cluster.client(caller)));
    }

    @Test
    void routesOfTheConsole() throws Exception {
        ConsoleRows.OWN.check((row, caller) -> ConsoleRows.cell(cluster, row, caller));
    }

    @Test
    void routesOfLibrariesWithoutOwners() throws Exception {
        ConsoleRows.OF_LIBRARIES.check((row, caller) -> ConsoleRows.cell(cluster, row, caller));
    }

    @Test
    void routesOfDurableCalls() throws Exception {
        DurableRows.ROUTES.check(durable::cell);
    }

    /// `partner` may call the functions of `orders`, and each team administers its own.
    @Test
    void rightsForFunctionsGiveNoDurableWorkOfOthers() throws Exception {
        cluster.followGuide(
                rule("allow", "partner", "functions: [shop.Orders.*]"),
                rule("allow", "partner", "functions: [shop.Orders.*], signals: ['*'], owners: [self]"),
                rule("allow", "partner", "functions: [shop.Orders.*], shows: ['*']"),
                rule("allow", "orders", "functions: [shop.Orders.*], shows: ['*']"),
                rule("allow", "console", "functions: [shop.Orders.*], shows: ['*']"),
                rule("allow", "orders", "functions: [shop.Orders.*], permissions: [administer]"),
                rule("allow", "payroll", "functions: [shop.Payroll.*], permissions: [administer]"));
        for (String row : DurableRows.ROUTES.names()) {
            String ofOthers = DurableRows.ROUTES.expected(row, "payroll");
            assertEquals(
                    List.of(ofOthers, ofOthers, "yes"),
                    List.of(durable.cell(row, "payroll"), durable.cell(row, "partner"), durable.cell(row, "orders")),
                    row);
        }
    }

    @Test
    void requestsAboutPlans() throws Exception {
        PlanRows.REQUESTS.check(plans::cell);
    }

    @Test
    void routesOfPlans() throws Exception {
        PlanRows.ROUTES.check(plans::cell);
    }

    @ParameterizedTest
    @ValueSource(strings = {"graph", "stream"})
    void requestsToMasters(String kind) throws Exception {
        JobView job = jobs.submit(kind, "asked");
        JobRows.REQUESTS.check((row, caller) -> Table.cell(jobs.toMaster(kind, job, row, caller)));
    }

    @Test
    void functionsOfJobsForClients() throws Exception {
        var _ = jobs.submit("graph", "called");
        JobView stream = jobs.submit("stream", "called");
        JobRows.FUNCTIONS.check((row, caller) -> Table.cell(jobs.toFunction(stream, row, caller)));

        cluster.followGuide(cluster.team("partner", TeamCluster.STREAMS + ", " + TeamCluster.GRAPHS));
        assertFalse(jobs.toFunction(stream, "dev.hypha.graph.admit", "partner"));
        assertFalse(jobs.toFunction(stream, "dev.hypha.stream.admit", "partner"));
    }

    @Test
    void aReaderListsJobsWithoutTheirOptions() throws Exception {
        String id = jobs.submit("stream", "listed").id();
        assertHas(cluster.job("reader", "ls").out(), id, identity("orders"));

        var seen = jobs.view(cluster.client("reader"), "stream", id).plan();
        assertEquals(List.of(), seen.orElseThrow().paths());
    }

    @Test
    void otherFunctionsOfJobsAreClosedToAClientThatMayCallEverything() throws Exception {
        cluster.followGuide(rule("allow", "wide", "functions: ['*']"));
        for (String function : JobRows.FUNCTIONS_OF_NODES) {
            assertHas(jobs.refusalOf(function, "wide"), "HYP-AUTH-001", "administer");
        }
    }

    @Test
    void routesOfJobs() throws Exception {
        String graph = jobs.submit("graph", "shown").id();
        String stream = jobs.submit("stream", "shown").id();
        Await.until(
                () -> jobs.toConsole(graph, "GET /jobs", "reader") && jobs.toConsole(stream, "GET /streams", "reader"));
        JobRows.ROUTES.check(
                (row, caller) -> Table.cell(jobs.toConsole(row.contains("stream") ? stream : graph, row, caller)));
        assertEquals(
                List.of(identity("orders") + " (through " + identity("console") + ")"),
                StreamCluster.jobsWithOwners(cluster.client("operator")).stream()
                        .filter(job -> job.status().name().equals("posted-orders"))
                        .map(OwnedStream::owner)
                        .toList());
    }
}
