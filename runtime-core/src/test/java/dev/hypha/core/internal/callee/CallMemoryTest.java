package dev.hypha.core.internal.callee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallMemoryTest {
    @Test
    void callsFitUpToTheLimitAndGiveTheirShareBackOnce() {
        AtomicLong used = new AtomicLong();
        CallMemory memory = new CallMemory(CallMemory.limit("10", 1000), false, used);
        CallMemory.Share first = memory.reserve(60);
        assertNull(memory.reserve(41));
        assertNotNull(memory.reserve(40));
        first.release();
        first.release();
        assertEquals(40, used.get());
    }

    @Test
    void aCallAboveTheDefaultLimitRunsAlone() {
        CallMemory memory = new CallMemory(100, true, new AtomicLong());
        CallMemory.Share small = memory.reserve(1);
        assertNull(memory.reserve(150));
        small.release();
        assertNotNull(memory.reserve(150));
        assertNull(memory.reserve(1));
        assertNull(new CallMemory(100, false, new AtomicLong()).reserve(150));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "101", "20%", ""})
    void wrongPercentageIsRefused(String percent) {
        var refusal = assertThrows(IllegalArgumentException.class, () -> CallMemory.limit(percent, 1000));
        assertTrue(refusal.getMessage().contains("was '" + percent + "'"), refusal.getMessage());
    }
}
