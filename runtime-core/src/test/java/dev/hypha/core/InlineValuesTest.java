package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.code.InlineValues;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A connection goes on while the codec generates code.
@Timeout(120)
final class InlineValuesTest {
    private static final CountDownLatch OCCUPIED = new CountDownLatch(1);

    record Item(String name) {}

    @DistributedFunction
    static Item echo(Item item) {
        return item;
    }

    @DistributedFunction
    static Long length(String text, int more) {
        return (long) text.length() + more;
    }

    @DistributedFunction
    static void order(Integer count, Item item, byte[] note, UUID customer) {}

    @DistributedFunction(nonBlocking = true)
    static Item thread() {
        return new Item(Thread.currentThread().isVirtual() ? "virtual" : "event loop");
    }

    @DistributedFunction
    static void occupy() throws InterruptedException {
        OCCUPIED.countDown();
        new CountDownLatch(1).await();
    }

    /// A new codec that stands still in one kind of work, as it does while it generates code.
    private static final class HeldCodec implements ValueCodec {
        final AtomicInteger waiting = new AtomicInteger();
        final CompletableFuture<Void> generated = new CompletableFuture<>();
        private final ValueCodec codec = TestNodes.newCodec();
        private final String work;

        HeldCodec(String work) {
            this.work = work;
        }

        private void hold(String asked) {
            if (asked.equals(work)) {
                waiting.incrementAndGet();
                generated.join();
            }
        }

        @Override
        public void write(Object value, WireWriter out) {
            hold("writes");
            codec.write(value, out);
        }

        @Override
        public Object read(WireReader in) {
            hold("reads");
            return codec.read(in);
        }

        @Override
        public void prepare(Type declared) {
            hold("prepares");
            codec.prepare(declared);
        }

        @Override
        public Object copy(Object value) {
            return codec.copy(value);
        }

        @Override
        public boolean isReadyToWrite(Type declared) {
            return codec.isReadyToWrite(declared);
        }

        @Override
        public boolean isReadyToRead(Type declared, WireReader in) {
            return codec.isReadyToRead(declared, in);
        }
    }

    private static Node node(String name, ValueCodec codec) {
        return node(name, codec, NodeOptions.DEFAULT);
    }

