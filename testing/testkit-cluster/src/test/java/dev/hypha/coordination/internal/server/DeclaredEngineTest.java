package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ConfigException;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.EngineLibrary;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An engine with keys of its own, which needs neither a folder nor members. The test is in this module because it
/// needs a node, and in this package because it uses the engine without consensus.
@Timeout(60)
public class DeclaredEngineTest {
    private static volatile EngineContext given;

    public static final class Plain implements EngineLibrary, ConsensusEngine.Provider {
        @Override
        public String algorithm() {
            return "plain";
        }

        @Override
        public boolean needsFolder() {
            return false;
        }

        @Override
        public boolean needsMembers() {
            return false;
        }

        @Override
        public List<DeclaredKey> keys() {
            return List.of(
                    new DeclaredKey("coordination.plain.weight", DeclaredKey.Kind.NUMBER, "", "Its votes."),
                    new DeclaredKey("coordination.plain.pause", DeclaredKey.Kind.DURATION, "2s", "Between rounds."));
        }

        @Override
        public ConsensusEngine start(EngineContext context) {
            given = context;
            return new SingleNodeEngine();
        }
    }

    @Test
    void itGetsItsKeysAndKeepsState() throws InterruptedException {
        try (ClusterRuntime node = ClusterRuntime.builder()
                .listen("tcp://127.0.0.1:0")
                .coordination(Map.of("algorithm", "plain", "plain.weight", "1_000"))
                .start()) {
            assertEquals(Map.of("weight", "1000", "pause", "PT2S"), given.settings());
            assertTrue(assertThrows(IllegalStateException.class, given::folder)
                    .getMessage()
                    .contains("set coordination.folder"));

            Registers<String> registers = Coordination.of(node).registers("shop", String.class);
            var _ = registers.put("state", "open");
            assertEquals("open", registers.get("state").orElseThrow().value());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain  | much | must be a whole number
            none   | 1    | needs coordination.algorithm
            single | 1    | has no effect with the algorithm single
            raft   | 1    | has no effect with the algorithm raft
            """)
    void itsKeysAreChecked(String algorithm, String weight, String problem) {
        Map<String, String> section = Map.of("algorithm", algorithm, "plain.weight", weight);
        String message = assertThrows(
                        ConfigException.class, () -> ClusterRuntime.builder().coordination(section))
                .getMessage();
        assertTrue(message.contains("'coordination.plain.weight' " + problem), message);
    }
}
