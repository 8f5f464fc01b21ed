package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.core.Inspection;
import dev.hypha.core.Node;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The key `slow-start` reaches the nodes of both modes.
@Timeout(120)
class SlowStartKeyTest {
    @TempDir
    private Path folder;

    private Path file(String content) throws IOException {
        return Files.writeString(folder.resolve("node.yaml"), content);
    }

    @ParameterizedTest
    @CsvSource({
        "mode: local, '', true",
        "mode: local, slow-start: false, false",
        "listen: tcp://127.0.0.1:0, '', true",
        "listen: tcp://127.0.0.1:0, slow-start: false, false"
    })
    void blockedCallsWaitForALimitOnlyWithSlowStart(String mode, String key, boolean expected) throws IOException {
        try (DistributedRuntime runtime = DistributedRuntime.open(file(mode + "\n" + key))) {
            Inspection node = ((Node) NodeBridge.of(runtime).runtime()).inspection();
            List<JoinHandle<Void>> batch = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                batch.add(runtime.spawn(HarmfulCalls.reportAndWait()));
            }
            AtomicBoolean limited = new AtomicBoolean();
            Await.until(() -> {
                limited.set(!node.limits().isEmpty());
                return limited.get()
                        || batch.stream().allMatch(each -> each.progress().done() == 1);
            });
            batch.forEach(JoinHandle::cancel);

            assertEquals(expected, limited.get());
        }
    }

    @Test
    void theVariableOverridesTheFile() throws IOException {
        assertFalse(ClusterConfig.load(file("mode: local\nslow-start: true"), Map.of("HYPHA_SLOW_START", "false"))
                .slowStart());
    }
}
