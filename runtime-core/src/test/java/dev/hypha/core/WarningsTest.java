package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.testkit.Probe;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What goes wrong without anybody waiting for it is logged.
@Timeout(60)
class WarningsTest {
    private final FakeTransport.Network network = new FakeTransport.Network();
    private final LogLines log = new LogLines();
    private final List<Node> nodes = new ArrayList<>();

    @DistributedFunction
    static int holdsForChild() throws InterruptedException {
        return TaskContext.current()
                .runtime()
                .spawn(TestFunctionsCalls.add(1, 2).on(Placement.ANY.requiring("db", 1)))
                .join();
    }

    @DistributedFunction
    static void failsLater(String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        Probe.named(probe).awaitOpen();
        throw new IllegalStateException(probe);
    }

    /// Returns while a nested call runs on, which cleans up until the test opens the probe.
    @DistributedFunction
    static void leavesAStubbornChild(String probe) throws InterruptedException {
        var _ = TaskContext.current().runtime().spawn(WarningsTestCalls.outlasts(probe));
        Probe.named(probe).await("started", 1);
    }

    @DistributedFunction
    static void outlasts(String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        try {
            Thread.sleep(Duration.ofMinutes(1));
        } finally {
            Probe.named(probe).awaitOpen();
        }
    }

    private Node node(String name) {
        network.features = Features.ALL;
        Node node = TestNodes.node(name, new FakeTransport(network), Map.of("db", 1L));
        nodes.add(node);
        return node;
    }

    private Node callerOf(Node callee) throws InterruptedException {
        Node caller = node("caller");
        caller.peers().add(callee.listen(new Endpoint.Memory("warnings")));
        assertTrue(caller.peers().awaitConnected(ChannelFixture.WAIT));
        return caller;
    }

    @AfterEach
    void close() {
        nodes.forEach(Node::kill);
        log.close();
    }

    private String line(String text) throws InterruptedException {
        assertTrue(Quiet.await(ChannelFixture.WAIT, () -> !log.with(text).isEmpty()), text);
        return String.join("\n", log.with(text));
    }

    @Test
    void theCallerLogsTheFailureOfADetachedCall() throws InterruptedException {
        Node callee = node("callee");
        TaskId id = callerOf(callee)
                .detach(TestFunctionsCalls.fail("no rate for May").named("may").on(Placement.onNode(callee.id())));
        String line = line("[may] " + id);
        assertTrue(line.startsWith("WARNING HYP-CALL-018 node caller") && line.contains("no rate for May"), line);
        assertEquals(1, log.with("[may] " + id).size());
    }

    @Test
    void theCalleeLogsItIfTheCallerIsGone() throws InterruptedException {
        Node callee = node("callee");
        Node caller = callerOf(callee);
        Probe probe = Probe.create();
        TaskId id = caller.detach(WarningsTestCalls.failsLater(probe.name()).on(Placement.onNode(callee.id())));
        probe.await("started", 1);
        // Before the callee has confirmed the call, its caller logs it as lost.
        Await.until(() -> caller.peers()
                .spawned()
                .anyMatch(each -> CallerState.phase(each.state()) == CallerState.Phase.STARTED));
        caller.leave(Duration.ZERO);
        probe.open();
        assertTrue(line(probe.name()).startsWith("WARNING HYP-CALL-018 node callee"));
        assertEquals(1, log.with(id + " has failed").size());
    }

    @Test
    void theCalleeLogsItIfTheCallerGoesJustAfterTheOutcomeWasSent() throws InterruptedException {
        Node callee = node("callee");
        Node caller = callerOf(callee);
        TaskId id = caller.detach(TestFunctionsCalls.fail("no rate for June").on(Placement.onNode(callee.id())));
        line(id + " has failed");
        caller.kill();
        assertTrue(Quiet.await(
                ChannelFixture.WAIT, () -> log.with(id + " has failed").size() == 2));
        assertTrue(log.with(id + " has failed").getLast().startsWith("WARNING HYP-CALL-018 node callee"));
    }

    @Test
    void aDrainNamesTheCallsThatItCutsOff() throws InterruptedException {
        Node node = node("node");
        JoinHandle<Void> handle = node.spawn(TestFunctionsCalls.sleep(600_000).named("the nightly run"));
        node.leave(Duration.ZERO);
        assertTrue(line("[the nightly run] " + handle.id()).startsWith("WARNING HYP-CALL-019"));
    }

    @Test
    void aScopeThatWaitsLongForAFunctionNamesItAndTheOption() throws InterruptedException {
        Probe probe = Probe.create();
        JoinScope<Void> scope = node("node").scope(1);
        scope.spawn(WarningsTestCalls.leavesAStubbornChild(probe.name())).join();
        Thread closing = Thread.startVirtualThread(scope::close);
        assertHas(line("HYP-CALL-021"), "leavesAStubbornChild", "waitOnlyForOutcomes()");
        probe.open();
        closing.join();
    }

    @Test
    void aParentThatHoldsWhatItsChildNeedsIsNamed() throws InterruptedException {
        Node node = node("node");
        JoinHandle<Integer> parent =
                node.spawn(WarningsTestCalls.holdsForChild().on(Placement.ANY.requiring("db", 1)));
        String holder = "holdsForChild " + parent.id() + ", which waits for this call";
        assertTrue(line(holder).startsWith("WARNING HYP-PLACE-004"));
        TaskId child = new TaskId(parent.id().origin(), parent.id().sequence() + 1);
        assertTrue(node.inspection().explain(child).toString().contains(holder));
    }
}
