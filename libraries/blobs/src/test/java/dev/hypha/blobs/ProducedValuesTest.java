package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Values that functions make.
@Timeout(300)
class ProducedValuesTest {
    private static final int BYTES = 10_000_000;

    @TempDir
    Path folder;

    @DistributedFunction(name = "kept")
    static Shared<String> kept(int number, int bytes) throws InterruptedException {
        Share<String> share = Sharing.of(TaskContext.current().runtime())
                .put(Character.toString('0' + number).repeat(bytes));
        share.keepFor(Duration.ofHours(1));
        return share.ref();
    }

    @DistributedFunction(name = "forgotten")
    static Shared<String> forgotten() throws InterruptedException {
        return Sharing.of(TaskContext.current().runtime()).put("a").ref();
    }

    @DistributedFunction
    static int lengths(Shared<String> one, Shared<String> other) {
        return Stream.of(one.get(), other.get()).mapToInt(String::length).sum();
    }

    static final class Pairs {
        private Pairs() {}

        static void main() throws InterruptedException {
            ChildJvm.endWithParent();
            try (ClusterRuntime node = ClusterRuntime.builder()
                    .listen("tcp://127.0.0.1:0")
                    .slowStart(false)
                    .start()) {
                node.spawn(ProducedValuesTestCalls.forgotten()).join();
                List<Call<Integer>> calls = new ArrayList<>();
                for (int i = 0; i < 64; i += 2) {
                    calls.add(ProducedValuesTestCalls.lengths(
                            node.spawn(ProducedValuesTestCalls.kept(i, BYTES)).join(),
                            node.spawn(ProducedValuesTestCalls.kept(i + 1, BYTES))
                                    .join()));
                }
                for (JoinHandle<Integer> each : calls.stream().map(node::spawn).toList()) {
                    assertEquals(2 * BYTES, each.join());
                }
            }
        }
    }

    @Test
    @Tag("process")
    void callsReadMoreThanTheHeapHoldsAndAShareThatIsLeftOpenIsNamed() throws Exception {
        try (ChildJvm jvm = JvmCommand.of(Pairs.class)
                .optimized()
                .options(
                        "-Xmx400m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-Djava.io.tmpdir=" + folder)
                .start()) {
            String output = jvm.endsWith(0);
            assertHas(output, "HYP-SHARE-007 forgotten has ended", "keepFor");
            assertFalse(output.contains("HYP-SHARE-007 kept"), output);
        }
    }

    @Test
    void theProducerKeepsTheFirstCopy() throws Exception {
        try (Nodes nodes = Nodes.start(4, folder, "")) {
            for (int i = 0; i < 12; i++) {
                Shared<String> value = nodes.run("node-3", ProducedValuesTestCalls.kept(i, 5));
                assertEquals(10, nodes.run("node-1", ProducedValuesTestCalls.lengths(value, value)));
            }
            assertEquals(24, nodes.keepers().size());
            assertEquals(12, Collections.frequency(nodes.keepers(), "node-3"));
        }
    }

    @Test
    void theProducerNoticesAFileThatChangesAfterItsOnlyHash() throws Exception {
        Path file = Files.writeString(folder.resolve("data"), "a".repeat(2 << 20));
        try (Nodes nodes = Nodes.start(1, folder, "")) {
            Sharing producer = Sharing.of(nodes.cluster().runtime("node-1"));
            Consumer<Progress> change = _ -> assertDoesNotThrow(() -> Files.writeString(file, "b".repeat(2 << 20)));
            assertHas(
                    assertThrows(IOException.class, () -> producer.file(file, change))
                            .getMessage(),
                    "have changed");
        }
    }
}
