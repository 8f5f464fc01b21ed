package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class VotesTest {
    private static final long CALLER = 1;
    private static final long CALLEE = 2;

    private final Votes votes = new Votes();

    @Test
    void onlyTheSideThatAsksFirstGetsTheVote() {
        assertNotEquals(Votes.Answer.REFUSED, votes.grant(CALLEE, CALLER, true, 0));
        assertEquals(Votes.Answer.REFUSED, votes.grant(CALLER, CALLEE, false, 1));
        assertNotEquals(Votes.Answer.REFUSED, votes.grant(CALLEE, CALLER, true, 2));
        assertNotEquals(
                Votes.Answer.REFUSED, votes.grant(CALLER, CALLEE, true, 3), "the connection in the other direction");
    }

    @Test
    void aLaterPartitionGetsANewVote() {
        assertNotEquals(Votes.Answer.REFUSED, votes.grant(CALLER, CALLEE, false, 0));
        assertEquals(Votes.Answer.REFUSED, votes.grant(CALLEE, CALLER, true, Votes.KEPT_NANOS));
        assertNotEquals(Votes.Answer.REFUSED, votes.grant(CALLEE, CALLER, true, Votes.KEPT_NANOS + 1));
    }

    @Test
    void aWorkerIsKnownUntilItCouldHaveForgottenItsLostConnection() {
        votes.met("socket", CALLEE);
        votes.parted("socket", 0);
        assertEquals(Votes.Answer.GRANTED, votes.grant(CALLER, CALLEE, false, Votes.KEPT_NANOS));
        assertEquals(Votes.Answer.GRANTED_BY_STRANGER, votes.grant(CALLER + 7, CALLEE, false, Votes.KEPT_NANOS + 1));
    }
}
