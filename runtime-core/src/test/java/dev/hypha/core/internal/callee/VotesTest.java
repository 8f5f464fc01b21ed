package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class VotesTest {
    private static final long CALLER = 1;
    private static final long CALLEE = 2;

    private final Votes votes = new Votes();

    @Test
    void onlyTheSideThatAsksFirstGetsTheVote() {
        assertTrue(votes.grant(CALLEE, CALLER, true, 0));
        assertFalse(votes.grant(CALLER, CALLEE, false, 1));
        assertTrue(votes.grant(CALLEE, CALLER, true, 2));
        assertTrue(votes.grant(CALLER, CALLEE, true, 3), "the connection in the other direction");
    }

    @Test
    void aLaterPartitionGetsANewVote() {
        assertTrue(votes.grant(CALLER, CALLEE, false, 0));
        assertFalse(votes.grant(CALLEE, CALLER, true, Votes.KEPT_NANOS));
        assertTrue(votes.grant(CALLEE, CALLER, true, Votes.KEPT_NANOS + 1));
    }
}
