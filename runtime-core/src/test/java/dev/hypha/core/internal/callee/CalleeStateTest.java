package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Cancellation.Reason;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CalleeStateTest {
    private final CalleeState state = new CalleeState(true);

    @ParameterizedTest
    @EnumSource(names = "NOTHING", mode = EnumSource.Mode.EXCLUDE)
    void aCallWaitsInOneQueueAndLeavesItOnce(Wait what) {
        state.waitFor(what);
        for (Wait other : Wait.values()) {
            if (other != what) {
                assertFalse(state.leave(other));
                assertThrows(IllegalStateException.class, () -> state.waitFor(other));
            }
        }
        assertTrue(state.leave(what));
        assertFalse(state.leave(what));
    }

    @ParameterizedTest
    @EnumSource
    void theFirstReasonCountsAndPreventsTheStart(Reason first) {
        assertTrue(state.stop(first));
        assertFalse(Stream.of(Reason.values()).anyMatch(state::stop));
        assertTrue(state.preventStart());
        assertFalse(state.start());
        assertEquals(first, state.reason());
    }

    @Test
    void aCallStartsOnceAndEndsOnce() {
        assertTrue(state.start());
        assertFalse(state.start());
        assertFalse(state.preventStart());
        assertTrue(state.end());
        assertFalse(state.end());
        assertFalse(state.stop(Reason.CANCELLED));
        assertFalse(state.isStopping());
    }

    @Test
    void whatACallHoldsIsGivenBackOnce() {
        int all = CalleeState.ENTRY | CalleeState.SLOT | CalleeState.RESOURCES;
        assertTrue(state.hold(CalleeState.SLOT));
        assertEquals(CalleeState.ENTRY | CalleeState.SLOT, state.release(all));
        assertFalse(state.hold(CalleeState.SLOT));
        assertEquals(0, state.release(all));
    }
}
