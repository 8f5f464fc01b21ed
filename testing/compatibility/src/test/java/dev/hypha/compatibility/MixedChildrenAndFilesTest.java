package dev.hypha.compatibility;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;

import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Batches with child processes and with files, while one worker still runs one of the last two releases.
@Timeout(300)
@Tag("process")
class MixedChildrenAndFilesTest {
    private static final Path CHILDREN = Path.of("src/test/programs/children");
    private static final Path FILES = Path.of("src/test/programs/files");

    @ParameterizedTest
    @MethodSource("dev.hypha.compatibility.ReleasedState#lastTwo")
    void bothClientsGetTheirResults(ReleasedState state, @TempDir Path folder) throws Exception {
        Program released = Program.of("released", List.of(Program.CLIENT, CHILDREN), state.classPath());
        Program today = Program.of("today", List.of(Program.CLIENT, CHILDREN, FILES), ClassPath.forPrograms());
        try (ChildJvm first = released.node(1);
                ChildJvm _ = today.nodeBeside(first, 1)) {
            for (Program each : List.of(released, today)) {
                try (Client client = each.client("shop.Scans", first, "released-1", "today-1")) {
                    for (String node : List.of("released-1", "today-1")) {
                        assertHas(client.await(node + " ends the bad one as"), "HYP-PROC-001");
                        assertHas(client.await(node + " then reads"), "reads 7");
                    }
                    assertHas(client.await("the sum is"), "5050");
                }
            }

            String invoice =
                    Files.writeString(folder.resolve("invoice"), "tea ").toString();
            try (Client client = today.client("shop.Invoices", first, invoice, "released-1")) {
                assertHas(client.await("has read"), "tea ".repeat(10));
                assertHas(client.await("the pinned call says"), "node released-1 has no function shop.Invoices.same");
            }
        }
    }
}
