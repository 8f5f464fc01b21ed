package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeInfo;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A worker whose processors are lost to abandoned calls ends its process, if it is configured to.
@Timeout(120)
class StuckExitTest {
    @TempDir
    private Path folder;

    private String configuration(String time) throws IOException {
        return Files.writeString(
                        folder.resolve("node.yaml"),
                        "listen: tcp://127.0.0.1:0\ncancel-grace: 10ms\ndrain-timeout: 2m\nexit-when-stuck-for: "
                                + time)
                .toString();
    }

    @Test
    @Tag("process")
    void theCommandDrainsAndEndsWithStatus4() throws Exception {
        assertDrainsAndEnds(JvmCommand.of(NodeMain.class, "--config", configuration("100ms")));
    }

    @Test
    @Tag("process")
    void soDoesAProgramThatWaitsForItsNode() throws Exception {
        assertDrainsAndEnds(JvmCommand.of(EmbeddedWorker.class, configuration("0s")));
    }

    private static void assertDrainsAndEnds(JvmCommand command) throws Exception {
        try (ChildJvm worker = command.options("-XX:ActiveProcessorCount=1").start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(worker.endpoint())
                        .start()) {
            JoinHandle<Void> innocent = client.spawn(HarmfulCalls.reportAndWait());
            JoinHandle<Void> endless = client.spawn(HarmfulCalls.neverEnd());
            Await.until(
                    () -> innocent.progress().done() == 1 && endless.progress().done() == 1);

            endless.cancel();

            Await.until(() -> client.nodes().stream().anyMatch(node -> node.state() == NodeInfo.State.DRAINING));
            assertFalse(innocent.isDone());
            innocent.cancel();
            String log = worker.endsWith(4);
            assertTrue(log.contains("Harmful.neverEnd") && log.contains("exit-when-stuck-for"), log);
        }
    }

    @Test
    void theTimeIsADurationOrNever() throws Exception {
        assertEquals(Optional.empty(), read("Never"));
        assertEquals(Optional.of(Duration.ofMinutes(2)), read("2m"));
        for (String wrong : List.of("true", "PT-1S")) {
            String message = String.valueOf(
                    assertThrows(ConfigException.class, () -> read(wrong)).getMessage());
            assertTrue(message.contains("never, or a duration"), message);
        }
    }

    private Optional<Duration> read(String time) throws IOException {
        return ClusterConfig.load(Path.of(configuration(time)), Map.of()).exitWhenStuckFor();
    }
}
