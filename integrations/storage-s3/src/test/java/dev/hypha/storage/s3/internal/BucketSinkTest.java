package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.storage.s3.internal.Proxy.Fault;
import dev.hypha.stream.DataType;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Timeout(300)
class BucketSinkTest extends TransactionalSinkContract {
    private static final List<View> RESULTS = List.of(View.of("/", 1, 1));
    private static final String COMPLETION = "POST .*uploadId.*";

    private final ObjectPath top = Server.newPrefix();
    private Proxy proxy;

    @BeforeEach
    void connect() throws IOException {
        proxy = new Proxy();
    }

    @AfterEach
    void disconnect() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
    }

    @Override
    protected TransactionalSink<View> sink() {
        return FileSink.intoBucket(top.toString());
    }

    @Override
    protected List<View> visible() throws IOException {
        EventJson<View> json = new EventJson<>(DataType.of(View.class));
        return Server.lines(top).stream()
                .map(line -> line.getBytes(UTF_8))
                .map(line -> json.read(line, 0, line.length))
                .toList();
    }

    private boolean publishFirst(List<View> results) throws Exception {
        try (var writer = sink().openTransactions(context(0))) {
            writer.publish(1, results);
            return true;
        }
    }

    private void loseWriterAfter(String step) {
        proxy.answered = request -> {
            if (request.matches(step)) {
                proxy.rule = _ -> Fault.OTHER_REGION;
            }
        };
        assertThrows(IOException.class, () -> publishFirst(RESULTS));
        proxy.answered = _ -> {};
        proxy.rule = _ -> Fault.NONE;
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET .*marker", "PUT .*partNumber.*", "PUT .*marker", "POST .*uploadId.*"})
    void theNextWriterFinishesAfterAnyStep(String step) throws Exception {
        loseWriterAfter(step);
        publishFirst(RESULTS);
        assertEquals(RESULTS, visible());
        assertEquals(List.of(), Server.uploads(top));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT .*marker", COMPLETION})
    void aWriterThatWakesLateBringsNoConsumedObjectBack(String step) throws Exception {
        AtomicBoolean isPaused = new AtomicBoolean();
        CompletableFuture<Fault> waking = new CompletableFuture<>();
        proxy.rule = request -> request.matches(step) && !isPaused.getAndSet(true) ? waking.join() : Fault.NONE;
        FutureTask<Boolean> late = new FutureTask<>(() -> publishFirst(RESULTS));
        Thread.startVirtualThread(late);
        Await.until(isPaused::get);

        publishFirst(RESULTS);
        assertEquals(RESULTS, visible());
        Server.store().delete(Server.results(top));
        waking.complete(Fault.NONE);
        assertTrue(late.get());

        assertEquals(List.of(), visible());
        assertEquals(List.of(), Server.uploads(top));
    }

    @ParameterizedTest
    @CsvSource({"again, 1", "consumed, 0"})
    void theOperatorDecidesAboutAnUploadThatHasGone(String choice, int results) throws Exception {
        loseWriterAfter("PUT .*marker");
        ObjectStore.Upload upload = Server.uploads(top).getFirst();
        Server.store().abort(upload);
        assertHas(
                assertThrows(IOException.class, () -> publishFirst(RESULTS)).getMessage(),
                "HYP-BUCKET-004",
                upload.path().toString());

        Server.put(top.resolve(".hypha/" + choice + "/" + top.relativize(upload.path())), "");
        publishFirst(RESULTS);
        assertEquals(results, visible().size());
    }

    @Test
    void resultsOfSeveralPartsAreOneObject() throws Exception {
        List<View> large = IntStream.range(0, 90)
                .mapToObj(each -> View.of("x".repeat(100_000), each, 1))
                .toList();
        publishFirst(large);
        assertTrue(large.equals(visible()));
        assertEquals(2, proxy.count("PUT .*partNumber.*"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anObjectIsTheSameInOneRequestAndInParts(int beyondOnePart) throws IOException {
        byte[] bytes = new byte[(8 << 20) + beyondOnePart];
        new Random(1).nextBytes(bytes);
        try (ObjectWriter out = new ObjectWriter(Server.store(), top.resolve("a"))) {
            out.write(bytes);
            assertEquals(beyondOnePart > 0, out.isLarge());
            out.publish();
        }

        assertEquals(
                ByteBuffer.wrap(bytes),
                Server.store().load(top.resolve("a")).orElseThrow().bytes());
        assertEquals(List.of(), Server.uploads(top));
    }

    @Test
    void aMarkerOfVersion1IsCompleted() throws Exception {
        ObjectStore.Upload upload =
                Server.store().append(Server.store().begin(top.resolve("a.txt")), new byte[] {'a'}, 1);
        Server.put(top.resolve(".hypha/lanes/" + context(0).lane() + ".marker"), """
                {"version":1,"number":7,"name":"a.txt","upload":"%s","parts":["\\"0cc175b9c0f1b6a831c399e269772661\\""]}""".formatted(upload.id()));
        try (var writer = sink().openTransactions(context(0))) {
            assertEquals(7, writer.published());
        }
        assertEquals(List.of("a"), Server.lines(top));
    }
}
