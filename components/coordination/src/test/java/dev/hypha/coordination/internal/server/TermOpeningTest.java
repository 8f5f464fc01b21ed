package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TermOpeningTest {
    private final Map<String, Integer> connected = new HashMap<>(Map.of("a", 2, "old", 1));
    private final GroupReplica replica = new GroupReplica(1);
    private final TermOpening opening = new TermOpening(
            new SingleNodeEngine().open("0", Set.of("a~1"), replica),
            replica,
            node -> connected.containsKey(node.name())
                    ? OptionalInt.of(connected.get(node.name()))
                    : OptionalInt.empty());

    @Test
    void groupKeepsFormatOneWhileAMemberIsOldOrUnknown() {
        connected.remove("a");
        assertEquals(Optional.empty(), opening.open(1));
        connected.put("a", 1);
        assertEquals(Optional.empty(), opening.open(1));
        assertEquals(List.of(new NodeId("a")), opening.behind());
        assertEquals(1, replica.format());
        connected.put("a", 2);
        assertTrue(opening.open(1).orElseThrow().join());
        assertEquals(2, replica.format());
    }

    @Test
    void oldNodeJoinsOnlyBeforeTheFormatChanges() {
        assertTrue(opening.beginJoining("old~1"));
        assertEquals(Optional.empty(), opening.open(1));
        opening.endJoining();
        assertTrue(opening.open(1).isPresent());
        assertFalse(opening.beginJoining("old~1"));
    }

    @Test
    void eachTermIsOpenedOnceAlsoWhileMembersAreAway() {
        CompletableFuture<Boolean> first = opening.open(1).orElseThrow();
        connected.clear();
        assertSame(first, opening.open(1).orElseThrow());
        assertNotSame(first, opening.open(2).orElseThrow());
    }
}
