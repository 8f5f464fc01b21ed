package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A released node would run a call of a unit with the code of its class path.
@Timeout(300)
@Tag("long")
class UnitsTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void releasedNodesGetNoCallsOfUnits(ReleasedState state) throws Exception {
        try (ChildJvm node =
                        Program.build("released", "then", state.classPath()).node(1);
                ChildJvm client =
                        Program.build("today", "now", ClassPath.all()).run("shop.InUnit", List.of(node.endpoint()))) {
            for (String line : List.of(client.await("explained:"), client.await("failed: HYP-UNIT-001"))) {
                assertTrue(line.contains("runs a release of Hypha without units"), line);
            }
        }
    }
}
