package dev.hypha.sql.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.ClusterNode;
import dev.hypha.ClusterNode.State;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueryCallsTest {
    private static State later(State own, State told) {
        return QueryCalls.later(node(own), node(told)).state();
    }

    private static ClusterNode node(State state) {
        return new ClusterNode(new NodeId("w"), 1, List.of(), NodeFacts.NONE, state);
    }

    @Test
    void aWorkerIsDeadAsSoonAsEitherNodeHasGivenUpOnIt() {
        assertEquals(State.DEAD, later(State.DEAD, State.SUSPECT));
        assertEquals(State.DEAD, later(State.SUSPECT, State.DEAD));
    }

    @Test
    void aWorkerThatHasReturnedIsAsked() {
        assertEquals(State.ACTIVE, later(State.DEAD, State.ACTIVE));
    }
}
