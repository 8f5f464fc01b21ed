package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome.Failed;
import dev.hypha.cluster.ClusterRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The archive runs outside the checkout, with functions from its folder.
@DisabledOnOs(OS.WINDOWS)
@Timeout(180)
@Tag("process")
class ArchiveTest {
    private static final int MB = 1 << 20;

    @TempDir
    Path folder;

    @Test
    void smallNodeRejectsWhatDoesNotFitAndRecovers() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("hypha"), Programs.install(folder.resolve("my tools")));
        Path log = folder.resolve("log");
        ProcessBuilder builder = Programs.builder(List.of(link, "node", "--listen", "tcp://127.0.0.1:0"));
        builder.environment()
                .put("JDK_JAVA_OPTIONS", "-Xmx200m -XX:MaxDirectMemorySize=48m -Dhypha.call-memory-percent=10");
        Process node =
                builder.directory(folder.toFile()).redirectOutput(log.toFile()).start();
        try {
            String started = await(() -> Files.readString(log), text -> text.matches("(?s).*listens at \\S+ .*"));
            String endpoint = started.replaceAll("(?s).*listens at (\\S+).*", "$1");
            try (ClusterRuntime client =
                    ClusterRuntime.builder().client().peers(endpoint).start()) {
                Call<Integer> large = WorkCalls.hold(folder.toString(), new byte[12 * MB]);
                JoinHandle<Integer> first = client.spawn(large);
                await(() -> Files.exists(folder.resolve(first.id().toString())));
                JoinHandle<Integer> waiting = client.spawn(large);
                await(() -> Files.readString(log).contains("HYP-CALL-005"));
                assertInstanceOf(Failure.Rejected.class, failure(client, WorkCalls.echo(new byte[60 * MB], 0)));
                assertEquals(3, client.spawn(WorkCalls.zeros(3)).join().length);

                Files.createFile(folder.resolve("end"));
                assertEquals(12 * MB, first.join());
                assertEquals(12 * MB, waiting.join());

                String noRoomForTheResult =
                        failure(client, WorkCalls.zeros(60 * MB)).message();
                assertTrue(noRoomForTheResult.contains("MemoryError"), noRoomForTheResult);
            }
            node.destroy();
            assertEquals(0, node.waitFor());

        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static Failure failure(ClusterRuntime client, Call<?> call) throws InterruptedException {
        return assertInstanceOf(Failed.class, client.spawn(call).outcome()).failure();
    }
}
