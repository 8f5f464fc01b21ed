package dev.hypha.cli.internal.plan;

import static dev.hypha.cli.internal.plan.TeamCluster.calling;
import static dev.hypha.cli.internal.plan.TeamCluster.identity;
import static dev.hypha.cli.internal.plan.TeamCluster.plan;
import static dev.hypha.cli.internal.plan.TeamCluster.waiting;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.console.spi.ConsolePart;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.SubmissionCatalogue;
import dev.hypha.rollout.console.RolloutConsole;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.TaskInput;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every request and route of plans against each kind of caller. The plan is that of `orders`.
@Timeout(600)
class PlanRightsTest {
    private static final String TABLE = """
            request                      | nobody | payroll | orders | reader | operator
            DRY_RUN                      | -      | yes     | yes    | -      | yes
            SUBMIT                       | -      | yes     | yes    | -      | yes
            SUBMIT again                 | -      | -       | yes    | -      | yes
            ORDER PAUSE                  | -      | -       | yes    | -      | yes
            ORDER RESUME                 | -      | -       | yes    | -      | yes
            ORDER CANCEL                 | -      | -       | yes    | -      | yes
            ORDER RETRY                  | -      | -       | yes    | -      | yes
            ORDER ROLLBACK               | -      | -       | yes    | -      | yes
            ORDER SKIP                   | -      | -       | yes    | -      | yes
            ORDER APPROVE                | -      | -       | yes    | -      | yes
            FORGET                       | -      | -       | yes    | -      | yes
            TAKE_OVER                    | -      | -       | -      | -      | yes
            list                         | -      | yes     | yes    | yes    | yes
            status                       | -      | yes     | yes    | -      | yes
            write a register             | -      | -       | -      | -      | yes
            take the driver's lock       | -      | -       | -      | -      | yes
            store a consumer's position  | -      | yes     | yes    | -      | yes
            GET /plans                   | -      | -       | -      | yes    | yes
            GET /plans/{id}              | -      | -       | -      | yes    | yes
            GET /plans/{id}/events       | -      | -       | -      | yes    | yes
            GET /plans/{id}/plan-events  | -      | -       | -      | yes    | yes
            POST /plan-check             | -      | yes     | yes    | -      | yes
            POST /plans                  | -      | yes     | yes    | -      | yes
            POST /plans/{id}/pause       | -      | -       | yes    | -      | yes
            POST /plans/{id}/resume      | -      | -       | yes    | -      | yes
            POST /plans/{id}/cancel      | -      | -       | yes    | -      | yes
            POST /plans/{id}/retry       | -      | -       | yes    | -      | yes
            POST /plans/{id}/rollback    | -      | -       | yes    | -      | yes
            POST /plans/{id}/skip        | -      | -       | yes    | -      | yes
            POST /plans/{id}/approve     | -      | -       | yes    | -      | yes
            POST /plans/{id}/forget      | -      | -       | yes    | -      | yes
            POST /plans/{id}/take-over   | -      | -       | -      | -      | yes
            """;

    private static TeamCluster cluster;
    private static Path folder;

