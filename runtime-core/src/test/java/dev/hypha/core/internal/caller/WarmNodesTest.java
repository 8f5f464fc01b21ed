package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WarmNodesTest {
    private static long at(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void aCallThatHasGivenUpOnOneChildWaitsLongerForTheNext() {
        NodeSearch search = new NodeSearch();
        search.queued(at(1));
        assertFalse(search.isImpatient(at(3)));
        assertTrue(search.isImpatient(at(4)));
        search.queued(at(4));
        assertFalse(search.isImpatient(at(27)));
        assertTrue(search.isImpatient(at(28)));
    }
}
