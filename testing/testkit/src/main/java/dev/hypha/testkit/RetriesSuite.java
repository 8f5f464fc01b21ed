package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.RetryRules;
import dev.hypha.ThrowableData;
import dev.hypha.testkit.RetriedFunctions.BadInvoice;
import dev.hypha.testkit.RetriedFunctions.Passing;
import dev.hypha.testkit.RetriedFunctions.Way;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Failures that a retry cannot repair are not retried, and retries do not multiply.
abstract class RetriesSuite extends ContractSuite {
    private static final RetryPolicy THRICE = RetriedFunctions.attempts(3);

    /// Counts the runs of a function that fails in a certain way.
    private static int runs(ClusterFixture cluster, Way way, RetryRules rules) throws InterruptedException {
        Probe probe = Probe.create();
        assertInstanceOf(
                Failure.Threw.class,
                failure(spawn(
                        cluster, RetriedFunctionsCalls.fail(probe.name(), way).retrying(rules))));
        return probe.count("child");
    }

    @Test
    void exceptedExceptionsAreNotTriedAgain() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Map<Way, List<RetryRules>> excepting = Map.of(
                Way.BAD_INVOICE,
                List.of(
                        THRICE.except(BadInvoice.class),
                        THRICE.except(IllegalArgumentException.class),
                        THRICE.except(IOException.class, RuntimeException.class),
                        THRICE.except(Throwable.class),
                        THRICE.except("dev.hypha.testkit.RetriedFunctions$BadInvoice"),
                        THRICE.except("dev.hypha.testkit.RetriedFunctions.BadInvoice"),
                        THRICE.except(" BadInvoice "),
                        THRICE.except("java.lang.IllegalArgumentException")),
                Way.NO_FILE,
                List.of(
                        THRICE.except(IOException.class),
                        THRICE.except("com.acme.NotHere", FileNotFoundException.class.getName()),
                        THRICE.unless(Failure::mayHaveRun)),
                Way.NO_FILE_AS_CAUSE,
                List.of(THRICE.except(FileNotFoundException.class), THRICE.except(IOException.class)));
        for (Map.Entry<Way, List<RetryRules>> each : excepting.entrySet()) {
            for (RetryRules rules : each.getValue()) {
                assertEquals(1, runs(cluster, each.getKey(), rules), () -> each.getKey() + " with " + rules);
            }
        }
    }

    @Test
    void othersAre() throws InterruptedException {
        ClusterFixture cluster = cluster();
        for (RetryRules rules : List.of(
                RetryRules.of(THRICE),
                THRICE.except(IllegalStateException.class),
                THRICE.except("Invoice", "acme.BadInvoice", "FileNotFoundException"),
                THRICE.unless(failure -> failure instanceof Failure.Rejected))) {
            assertEquals(3, runs(cluster, Way.BAD_INVOICE, rules), rules::toString);
        }
    }

    @Test
    void theExceptionSaysHowOftenTheCallWasTriedAndWhyNotAgain() {
        ClusterFixture cluster = cluster();
        String probe = Probe.create().name();
        Call<Void> failing = RetriedFunctionsCalls.fail(probe, Way.BAD_INVOICE);
        assertEnd(cluster, failing.retrying(THRICE), " (tried 3 times)");
        assertEnd(
                cluster,
                failing.retrying(THRICE.except(IllegalArgumentException.class)),
                " (tried once, not retried because its retry policy excludes java.lang.IllegalArgumentException)");
        assertEnd(
                cluster,
                failing.retrying(THRICE.unless(_ -> {
                    throw new IllegalStateException("no rule");
                })),
                " (tried once, not retried because the condition of its retry policy threw"
                        + " java.lang.IllegalStateException: no rule)");
        assertEnd(
                cluster,
                RetriedFunctionsCalls.failOnce(probe).retrying(THRICE),
                " (tried once, not retried because its function is not idempotent)");
        assertEnd(
                cluster,
                RetriedFunctionsCalls.callFailing(probe, 3, Passing.THROWS_IT_ON)
                        .retrying(THRICE),
                " (tried once, not retried because a call that it made was given up)");
        assertEnd(cluster, failing, " on node " + cluster.workers().getFirst());
    }

    private static void assertEnd(ClusterFixture cluster, Call<Void> call, String end) {
        String message = String.valueOf(assertThrows(CallFailedException.class, spawn(cluster, call)::join)
                .getMessage());
        assertTrue(message.endsWith(end), message);
    }

    /// Runs a function that makes failing calls.
    ///
    /// @return how often the function and its calls ran
    private static String family(ClusterFixture cluster, Probe probe, Call<Void> parent) throws InterruptedException {
        assertInstanceOf(Failure.Threw.class, failure(spawn(cluster, parent)));
        return probe.count("parent") + " and " + probe.count("child");
    }

    @ParameterizedTest
    @EnumSource
    void attemptsOfAttemptsDoNotMultiply(Passing passing) throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        assertEquals(
                passing == Passing.THROWS_ITS_OWN ? "3 and 9" : "1 and 3",
                family(
                        cluster,
                        probe,
                        RetriedFunctionsCalls.callFailing(probe.name(), 3, passing)
                                .retrying(THRICE)));
    }

    @Test
    void theyDoIfTheCallerWantsIt() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        assertEquals(
                "3 and 9",
                family(
                        cluster,
                        probe,
                        RetriedFunctionsCalls.callFailing(probe.name(), 3, Passing.THROWS_IT_ON)
                                .retrying(THRICE.evenIfChildrenGaveUp())));
    }

    @Test
    void theOnlyRetriesCount() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe without = Probe.create();
        assertEquals(
                "3 and 3",
                family(
                        cluster,
                        without,
                        RetriedFunctionsCalls.callFailing(without.name(), 1, Passing.THROWS_IT_ON)
                                .retrying(THRICE)));
        Probe once = Probe.create();
        assertEquals(
                "3 and 3",
                family(
                        cluster,
                        once,
                        RetriedFunctionsCalls.callFailingOnce(once.name()).retrying(THRICE)));
    }

    @Test
    void whatAChildExceptsItsParentsDoNotRetry() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        assertEquals(
                "1 and 1",
                family(
                        cluster,
                        probe,
                        RetriedFunctionsCalls.callExcepting(probe.name()).retrying(THRICE)));
    }

    @Test
    void exceptionsAndRetriesCountOverSeveralCalls() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe retried = Probe.create();
        assertEquals(
                "1 and 3",
                family(
                        cluster,
                        retried,
                        RetriedFunctionsCalls.callCalling(retried.name()).retrying(THRICE)));
        Probe excepted = Probe.create();
        assertEquals(
                "1 and 1",
                family(
                        cluster,
                        excepted,
                        RetriedFunctionsCalls.callFailing(excepted.name(), 1, Passing.THROWS_IT_ON)
                                .retrying(THRICE.except(BadInvoice.class))));
    }

    @Test
    void failuresCrossAsValues() throws InterruptedException {
        ThrowableData reported = result(
                spawn(cluster(), RetriedFunctionsCalls.tell(Probe.create().name())));
        assertEquals(CallFailedException.class.getName(), reported.type());
        assertTrue(reported.stackTrace().contains("prices.csv"), reported::stackTrace);
        assertTrue(reported.isOrWasCausedBy("FileNotFoundException"), reported::stackTrace);
    }
}
