package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.frames.LogEntries;
import dev.hypha.core.internal.frames.SpawnOptions;
import dev.hypha.security.Identity;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import dev.hypha.transport.Hello;
import dev.hypha.transport.OutgoingBody;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.PeerInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The data that a callee keeps about calls that had to wait.
class WaitedForTest {
    private static final int CALLS = 20_000;

    @Test
    void callsThatAllRequireSomethingElseTakeBoundedMemory() {
        try (Node node = TestNodes.node(
                "node", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT.withConcurrency(1))) {
            CalleeSession session = new CalleeSession(node.parts(), new Silent());
            for (long bytes = 1; bytes <= CALLS; bytes++) {
                session.queued(execution(session, bytes));
            }
            int remembered = session.waitedFor().size();
            assertTrue(remembered > 0 && remembered < CALLS / 2, () -> "it remembers " + remembered);
        }
    }

    private static RemoteExecution execution(CalleeSession session, long bytes) {
        Demands demands = new Demands(Map.of("memory", bytes), false, List.of());
        SpawnOptions options =
                new SpawnOptions(0, 1, 0, "", false, demands, Callers.NONE, null, null, LogEntries.NONE, null, null, 0);
        return new RemoteExecution(
                session, session.node().classPath(), HeldFunctionsCalls.HOLD, bytes, bytes, options, "", 0);
    }

    /// A connection that leads to no other node.
    private static final class Silent implements Connection {
        @Override
        public PeerInfo peer() {
            Hello hello = new Hello("test", new NodeId("peer"), 1, 1, true, Map.of(), List.of(), 0);
            return new PeerInfo(hello, Identity.LOCAL, Map.of(), 1, Features.ALL, "silent");
        }

        @Override
        public void send(OutgoingFrame frame) {}

        @Override
        public void consumed(long bytes) {}

        @Override
        public OutgoingBody newBody() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close(CloseReason reason) {}

        @Override
        public boolean inEventLoop() {
            return false;
        }
    }
}
