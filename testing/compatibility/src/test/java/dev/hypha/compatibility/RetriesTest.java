package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Rules for retries, between nodes that send all data of a failure and nodes that send only its fields.
@Timeout(300)
@Tag("process")
class RetriesTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void releasedNodesAreRetriedByWhatTheyTell(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today", "now", ClassPath.all());
        try (ChildJvm first = released.node(1);
                ChildJvm second = today.nodeBeside(first, 1);
                ChildJvm current = today.run("shop.Retrying", List.of(second.endpoint()));
                ChildJvm former = released.run("shop.Failing", List.of(first.endpoint(), "today-1"))) {
            String tries = state.isFirst() ? "3 times" : "once";
            assertEquals(
                    "released-1: class once, superclass " + tries + ", given up " + tries,
                    current.await("released-1: class"));
            assertEquals("today-1: class once, superclass once, given up once", current.await("today-1: class"));
            String ended = former.await("ended with");
            String frame = state.isFirst() ? "[attempt 3]" : "";
            assertTrue(ended.startsWith("ended with java.io.FileNotFoundException: orders.csv in " + frame), ended);
        }
    }
}
