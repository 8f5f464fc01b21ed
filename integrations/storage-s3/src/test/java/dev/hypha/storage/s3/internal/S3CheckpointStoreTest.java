package dev.hypha.storage.s3.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.internal.Proxy.Fault;
import dev.hypha.testkit.CheckpointStoreContract;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("process")
@Timeout(300)
@Tag("trial")
class S3CheckpointStoreTest extends CheckpointStoreContract {
    private final ObjectPath top = Server.newPrefix();

    @BeforeAll
    static void needsTheServer() {
        Server.get();
    }

    @Override
    protected CheckpointStore open() {
        return S3CheckpointStore.open(Server.store(), top);
    }

    @Override
    protected boolean isDurable() {
        return true;
    }

    /// It also fixes version 1 of the layout.
    @Override
    protected void damage(CheckpointKey key, UnaryOperator<byte[]> change) throws IOException {
        ObjectPath path = top.resolve(key.scope() + "/=1/" + key.number() + "=" + key.part());
        Server.store()
                .save(
                        path,
                        change.apply(
                                Server.store().load(path).orElseThrow().bytes().array()));
    }

    private static Map<CheckpointKey, ByteBuffer> pieces(int count) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(
                        each -> new CheckpointKey("job", 1, "p" + each), each -> UTF_8.encode("piece " + each)));
    }

    private CheckpointStore byName() {
        return CheckpointStores.open("s3", Map.of("path", top + "/"));
    }

    @Test
    @Tag("long")
    void aScopeHasMorePiecesThanAPageAndOneOfTheLargestSize() {
        Map<CheckpointKey, ByteBuffer> pieces = pieces(2_500);
        pieces.put(new CheckpointKey("job", 1, "large"), ByteBuffer.allocate(CheckpointStore.CONTENT_BYTES_MAX));
        try (CheckpointStore store = open()) {
            store.saveAll(pieces);
            assertEquals(pieces, store.loadAll(store.list("job")));
        }
    }

    @Test
    void sixteenPiecesAreInFlight() throws IOException {
        try (Proxy proxy = new Proxy();
                CheckpointStore store = byName()) {
            AtomicInteger flying = new AtomicInteger();
            AtomicInteger most = new AtomicInteger();
            proxy.answered = _ -> flying.decrementAndGet();
            proxy.rule = _ -> {
                most.accumulateAndGet(flying.incrementAndGet(), Math::max);
                Await.until(() -> most.get() >= 16);
                return Fault.NONE;
            };
            store.saveAll(pieces(200));
            assertEquals(16, most.get());
            assertEquals(200, store.list("job").size());
        }
    }

    @Test
    void aClaimWhoseAnswerIsLostIsWonOnlyByItsWriter() throws IOException {
        try (Proxy proxy = new Proxy();
                CheckpointStore store = byName()) {
            AtomicInteger writes = new AtomicInteger();
            proxy.rule = request -> request.startsWith("PUT")
                    ? List.of(Fault.LOST_ANSWER, Fault.CONFLICT, Fault.NONE).get(writes.getAndIncrement() % 3)
                    : Fault.NONE;
            CheckpointKey claim = new CheckpointKey("job", 1, "claim");
            assertTrue(store.create(claim, ByteBuffer.allocate(0)));
            assertFalse(store.create(claim, ByteBuffer.allocate(0)));
            assertEquals(6, writes.get());
        }
    }

    @Test
    void objectsOfOthersAreNoPieces() throws IOException {
        Server.put(top.resolve("job/=1/notes.txt"), "mine");
        try (CheckpointStore store = open()) {
            assertEquals(List.of(), store.list("job"));
            assertEquals(List.of(), store.scopes(""));
        }
    }
}
