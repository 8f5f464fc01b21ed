package dev.hypha.local;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each scope stands for one run of a program.
class RememberTest {
    private static final AtomicInteger STARTS = new AtomicInteger();
    private static final String FORMAT = "results-2";

    private LocalRuntime runtime = start();

    @TempDir
    Path folder;

    record Order(Set<String> tags, Map<String, Integer> counts, List<Instant> times) {}

    @DistributedFunction(idempotent = true)
    static byte[] filled(int length) {
        STARTS.incrementAndGet();
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) length);
        return bytes;
    }

    @DistributedFunction(idempotent = true)
    static Order same(Order order) {
        return order;
    }

    @DistributedFunction(idempotent = true)
    static String where() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction(idempotent = true)
    static void nothing() {}

    @DistributedFunction(idempotent = true)
    static String hang() throws InterruptedException {
        TaskContext.current().report(new Progress(1, 2, "half"));
        new CountDownLatch(1).await();
        return "";
    }

    @DistributedFunction(idempotent = true)
    static int draw(Object unused) {
        return STARTS.incrementAndGet();
    }

    /// Defaults travel only if a signature has this type.
    @DistributedFunction
    static void configure(Properties unused) {}

    @DistributedFunction
    static String charge() {
        return "paid";
    }

    @DistributedFunction(idempotent = true)
    static double sample() {
        return Math.random();
    }

    private static LocalRuntime start() {
        return LocalRuntime.builder().node("a", _ -> {}).node("b", _ -> {}).start();
    }

    private void restart() {
        runtime.close();
        runtime = start();
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    private <R> JoinScope<R> newRun() {
        return runtime.<R>scope().remember(folder);
    }

    /// Checks each result, then spoils it, and returns how many calls have started.
    private int startsFor(Integer... lengths) {
        int before = STARTS.get();
        try (JoinScope<byte[]> scope = newRun()) {
            for (var each : scope.eachInput(List.of(lengths), RememberTestCalls::filled)) {
                if (each.input() >= 0) {
                    byte[] result = each.outcome().orThrow();
                    assertEquals(each.input(), result.length);
                    assertEquals(each.input().byteValue(), result[0]);
                    result[0]++;
                }
            }
            assertEquals(lengths.length, scope.counts().spawned());
            assertEquals(lengths.length, scope.remembered() + STARTS.get() - before);
        }
        return STARTS.get() - before;
    }

    private <R> boolean isRemembered(Call<R> call) throws InterruptedException {
        try (JoinScope<R> scope = newRun()) {
            var _ = scope.spawn(call).join();
            return scope.remembered() == 1;
        }
    }

    @Test
    void aSecondRunCallsOnlyWhatIsNewOrHasFailed() {
        assertEquals(5, startsFor(1, 700_000, 2_000_001, 900, -1));
        assertEquals(2, startsFor(900, 2_000_001, -1, 1, 2, 700_000));
    }

    @Test
    void aTornPieceCostsOnlyItsOwnCalls() throws IOException {
        startsFor(1);
        try (Stream<Path> pieces = Files.list(folder.resolve(FORMAT))) {
            Path piece = pieces.findFirst().orElseThrow();
            startsFor(2);
            Files.write(piece, Arrays.copyOf(Files.readAllBytes(piece), (int) Files.size(piece) - 3));
        }
        assertEquals(0, startsFor(1, 2), "a runtime reads each piece once");
        restart();
        assertEquals(1, startsFor(1, 2));
        assertEquals(0, startsFor(1, 2));
    }

    @Test
    void aLargeResultIsReadWithoutTheRestOfItsPieceAndIsCheckedAgain() throws IOException {
        assertEquals(2, startsFor(100_001, 100_002));
        assertEquals(0, startsFor(100_001, 100_002));
        try (Stream<Path> pieces = Files.list(folder.resolve(FORMAT))) {
            for (Path each : pieces.toList()) {
                byte[] bytes = Files.readAllBytes(each);
                for (int i = 1_000; i + 1 < bytes.length; i += 1_000) {
                    bytes[i] = bytes[i] == (byte) 100_002 && bytes[i + 1] == bytes[i] ? 0 : bytes[i];
                }
                Files.write(each, bytes);
            }
        }
        assertEquals(0, startsFor(100_001));
        assertEquals(1, startsFor(100_002));
    }

    @Test
    void aResultIsStoredAlthoughNobodyReadsItOrClosesTheScope() throws InterruptedException {
        try (JoinScope<Void> open = newRun();
                CheckpointStore store = FileCheckpointStore.open(folder)) {
            var _ = open.spawn(RememberTestCalls.nothing());
            Await.until(() -> !store.list(FORMAT).isEmpty());
            assertTrue(isRemembered(RememberTestCalls.nothing()));
        }
    }

    @Test
    void aBatchGoesOnIfItsFolderCannotBeWritten() throws Exception {
        try (JoinScope<byte[]> scope = newRun()) {
            Files.createFile(folder.resolve(FORMAT));
            assertEquals(
                    2_000_000, scope.spawn(RememberTestCalls.filled(2_000_000)).join().length);
        }
    }

    @Test
    void theOrderOfASetCountsOnlyIfTheSetKeepsOne() throws InterruptedException {
        // These two have one hash code, so a HashSet has them in the order in which they came.
        List<String> tags = List.of("Aa", "BB");
        assertFalse(isRemembered(orderWith(new HashSet<>(tags))));
        assertTrue(isRemembered(orderWith(new HashSet<>(tags.reversed()))));
        assertTrue(isRemembered(orderWith(Set.copyOf(tags))));
        assertFalse(isRemembered(orderWith(Set.of("AaB", "B"))));
        assertFalse(isRemembered(orderWith(new LinkedHashSet<>(tags))));
        assertFalse(isRemembered(orderWith(new LinkedHashSet<>(tags.reversed()))));
    }

    @Test
    void theOrderBehindAWrapperCounts() throws InterruptedException {
        for (List<String> names : List.of(List.of("net", "gross"), List.of("gross", "net"))) {
            Map<String, Integer> columns = new LinkedHashMap<>();
            names.forEach(each -> columns.put(each, 10));
            assertFalse(isRemembered(RememberTestCalls.draw(Collections.unmodifiableMap(columns))));
            assertTrue(isRemembered(RememberTestCalls.draw(Collections.unmodifiableMap(columns))));
        }
    }

    @Test
    void eachRoundHasItsOwnSampleAndTheSameOneInTheNextRun() throws InterruptedException {
        List<Double> first = rounds();
        assertEquals(3, Set.copyOf(first).size());
        restart();
        assertEquals(first, rounds());
    }

    private List<Double> rounds() throws InterruptedException {
        List<Double> samples = new ArrayList<>();
        while (samples.size() < 3) {
            try (JoinScope<Double> scope = newRun()) {
                samples.add(scope.spawn(RememberTestCalls.sample()).join());
            }
        }
        return samples;
    }

    @Test
    void aScopeSeesWhatOthersHaveStoredOrDeleted() throws Exception {
        startsFor();
        try (LocalRuntime other = start();
                JoinScope<byte[]> scope = other.<byte[]>scope().remember(folder)) {
            var _ = scope.spawn(RememberTestCalls.filled(1)).join();
        }
        assertEquals(0, startsFor(1));
        NodeFolder.deleteTree(folder.resolve(FORMAT));
        assertEquals(1, startsFor(1));
    }

    @Test
    void comparatorsAndDefaultsCount() throws InterruptedException {
        Properties german = new Properties();
        german.setProperty("language", "de");
        for (Object each : List.of(
                new Properties(),
                new Properties(german),
                new TreeSet<>(),
                new TreeSet<>(String.CASE_INSENSITIVE_ORDER))) {
            assertFalse(isRemembered(RememberTestCalls.draw(each)));
            assertTrue(isRemembered(RememberTestCalls.draw(each)));
        }
    }

    @Test
    void equalCallsOfOneScopeKeepTheirOwnResults() {
        Set<Integer> first = draws(2);
        Set<Integer> second = draws(4);
        assertEquals(4, second.size());
        assertTrue(second.containsAll(first));
    }

    private Set<Integer> draws(int count) {
        Set<Integer> results = new HashSet<>();
        try (JoinScope<Integer> scope = newRun()) {
            scope.each(Collections.nCopies(count, "dart"), RememberTestCalls::draw)
                    .forEach(each -> results.add(each.orThrow()));
        }
        return results;
    }

    private static Order order(Set<String> tags) {
        return new Order(tags, Map.of("tea", 1, "milk", 2, "salt", 3), List.of(Instant.EPOCH));
    }

    private static Call<Order> orderWith(Set<String> tags) {
        return RememberTestCalls.same(order(tags));
    }

    @Test
    void callsOnAllNodesKeepTheResultOfEach() throws InterruptedException {
        for (int run = 0; run < 2; run++) {
            try (JoinScope<String> scope = newRun()) {
                List<JoinHandle<String>> calls = scope.spawnEverywhere(RememberTestCalls.where());
                assertEquals("ab", calls.getFirst().join() + calls.getLast().join());
                assertEquals(2L * run, scope.remembered());
            }
        }
    }

    @Test
    void progressAndCancellationWorkAsInAnyScope() throws InterruptedException {
        CompletableFuture<String> reported = new CompletableFuture<>();
        try (JoinScope<String> scope =
                this.<String>newRun().onProgress((_, progress) -> reported.complete(progress.message()))) {
            JoinHandle<String> call = scope.spawn(RememberTestCalls.hang());
            assertEquals("half", reported.join());
            call.cancel();
            assertInstanceOf(
                    Failure.Cancelled.class,
                    assertThrows(CallFailedException.class, call::join).failure());
        }
    }

    @Test
    void aFunctionThatIsNotIdempotentAndASecondFolderAreRefused() {
        try (JoinScope<String> scope = newRun()) {
            assertHas(
                    assertThrows(IllegalArgumentException.class, () -> scope.spawn(RememberTestCalls.charge())),
                    "HYP-CKPT-009",
                    "charge");
            assertThrows(IllegalStateException.class, () -> scope.remember(folder));
        }
    }

    /// The release 21c5e9d has written it, so this also shows that the hash is stable.
    @Test
    void aFolderOfTheFirstFormatIsRead() throws Exception {
        Fixtures.copy(Path.of("src/test/resources/remembered"), folder);
        try (JoinScope<Order> scope = newRun()) {
            assertEquals(
                    order(Set.of("a", "b", "c")),
                    scope.spawn(orderWith(Set.of("a", "b", "c"))).join());
            assertEquals(1, scope.remembered());
        }
    }

    @Test
    void aResultOfTheFirstFormatIsUsedWithOtherConditions() throws Exception {
        Fixtures.copy(Path.of("src/test/resources/remembered"), folder);
        assertTrue(isRemembered(orderWith(Set.of("a", "b", "c"))));
        runtime.close();
        runtime = LocalRuntime.builder().setting("tax", "7").start();
        assertTrue(isRemembered(orderWith(Set.of("a", "b", "c"))));
    }

    @Test
    void aResultOfTheFirstFormatIsNotUsedAfterAChangeOfItsCode() throws Exception {
        Fixtures.copy(Path.of("src/test/resources/remembered"), folder);
        assertTrue(isRemembered(orderWith(Set.of("a", "b", "c"))));
        runtime.close();
        runtime = LocalRuntime.builder().setup(node -> node.label("tax", "7")).start();
        assertFalse(isRemembered(orderWith(Set.of("a", "b", "c"))));
        restart();
        assertTrue(isRemembered(orderWith(Set.of("a", "b", "c"))));
    }

    @Test
    void aResultOfTheFirstFormatIsFoundForAWrappedSet() throws Exception {
        Fixtures.copy(Path.of("src/test/resources/remembered"), folder);
        assertTrue(isRemembered(orderWith(Collections.unmodifiableSet(new HashSet<>(List.of("a", "b", "c"))))));
    }
}