    private static Node node(String name, ValueCodec codec, NodeOptions options) {
        return TestNodes.node(
                name, Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()), options, codec);
    }

    private static void connect(Node client, Node worker) throws IOException, InterruptedException {
        client.peers().add(worker.listen(Endpoint.parse("tcp://127.0.0.1:0")));
        assertTrue(client.peers().awaitConnected(Duration.ofSeconds(30)));
    }

    @ParameterizedTest
    @CsvSource({"client, writes", "worker, reads", "worker, writes", "client, reads"})
    void otherCallsPassTheFirstValuesOfAType(String side, String work)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        HeldCodec held = new HeldCodec(work);
        try (Node client = node(TestNodes.CLIENT, side.equals("client") ? held : TestNodes.newCodec());
                Node worker = node("worker", side.equals("worker") ? held : TestNodes.newCodec());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            connect(client, worker);
            Call<Item> call = InlineValuesTestCalls.echo(new Item("tea"));
            List<Future<Item>> first = List.of(
                    threads.submit(() -> client.spawn(call).join()),
                    threads.submit(() -> client.spawn(call).join()));
            try {
                Await.until(() -> held.waiting.get() == first.size());
                Future<Long> other = threads.submit(() ->
                        client.spawn(InlineValuesTestCalls.length("ab", 1)).join());
                assertEquals(3L, other.get(30, TimeUnit.SECONDS));
            } finally {
                held.generated.complete(null);
            }
            for (Future<Item> each : first) {
                assertEquals(new Item("tea"), each.get());
            }
        }
    }

    @Test
    void aNonBlockingFunctionRunsOnThreadsWithoutASlotUntilItsCodeIsThere() throws IOException, InterruptedException {
        HeldCodec held = new HeldCodec("prepares");
        try (Node client = node(TestNodes.CLIENT, TestNodes.newCodec());
                Node worker = node("worker", held, NodeOptions.DEFAULT.withConcurrency(1))) {
            connect(client, worker);
            JoinHandle<Void> inTheSlot = client.spawn(InlineValuesTestCalls.occupy());
            OCCUPIED.await();
            assertEquals(
                    new Item("virtual"),
                    client.spawn(InlineValuesTestCalls.thread()).join());

            held.generated.complete(null);
            Await.until(
                    () -> client.spawn(InlineValuesTestCalls.thread()).join().equals(new Item("event loop")));
            inTheSlot.cancel();
        }
    }

    @Test
    void textsNumbersAndAgreedRecordsAreEncodedLateFromTheStart() {
        ForyCodec codec = TestNodes.newCodec();
        FunctionDescriptor<?, ?> length = InlineValuesTestCalls.length("", 0).function();
        FunctionDescriptor<?, ?> echo =
                InlineValuesTestCalls.echo(new Item("tea")).function();

        assertTrue(InlineValues.writesArguments(length, codec));
        assertTrue(InlineValues.writesResult(length, codec));
        assertTrue(InlineValues.writesArguments(echo, codec.agreedWith(Set.copyOf(codec.fixedForms()))));
        assertFalse(InlineValues.writesArguments(echo, codec));
    }

    @Test
    @SuppressWarnings("unchecked") // the arguments are those of this function
    void argumentsInBothFormsAreReadInlineOnceAnotherThreadHasReadThem() {
        ForyCodec codec = TestNodes.newCodec();
        Call<?> call = InlineValuesTestCalls.order(2, new Item("tea"), null, new UUID(1, 2));
        WireWriter out = new WireWriter(codec.agreedWith(Set.copyOf(codec.fixedForms())), ByteBuffer.allocate(16));
        ((FunctionDescriptor<Object, ?>) call.function()).writeArguments(call.arguments(), out);
        WireReader in = new WireReader(codec, out.buffer().flip());

        assertNull(InlineValues.tryReadArguments(call.function(), codec, in));
        assertEquals(call.arguments(), call.function().readArguments(in));

        in.buffer().rewind();
        assertEquals(call.arguments(), InlineValues.tryReadArguments(call.function(), codec, in));
    }

    @Test
    void aDescriptorThatDoesNotShowItsTypesIsNotReadyForAnyValue() {
        ForyCodec codec = TestNodes.newCodec();
        Call<?> call = InlineValuesTestCalls.echo(new Item("tea"));
        FunctionDescriptor<Object, Object> opaque = Forwarding.to(call.function());
        WireWriter out = new WireWriter(codec, ByteBuffer.allocate(16));
        opaque.writeArguments(call.arguments(), out);
        WireReader in = new WireReader(codec, out.buffer().flip());

        assertFalse(InlineValues.writesArguments(opaque, codec));
        assertFalse(InlineValues.writesResult(opaque, codec));
        assertFalse(InlineValues.readsResult(opaque, codec, in));
        assertNull(InlineValues.tryReadArguments(opaque, codec, in));
    }

    private static final class Forwarding<A, R> extends FunctionDescriptor<A, R> {
        private final FunctionDescriptor<A, R> target;

        Forwarding(FunctionDescriptor<A, R> target) {
            super(target.id(), target.name(), target.signature(), target.traits());
            this.target = target;
        }

        @SuppressWarnings("unchecked") // it gets only the values of that function
        static FunctionDescriptor<Object, Object> to(FunctionDescriptor<?, ?> target) {
            return new Forwarding<>((FunctionDescriptor<Object, Object>) target);
        }

        @Override
        public Object invoke(A arguments, Object receiver) throws Throwable {
            return target.invoke(arguments, receiver);
        }

        @Override
        public void writeArguments(A arguments, WireWriter out) {
            target.writeArguments(arguments, out);
        }

        @Override
        public A readArguments(WireReader in) {
            return target.readArguments(in);
        }

        @Override
        public void writeResult(R result, WireWriter out) {
            target.writeResult(result, out);
        }

        @Override
        public R readResult(WireReader in) {
            return target.readResult(in);
        }
    }
}