    @BeforeAll
    static void start(@TempDir Path given) throws IOException {
        folder = given;
        cluster = new TeamCluster(folder, "version: 2");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<List<String>> rows() {
        return TABLE.lines()
                .skip(1)
                .map(line -> List.of(line.split(" *\\| ", -1)))
                .toList();
    }

    @Test
    void theTableHasEveryRequestAndRoute() {
        Set<String> missing = new TreeSet<>();
        Stream.of(PlanRequest.Kind.values())
                .filter(kind -> kind != PlanRequest.Kind.ORDER)
                .forEach(kind -> missing.add(kind.name()));
        Stream.of(TaskInput.Verb.values()).forEach(verb -> missing.add("ORDER " + verb));
        new SubmissionCatalogue()
                .functions()
                .forEach(function -> missing.add(
                        switch (function.name()) {
                            case PlanActions.CHECK -> "DRY_RUN";
                            case PlanActions.WRITE -> "SUBMIT";
                            case PlanActions.LIST -> "list";
                            default -> function.name();
                        }));
        try (ConsolePart part = new RolloutConsole().open(cluster.client("console"), (_, _) -> {})) {
            part.routes().forEach(route -> missing.add(route.method() + " " + route.path()));
        }
        rows().forEach(row -> missing.remove(row.getFirst()));
        assertEquals(Set.of(), missing);
    }

    @Test
    void eachCallerGetsWhatTheTableSays() throws Exception {
        List<String> wrong = new ArrayList<>();
        int number = 0;
        for (List<String> row : rows()) {
            for (int column = 1; column < row.size(); column++) {
                String caller = TeamCluster.CALLERS.get(column - 1);
                Plan plan = waiting("cell" + ++number);
                String id = cluster.rollouts("orders").submit(plan, "key").id();
                if (isAllowed(row.getFirst(), caller, plan, id)
                        != row.get(column).equals("yes")) {
                    wrong.add(row.getFirst() + " by " + caller);
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    private static boolean isAllowed(String request, String caller, Plan plan, String id) throws Exception {
        if (request.contains("/")) {
            String[] parts = request.split(" ", -1);
            boolean hasBody = parts[0].equals("POST") && !request.matches(".*(forget|take-over)");
            String body = request.contains("{id}") ? "{}" : plan.text();
            HttpResponse<String> answer =
                    cluster.ask(caller, parts[0], parts[1].replace("{id}", id), hasBody ? body : "");
            assertTrue(Set.of(200, 403, 409).contains(answer.statusCode()), answer.body());
            return answer.statusCode() != 403;
        }
        try {
            send(request, caller, plan, id);
        } catch (RolloutException e) {
            assertEquals(RolloutException.Kind.REFUSED, e.kind(), e.getMessage()); // by the state of the plan
        } catch (CoordinationException e) {
            assertEquals(CoordinationException.Kind.DENIED, e.kind(), e.getMessage());
            return false;
        }
        return true;
    }

    private static void send(String request, String caller, Plan plan, String id) throws InterruptedException {
        Rollouts rollouts = cluster.rollouts(caller);
        Coordination coordination = cluster.coordination(caller);
        switch (request) {
            case "DRY_RUN" -> rollouts.check(plan);
            case "SUBMIT" -> rollouts.submit(plan);
            case "SUBMIT again" -> rollouts.submit(plan, "key");
            case "ORDER PAUSE" -> rollouts.find(id).pause();
            case "ORDER RESUME" -> rollouts.find(id).resume();
            case "ORDER CANCEL" -> rollouts.find(id).cancel();
            case "ORDER RETRY" -> rollouts.find(id).retry(Retry.AFRESH);
            case "ORDER ROLLBACK" -> rollouts.find(id).rollBack();
            case "ORDER SKIP" -> rollouts.find(id).skip();
            case "ORDER APPROVE" -> rollouts.find(id).approve();
            case "FORGET" -> rollouts.find(id).forget();
            case "TAKE_OVER" -> rollouts.find(id).takeOver();
            case "list" ->
                assertEquals(
                        identity("orders"), rollouts.listWithOwners().getFirst().owner());
            case "status" -> rollouts.find(id).status();
            case "write a register" ->
                coordination.registers("rollout", String.class).delete("owner/" + id, Condition.always());
            case "take the driver's lock" ->
                assertEquals(Optional.empty(), coordination.tryLock("rollout/driver", TeamCluster.LONG));
            case "store a consumer's position" ->
                coordination.registers("rollout", Long.class).put("consumer/" + caller, 1L);
            default -> throw new IllegalArgumentException(request);
        }
    }

    private static String assertEnds(RolloutState expected, Rollout rollout) throws InterruptedException {
        PlanStatus status = rollout.await();
        assertEquals(expected, status.plan().state(), status::toString);
        return status.tasks().getFirst().detail();
    }

    @Test
    void stepsTheirChildrenAndTheirUndoNeedTheRightsOfTheOwner() throws Exception {
        Rollouts orders = cluster.rollouts("orders");
        assertHas(
                assertEnds(RolloutState.FAILED, orders.submit(calling("plain", "plans.other.tidy"))), "orders may not");
        assertHas(assertEnds(RolloutState.FAILED, orders.submit(calling("child", "plans.orders.refund"))), "no-pay");
        Rollout undone = orders.submit(plan(
                "undone",
                "{type: call, function: plans.orders.fix, undo: plans.payroll.pay, arguments: {plan: undone}}"));
        var _ = assertEnds(RolloutState.COMPLETED, undone);
        cluster.rollouts("operator").find("undone").rollBack();
        var _ = assertEnds(RolloutState.ROLLBACK_FAILED, undone);
        assertEquals(
                List.of("undone fix"),
                Stream.of("plain", "child", "undone")
                        .flatMap(name -> TeamSteps.ranIn(name).stream())
                        .toList());

        cluster.rollouts("operator").find("undone").takeOver();
        cluster.awaitRecord(identity("operator") + " asks to take over the plan " + undone.id() + " of "
                + identity("orders") + ": allowed");
        assertEquals(identity("operator"), undone.owner());
        assertThrows(CoordinationException.class, undone::rollBack);
        cluster.rollouts("operator").find("undone").rollBack();
        var _ = assertEnds(RolloutState.ROLLED_BACK, undone);
        assertEquals(List.of("undone fix", "undone pay"), TeamSteps.ranIn("undone"));
    }

    private static Plan editing(String name, Path file) {
        return plan(name, "{type: set-configuration, target: '" + file + "', set: {pool: 2}}");
    }

    @Test
    void filesHealthChecksAndNodesNeedTheRightsOfTheOwner() throws Exception {
        Rollouts orders = cluster.rollouts("orders");
        Path own = Files.createDirectory(folder.resolve("orders"));
        Path secret = Files.writeString(folder.resolve("payroll.properties"), "pool=1\n");
        var _ = assertEnds(RolloutState.COMPLETED, orders.submit(editing("own", own.resolve("a.properties"))));
        for (Plan plan : List.of(
                editing("other", secret),
                editing("link", Files.createSymbolicLink(own.resolve("link.properties"), secret)),
                plan("health", "{type: wait-for-health, instances: ['http://" + cluster.address() + "']}"),
                plan("nodes", "{type: replace-nodes, selector: zone=none}"))) {
            assertHas(
                    assertThrows(RolloutException.class, () -> orders.submit(plan))
                            .getMessage(),
                    "orders may not");
            assertHas(
                    assertThrows(RolloutException.class, () -> orders.check(plan))
                            .getMessage(),
                    "orders may not");
            assertHas(cluster.ask("orders", "POST", "/plan-check", plan.text()).body(), "orders may not");
        }

        Path later = own.resolve("later.properties");
        Rollout waits = orders.submit(new Plan(editing("later", later).text() + "waves: [{wave: 1, approval: true}]"));
        Files.createSymbolicLink(later, secret);
        waits.approve();
        assertHas(assertEnds(RolloutState.FAILED, waits), "orders may not");
        assertEquals("pool=1\n", Files.readString(secret));
    }

    @Test
    void theUserOfTheConsoleOwnsItsPlanAndIsInTheRecord() throws Exception {
        assertEquals(
                200,
                cluster.ask(
                                "orders",
                                "POST",
                                "/plans",
                                calling("web", "plans.payroll.pay").text())
                        .statusCode());
        Rollout rollout = cluster.rollouts("orders").find("web");
        assertHas(assertEnds(RolloutState.FAILED, rollout), "no-pay");
        cluster.awaitRecord(
                identity("orders") + " (through " + identity("console") + ") asks to submit the plan " + rollout.id());
        assertHas(cluster.ask("reader", "GET", "/plans", "").body(), identity("orders"));

        rollout.cancel();
    }
}
