package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.RetryPolicy;
import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.blobs.Sharing;
import dev.hypha.core.internal.children.ResidentMemory;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A call is not blamed for what earlier calls have left in its child, nor for what none has loaded yet.
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class UsedChildrenTest {
    @TempDir
    Path folder;

    @OwnProcess(
            memory = "256MB",
            javaOptions = {Nodes.QUICK, "-XX:MaxDirectMemorySize=130m"})
    static final class Photos {
        private static final List<Object> KEPT = new ArrayList<>();
        private static boolean hasFonts;

        /// The collector frees this memory, as it does that of an image of OpenCV.
        @DistributedFunction
        static long withGarbage() {
            Arena.ofAuto().allocate(100 << 20).fill((byte) 1);
            lastFor(ResidentMemory.PERIOD); // a child reads its memory no more often
            return Parser.pid();
        }

        @DistributedFunction(idempotent = true, timeLimit = "1m")
        static long keep(int megabytes, boolean inBuffer) {
            KEPT.add(
                    inBuffer
                            ? ByteBuffer.allocateDirect(megabytes << 20)
                            : Arena.global().allocate(megabytes << 20).fill((byte) 1));
            Await.until("the node's kill", () -> ResidentMemory.ofThisProcess() <= 256 << 20);
            return Parser.pid();
        }

        @DistributedFunction
        static long keepOnce(int megabytes) {
            return keep(megabytes, false);
        }

        @DistributedFunction(timeLimit = "300ms")
        static long withFonts() {
            if (!hasFonts) {
                lastFor(Duration.ofMillis(1_500));
                hasFonts = true;
            }
            return Parser.pid();
        }

        @DistributedFunction
        static long header(Shared<MemorySegment> file) {
            return Parser.pid() + file.get().get(ValueLayout.JAVA_BYTE, 0);
        }

        @DistributedFunction
        static int countIn(Shared<Integer> first) {
            return first.derive(AtomicInteger.class, AtomicInteger::new).incrementAndGet();
        }
    }

    @OwnProcess(memory = "256MB", javaOptions = Nodes.QUICK)
    static final class Index implements AutoCloseable {
        private final Path folder;

        Index(Map<String, String> settings) {
            folder = Path.of(settings.get("folder"));
        }

        @DistributedFunction
        long add() {
            return Parser.pid();
        }

        @Override
        public void close() throws IOException {
            lastFor(Duration.ofSeconds(6));
            Files.createFile(folder.resolve("committed"));
        }
    }

    private static void lastFor(Duration time) {
        long begun = System.nanoTime();
        Await.until(() -> System.nanoTime() - begun > time.toNanos());
    }

    @Test
    void nativeGarbageIsCollectedBetweenCalls() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            long first = nodes.run(UsedChildrenTest_PhotosCalls.withGarbage());
            assertEquals(first, nodes.run(UsedChildrenTest_PhotosCalls.keepOnce(150)));
        }
    }

    @Test
    void onlyAFreshChildConvictsAnInput() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            long first = nodes.run(UsedChildrenTest_PhotosCalls.keep(90, true));
            long second = nodes.run(UsedChildrenTest_PhotosCalls.keep(90, true));
            assertNotEquals(first, second);
            assertEquals(0, nodes.ended("out_of_memory"), "the function has thrown the error");

            Call<Long> sound = UsedChildrenTest_PhotosCalls.keep(150, false);
            assertNotEquals(second, nodes.run(sound.retrying(RetryPolicy.upTo(3).except(ProcessEndedException.class))));
            assertEquals(1, nodes.ended("out_of_memory"));

            nodes.run(UsedChildrenTest_PhotosCalls.keep(1, false));
            assertHas(Nodes.failureOf(nodes.spawn(UsedChildrenTest_PhotosCalls.keep(400, false))), "OUT_OF_MEMORY");
            assertEquals(3, nodes.ended("out_of_memory"));

            nodes.run(UsedChildrenTest_PhotosCalls.keep(1, false));
            assertHas(Nodes.failureOf(nodes.spawn(UsedChildrenTest_PhotosCalls.keepOnce(400))), "only an idempotent");
            assertEquals(4, nodes.ended("out_of_memory"));
        }
    }

    @Test
    void aFirstCallGetsMoreTimeAfterOneHasTimedOut() throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            Call<Long> call = UsedChildrenTest_PhotosCalls.withFonts();
            assertInstanceOf(Failure.TimedOut.class, Nodes.failureOf(nodes.spawn(call)));
            assertEquals(nodes.run(call), nodes.run(call.timeLimit(Duration.ofMinutes(1))));
        }
    }

    @Test
    void aChildStopsMappingAFileWhoseShareIsClosed() throws Exception {
        Path file = Files.write(folder.resolve("input"), new byte[1 << 20]);
        try (Nodes nodes = Nodes.start(folder)) {
            Path maps;
            try (var share = Sharing.of(nodes.client()).file(file)) {
                maps = Path.of("/proc/" + nodes.run(UsedChildrenTest_PhotosCalls.header(share.ref())) + "/maps");
                assertHas(Files.readString(maps), "hypha-blobs-");
            }
            Await.until(() -> !Files.readString(maps).contains("hypha-blobs-"));
        }
    }

    @Test
    void aChildKeepsWhatItHasDerivedFromASharedValue() throws Exception {
        try (Nodes nodes = Nodes.start(folder);
                var first = Sharing.of(nodes.client()).put(10)) {
            Call<Integer> count = UsedChildrenTest_PhotosCalls.countIn(first.ref());

            assertEquals(List.of(11, 12), List.of(nodes.run(count), nodes.run(count)));
        }
    }

    @Test
    void closeHasTimeUpToItsLimit() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder, "processes.close-timeout=1s", new ClusterSetup.None())) {
            nodes.run(UsedChildrenTest_IndexCalls.add());
        }
        assertFalse(Files.exists(folder.resolve("committed")));
        try (Nodes nodes = Nodes.start(folder)) {
            nodes.run(UsedChildrenTest_IndexCalls.add());
        }
        assertTrue(Files.exists(folder.resolve("committed")));
    }
}
