package dev.hypha.cli.teams;

import static dev.hypha.cli.teams.TeamCluster.identity;
import static dev.hypha.cli.teams.TeamPlans.waiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.SubmissionCatalogue;
import dev.hypha.rollout.internal.PlanActions;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.TaskInput;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The rows of plans, and how their requests are made. The plan is that of `orders`.
final class PlanRows {
    static final Table REQUESTS = new Table("""
            DRY_RUN                     no  yes yes no  yes
            SUBMIT                      no  yes yes no  yes
            SUBMIT again                no  no  yes no  yes
            ORDER PAUSE                 no  no  yes no  yes
            ORDER RESUME                no  no  yes no  yes
            ORDER CANCEL                no  no  yes no  yes
            ORDER RETRY                 no  no  yes no  yes
            ORDER ROLLBACK              no  no  yes no  yes
            ORDER SKIP                  no  no  yes no  yes
            ORDER APPROVE               no  no  yes no  yes
            FORGET                      no  no  yes no  yes
            TAKE_OVER                   no  no  no  no  yes
            LIST                        no  no  yes yes yes
            FIND by name                no  no  yes yes yes
            FIND                        no  yes yes yes yes
            OWNER                       no  no  yes yes yes
            STATUS                      no  no  yes yes yes
            IS_ACTIVE                   no  no  yes yes yes
            WARNINGS                    no  no  yes yes yes
            EVENTS                      no  no  yes yes yes
            PLAN_EVENTS                 no  no  yes yes yes
            read the registers          no  no  no  no  yes
            write a register            no  no  no  no  yes
            take the driver's lock      no  no  no  no  yes
            store a consumer's position no  no  no  no  yes
            """);

    static final Table ROUTES = new Table("""
            GET /plans                  no  no  yes yes yes
            GET /plans/{id}             no  no  yes yes yes
            GET /plans/{id}/events      no  no  yes yes yes
            GET /plans/{id}/plan-events no  no  yes yes yes
            POST /plan-check            no  yes yes no  yes
            POST /plans                 no  yes yes no  yes
            POST /plans/{id}/pause      no  no  yes no  yes
            POST /plans/{id}/resume     no  no  yes no  yes
            POST /plans/{id}/cancel     no  no  yes no  yes
            POST /plans/{id}/retry      no  no  yes no  yes
            POST /plans/{id}/rollback   no  no  yes no  yes
            POST /plans/{id}/skip       no  no  yes no  yes
            POST /plans/{id}/approve    no  no  yes no  yes
            POST /plans/{id}/forget     no  no  yes no  yes
            POST /plans/{id}/take-over  no  no  no  no  yes
            """);

    private final TeamCluster cluster;
    private int cells;

    PlanRows(TeamCluster cluster) {
        this.cluster = cluster;
    }

    /// The rows that the kinds of requests, and the functions that carry them, call for.
    static Set<String> requiredRows() {
        Set<String> required = new TreeSet<>();
        Stream.of(PlanRequest.Kind.values())
                .filter(kind -> kind != PlanRequest.Kind.ORDER)
                .forEach(kind -> required.add(kind.name()));
        Stream.of(PlanQuery.Kind.values())
                .forEach(kind -> required.add(kind == PlanQuery.Kind.DRIVER ? "SUBMIT" : kind.name()));
        Stream.of(TaskInput.Verb.values()).forEach(verb -> required.add("ORDER " + verb));
        new SubmissionCatalogue()
                .functions()
                .forEach(function -> required.add(
                        switch (function.name()) {
                            case PlanActions.CHECK -> "DRY_RUN";
                            case PlanActions.WRITE -> "SUBMIT";
                            case PlanActions.READ -> "LIST";
                            default -> function.name();
                        }));
        return required;
    }

    String cell(String row, String caller) throws Exception {
        Plan plan = waiting("cell" + ++cells);
        String id = cluster.rollouts("orders").submit(plan, "key").id();
        return Table.cell(isAllowed(row, caller, plan, id));
    }

    private boolean isAllowed(String request, String caller, Plan plan, String id) throws Exception {
        if (request.contains("/")) {
            String[] parts = request.split(" ", -1);
            boolean hasBody = parts[0].equals("POST") && !request.matches(".*(forget|take-over)");
            String body = request.contains("{id}") ? "{}" : plan.text();
            HttpResponse<String> answer =
                    cluster.ask(caller, parts[0], parts[1].replace("{id}", id), hasBody ? body : "");
            assertTrue(Set.of(200, 403, 409).contains(answer.statusCode()), answer.body());
            return answer.statusCode() != 403
                    && (!request.equals("GET /plans") || answer.body().contains(id));
        }
        try {
            if (request.equals("LIST")) {
                return cluster.rollouts(caller).listWithOwners().stream()
                        .anyMatch(it -> it.plan().id().equals(id) && it.owner().equals(identity("orders")));
            }
            send(request, caller, plan, id);
        } catch (RolloutException e) {
            if (request.equals("FIND by name")) {
                assertEquals(RolloutException.Kind.UNKNOWN, e.kind(), e.getMessage());
                return false;
            }
            assertEquals(RolloutException.Kind.REFUSED, e.kind(), e.getMessage()); // by the state of the plan
        } catch (CoordinationException e) {
            assertEquals(CoordinationException.Kind.DENIED, e.kind(), e.getMessage());
            return false;
        }
        return true;
    }

    private void send(String request, String caller, Plan plan, String id) throws Exception {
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
            case "FIND by name" -> rollouts.find(id.substring(0, id.indexOf('-')));
            case "FIND" -> rollouts.find(id);
            case "OWNER" -> rollouts.find(id).owner();
            case "STATUS" -> rollouts.find(id).status();
            case "IS_ACTIVE" -> rollouts.find(id).await();
            case "WARNINGS" -> rollouts.find(id).warnings();
            case "EVENTS" -> rollouts.find(id).events(0);
            case "PLAN_EVENTS" -> rollouts.find(id).planEvents(0);
            case "read the registers" ->
                coordination.registers("rollout", Object.class).get("state/plan/" + id);
            case "write a register" ->
                coordination.registers("rollout", String.class).delete("owner/" + id, Condition.always());
            case "take the driver's lock" ->
                assertEquals(Optional.empty(), coordination.tryLock("rollout/driver", TeamCluster.LONG));
            case "store a consumer's position" ->
                coordination.registers("rollout", Long.class).put("consumer/" + caller, 1L);
            default -> throw new IllegalArgumentException(request);
        }
    }
}
