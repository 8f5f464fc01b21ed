package dev.hypha.simulation.rewriting;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.simulation.standins.Replaces;
import dev.hypha.spi.internal.NodeLog;
import org.junit.jupiter.api.Test;

class RedirectsTest {
    interface Outdated {
        @Replaces(NodeLog.class)
        static void renamed() {}
    }

    @Test
    void aStandInThatMatchesNoMethodIsRefused() {
        Redirects redirects = new Redirects(new Originals(getClass().getClassLoader()));

        assertHas(
                assertThrows(IllegalStateException.class, () -> redirects.addAll(Outdated.class))
                        .toString(),
                "renamed",
                "replaces no method of",
                "NodeLog");
    }
}
