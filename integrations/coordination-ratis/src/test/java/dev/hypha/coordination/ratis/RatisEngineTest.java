package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.cluster.ClusterSetup;
import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.util.IOUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class RatisEngineTest {
    @TempDir
    Path folder;

    @Test
    void ratisDeserializesOnlyExceptionsAndOtherStreamsAreLeftAlone() throws Exception {
        SerialFilter.install();
        assertEquals(
                "full",
                IOUtils.bytes2Object(IOUtils.object2Bytes(new ServerNotReadyException("full")), Throwable.class)
                        .getMessage());
        byte[] map = IOUtils.object2Bytes(new HashMap<>());
        assertThrows(IllegalStateException.class, () -> IOUtils.bytes2Object(map, Object.class));
        assertEquals(Map.of(), new ObjectInputStream(new ByteArrayInputStream(map)).readObject());
    }

    @Test
    void nodeThatCannotStartSaysWhyAndFreesItsFolder() throws Exception {
        try (JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None());
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BiConsumer<String, String> refused = (setting, remedy) -> {
                String message = assertThrows(RuntimeException.class, () -> cluster.start("a", setting.split("=", 2)))
                        .getMessage();
                assertTrue(message.contains(remedy), message);
            };
            refused.accept("listen=0.0.0.0:0", "not a loopback address");
            refused.accept("listen=127.0.0.1:" + taken.getLocalPort(), "a free port");
            assertFalse(
                    String.valueOf(Thread.getDefaultUncaughtExceptionHandler()).contains("org.apache.ratis"));
            refused.accept("algorithm=paxos", "no such engine");
            Coordination.of(cluster.start("a", "expect", "1"))
                    .registers("shop", Long.class)
                    .put("key", 1L);
            cluster.nodes.remove("a").close();
            refused.accept("groups=2", "was founded with 1");
            assertEquals(
                    1,
                    Coordination.of(cluster.start("a"))
                            .registers("shop", Long.class)
                            .get("key")
                            .orElseThrow()
                            .value());
        }
    }

    @Test
    void candidatesKeepConnectingToMembersWhoseNodesAnswer() throws Exception {
        try (JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None());
                ServerSocket broken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            for (String name : List.of("a", "b")) {
                cluster.start(name, "expect", "2", "advertise", "127.0.0.1:" + broken.getLocalPort());
            }
            // With the growing pauses of gRPC, so many attempts would take ten minutes.
            broken.setSoTimeout(30_000);
            for (int attempt = 0; attempt < 30; attempt++) {
                assertDoesNotThrow(broken::accept, "after " + attempt + " attempts")
                        .close();
            }
        }
    }

    @Test
    void idleReplicaWaitsForASignalInsteadOfPolling() throws Exception {
        try (JvmCluster cluster = new JvmCluster(folder, new ClusterSetup.None())) {
            cluster.start("idle", "expect", "1");
            await(() -> Thread.getAllStackTraces().entrySet().stream()
                    .filter(thread -> thread.getKey().getName().startsWith("idle~"))
                    .flatMap(thread -> Stream.of(thread.getValue()))
                    .anyMatch(frame -> frame.getClassName().equals(CommitSignal.class.getName())));
        }
    }

    @Test
    void commitJustBeforeTheWaitIsNotMissed() throws Exception {
        CommitSignal signal = new CommitSignal();
        signal.signal();
        assertTrue(signal.await(100, TimeUnit.MILLISECONDS));
    }

    @Test
    void readNeverJoinsARoundThatBeganBeforeIt() {
        Queue<CompletableFuture<OptionalLong>> asked = new ArrayDeque<>();
        ReadIndex reads = new ReadIndex(
                () -> Optional.of(new ReadIndex.Voters("a", 5, List.of(Set.of("a"), Set.of("a", "b")))), _ -> {
                    CompletableFuture<OptionalLong> term = new CompletableFuture<>();
                    asked.add(term);
                    return term;
                });
        CompletableFuture<Long> early = reads.confirm();
        CompletableFuture<Long> late = reads.confirm();
        asked.remove().complete(OptionalLong.of(5));
        assertEquals(5, early.getNow(0L));
        assertFalse(late.isDone() || reads.hasLease(6));
        asked.remove().complete(OptionalLong.of(6));
        assertTrue(late.isCompletedExceptionally());
    }
}
