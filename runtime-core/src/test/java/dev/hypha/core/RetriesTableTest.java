package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.RetryPolicy;
import dev.hypha.RetryRules;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.caller.RetryDecision.Attempt;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The tables in `docs/semantics.md` match the code: each row is generated from the decisions of the code.
class RetriesTableTest {
    private static final NodeId NODE = new NodeId("node");
    private static final RetryPolicy THRICE = RetryPolicy.upTo(3);

    private static final Failure THREW =
            new Failure.Threw(ThrowableData.of(new IllegalArgumentException("no customer")), NODE);
    private static final Failure LOST = new Failure.Lost(NODE);
    private static final Failure EVICTED = new Failure.Evicted(NODE, "a taint");
    private static final Failure MOVED = new Failure.Moved(NODE);
    private static final Failure POISONED = new Failure.Poisoned(List.of(NODE));
    private static final Failure LACKING = new Failure.Incompatible("HYP-CALL-008", "no such function", false);
    private static final List<Failure> REFUSALS = List.of(
            new Failure.NotStarted("draining"),
            new Failure.Rejected(NODE, Duration.ZERO),
            new Failure.Fenced(NODE, "no quorum"));
    private static final List<Failure> RAN = List.of(THREW, LOST, EVICTED);
    private static final List<Failure> FINAL = List.of(
            new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, Duration.ofSeconds(1)),
            new Failure.Cancelled(true, false),
            new Failure.Denied(NODE, "no rule"),
            new Failure.Incompatible("HYP-WIRE-005", "the result cannot be sent", true),
            new Failure.Unplaceable(List.of()));

    /// Failures that have the same consequence under one condition.
    private record Row(List<Failure> failures, String condition, Attempt attempt) {
        String text(BiFunction<Failure, Attempt, RetryDecision> rule) {
            Set<String> follows = failures.stream()
                    .map(each -> words(rule.apply(each, attempt)))
                    .collect(Collectors.toSet());
            assertEquals(1, follows.size(), () -> condition + ": " + follows);
            return line(failures, condition, follows.iterator().next());
        }
    }

    private static String words(RetryDecision next) {
        return switch (next) {
            case ANOTHER_NODE -> "the call moves to another node immediately, without using an attempt";
            case NODE_THAT_HAS_IT -> "the call moves immediately to a node that has it, without using an attempt";
            case GOES_ON -> "the call continues on another node from its last checkpoint, without using an attempt";
            case AGAIN -> "the call is retried after a pause, from its last checkpoint if there is one";
            case POISONED ->
                "the call ends with `Poisoned`, which names the lost nodes: the call may be the reason why they fail";
            case OUTCOME -> "the call ends with this failure";
        };
    }

    private static String line(List<Failure> failures, String condition, String follows) {
        String names = failures.stream()
                .map(each -> "`" + each.getClass().getSimpleName() + "`")
                .collect(Collectors.joining(", "));
        return "| " + names + " | " + condition + " | " + follows + " |";
    }

    private static Attempt attempt(RetryRules rules, boolean repeatable, int made, int lostNodes) {
        return new Attempt(rules, repeatable, made, lostNodes);
    }

    private static void assertDocumented(Stream<String> rows) throws IOException {
        String table = rows.collect(Collectors.joining("\n"));
        assertTrue(
                Files.readString(Checkout.file("docs/semantics.md")).contains(table + "\n\n"),
                () -> "docs/semantics.md lacks this table:\n" + table);
    }

    @Test
    void whatFollowsAnAttemptIsDocumented() throws IOException {
        RetryRules plain = RetryRules.of(THRICE);
        Attempt first = attempt(plain, true, 1, 0);
        Failure givenUp = new Failure.Threw(
                ThrowableData.of(new CallFailedException(idempotent().retrying(THRICE), THREW)), NODE);
        Stream<Row> others = Stream.of(
                new Row(List.of(LACKING), "the node does not have the function, or the object on which it runs", first),
                new Row(RAN, "the function is `idempotent`, and attempts are left", first),
                new Row(RAN, "the function is not `idempotent`", attempt(plain, false, 1, 0)),
                new Row(RAN, "no attempts are left", attempt(plain, true, 3, 0)),
                new Row(RAN, "the caller's rules exclude it", attempt(THRICE.unless(_ -> true), true, 1, 0)),
                new Row(List.of(givenUp), "a call that the function made was [given up](#nested-retries)", first),
                new Row(
                        List.of(LOST),
                        "this is the third lost node without a new checkpoint",
                        attempt(plain, true, 1, 3)),
                new Row(List.of(MOVED), "the function is `idempotent`", attempt(plain, true, 3, 0)),
                new Row(
                        List.of(Failure.TimedOut.atTimeLimit(Duration.ofSeconds(1), List.of())),
                        "by its `timeLimit`, with `evenAfterTimeout`; `idempotent`, and attempts are left",
                        attempt(THRICE.evenAfterTimeout(), true, 1, 0)),
                new Row(FINAL, "all other cases", first));
        assertDocumented(Stream.concat(
                Stream.of(
                        "| result of an attempt | condition | what happens next |",
                        "|---|---|---|",
                        new Row(REFUSALS, "other nodes have not refused the call yet", attempt(plain, false, 3, 0))
                                .text(RetryDecision::of),
                        new Row(REFUSALS, "all nodes have refused the call, and attempts are left", first)
                                .text(RetryDecision::ofAllRefused)),
                others.map(each -> each.text(RetryDecision::of))));
    }

    private static Call<?> idempotent() {
        return TestFunctionsCalls.goOn("mine");
    }

    /// Describes a call and how it has ended. The row shows whether the function that made the call is
    /// tried again.
    private static String parent(List<Failure> failures, String condition, Call<?>... calls) {
        Set<Boolean> givenUp = failures.stream()
                .flatMap(failure -> Arrays.stream(calls).map(call -> new CallFailedException(call, failure)))
                .map(each -> ThrowableData.of(new IllegalStateException(each)).isGivenUp())
                .collect(Collectors.toSet());
        assertEquals(1, givenUp.size(), condition);
        return line(failures, condition, givenUp.contains(true) ? "no" : "yes");
    }

    @Test
    void whatGivenUpCallsMeanForTheirParentIsDocumented() throws IOException {
        Call<?> other = TestFunctionsCalls.add(1, 2);
        List<Failure> elsewhereBetter = Stream.of(List.of(LOST, EVICTED, MOVED), REFUSALS, FINAL)
                .flatMap(List::stream)
                .toList();
        assertDocumented(Stream.of(
                "| result of a call | condition | is the function that made the call retried? |",
                "|---|---|---|",
                parent(
                        List.of(THREW),
                        "the call could have 2 attempts or more",
                        idempotent().retrying(RetryPolicy.upTo(2))),
                parent(
                        List.of(THREW),
                        "the call could have only one attempt: no policy, or a function that is not `idempotent`",
                        idempotent(),
                        other.retrying(THRICE)),
                parent(List.of(POISONED), "any policy", idempotent().retrying(THRICE)),
                parent(
                        elsewhereBetter,
                        "any policy",
                        idempotent(),
                        idempotent().retrying(THRICE),
                        other.retrying(THRICE)),
                parent(
                        Stream.of(List.of(THREW), elsewhereBetter)
                                .flatMap(List::stream)
                                .toList(),
                        "the call's own rules exclude it",
                        idempotent().retrying(THRICE.unless(_ -> true)))));
    }
}
