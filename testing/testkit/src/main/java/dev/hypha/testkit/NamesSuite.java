package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A call has the name that its caller gave it on every node ([TaskContext#name]).
abstract class NamesSuite extends ContractSuite {
    @Test
    void aFunctionKnowsWhatItsCallIsCalled() throws InterruptedException {
        ClusterFixture cluster = cluster();
        assertEquals(
                Optional.of("orders-17.csv"),
                result(spawn(cluster, NamedFunctionsCalls.name().named("orders-17.csv"))));
        assertEquals(Optional.empty(), result(spawn(cluster, NamedFunctionsCalls.name())));
        assertEquals(
                "a", result(spawn(cluster, NamedFunctionsCalls.nameNonBlocking().named("a"))));
        assertEquals("none", result(spawn(cluster, NamedFunctionsCalls.nameNonBlocking())));
        assertEquals(
                Optional.empty(),
                result(spawn(cluster, NamedFunctionsCalls.nameOfChild().named("the parent"))),
                "a child has a name of its own, or none");
    }

    @Test
    void namesArriveAsTheCallHasThem() throws InterruptedException {
        ClusterFixture cluster = cluster();
        for (String typed : List.of(
                "Müller & Söhne/März \uD83D\uDCC4.csv",
                "C:\\orders\\17.csv",
                "two\r\nlines\tand \u001b[31mred",
                "half a pair \uD83D",
                "请求".repeat(300))) {
            JoinHandle<Optional<String>> handle =
                    spawn(cluster, NamedFunctionsCalls.name().named(typed));
            assertEquals(handle.call().name(), result(handle));
        }
    }

    @Test
    void aDetachedCallKeepsItsName() throws InterruptedException {
        ClusterFixture cluster = cluster();
        Probe probe = Probe.create();
        result(spawn(cluster, NamedFunctionsCalls.detaches(probe.name()).named("the parent")));
        probe.await("the child", 1);
        assertEquals(1, probe.count("the parent"));
    }

    @Test
    void aTaskThatMovesOrIsTriedAgainKeepsItsName() throws InterruptedException {
        ClusterFixture cluster = severalWorkers(FixtureSpec.of(2));
        Probe probe = Probe.create();
        JoinHandle<Void> handle = spawn(
                cluster, NamedFunctionsCalls.marksEachAttempt(probe.name()).named("orders-17.csv"));
        probe.await("a node", () -> cluster.workers().stream().anyMatch(each -> probe.count("on " + each) > 0));
        cluster.drain(CheckpointsSuite.nodeOf(cluster, probe));
        result(handle);
        assertEquals(1, probe.count("attempt 1 of orders-17.csv"));
        assertEquals(1, probe.count("attempt 2 of orders-17.csv"));
    }
}
