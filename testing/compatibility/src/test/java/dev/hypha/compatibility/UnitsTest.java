package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node of a release without units would run a call of a unit with the code of its class path.
@Timeout(300)
@Tag("long")
class UnitsTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void releasedNodesGetNoCallsOfUnitsThatTheyLack(ReleasedState state) throws Exception {
        try (ChildJvm node =
                        Program.build("released", "then", state.classPath()).node(1);
                Client client =
                        Program.build("today", "now", ClassPath.forPrograms()).client("shop.InUnit", node)) {
            String reason = state.has("units") ? "has no unit shop" : "runs a release of Hypha without units";
            for (String line : List.of(client.await("failed: HYP-UNIT-001"), client.await("explained:"))) {
                assertTrue(line.contains(reason), line);
            }
        }
    }
}
