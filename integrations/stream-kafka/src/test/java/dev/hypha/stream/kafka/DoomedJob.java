package dev.hypha.stream.kafka;

import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/// A job that copies one topic to another, and waits to be killed at a chosen moment of a publication. As an
/// interceptor, it sees the moments within the transaction.
public final class DoomedJob implements ProducerInterceptor<byte[], byte[]> {
    static final String WAITS = "waits to be killed";

    enum Moment {
        BEFORE_TRANSACTION,
        RESULTS_WRITTEN,
        MARKER_WRITTEN,
        COMMITTED
    }

    private static volatile Consumer<Moment> observer = _ -> {};

    public DoomedJob() {}

    static void observe(Consumer<Moment> moments) {
        observer = moments;
    }

    /// Takes the broker, the two topics, the checkpoints' folder, the workers, the transaction timeout, a moment,
    /// and how often that moment passes first.
    public static void main(String[] arguments) throws InterruptedException {
        ChildJvm.endWithParent();
        AtomicInteger passes = new AtomicInteger(Integer.parseInt(arguments[7]));
        observe(moment -> {
            if (moment == Moment.valueOf(arguments[6]) && passes.getAndDecrement() <= 0) {
                System.out.println(WAITS);
                while (true) {
                    LockSupport.park();
                }
            }
        });
        KafkaCluster cluster = KafkaCluster.at(arguments[0]).property("transaction.timeout.ms", arguments[5]);
        copying(Path.of(arguments[3]).resolveSibling("refused"))
                .source("in", KafkaSource.of(cluster, arguments[1]))
                .sink("out", sink(cluster, arguments[2]))
                .exactlyOnce(FileCheckpointStore.open(Path.of(arguments[3])), Duration.ofMillis(100))
                .workers(Integer.parseInt(arguments[4]))
                .start()
                .join();
    }

    /// Copies views, and makes one in a hundred too large for Kafka.
    static StreamJob copying(Path refused) {
        return StreamJob.of((in, out) -> in.events("in", View.class)
                        .map(View.class, view -> isRefused(view) ? View.of("x".repeat(2 << 20), view.user(), 0) : view)
                        .to(out.sink("out")))
                .refusedTo("out", refused);
    }

    static boolean isRefused(View view) {
        return view.user() % 100 == 1;
    }

    /// A sink that tells the observer of its moments.
    static TransactionalSink<View> sink(KafkaCluster cluster, String topic) {
        KafkaSink<View> real =
                KafkaSink.into(cluster.property("interceptor.classes", DoomedJob.class.getName()), topic);
        return new TransactionalSink<>() {
            @Override
            public Sink.Writer<View> open(Sink.Context<View> context) throws IOException {
                return real.open(context);
            }

            @Override
            public TransactionalSink.Transactions<View> openTransactions(Sink.Context<View> context)
                    throws IOException {
                return new Observed(real.openTransactions(context));
            }
        };
    }

    private record Observed(TransactionalSink.Transactions<View> real) implements TransactionalSink.Transactions<View> {
        @Override
        public long published() throws IOException, InterruptedException {
            return real.published();
        }

        @Override
        public void publish(long number, Iterable<View> results) throws IOException, InterruptedException {
            Consumer<Moment> moments = number > real.published() ? observer : _ -> {};
            moments.accept(Moment.BEFORE_TRANSACTION);
            real.publish(number, results);
            moments.accept(Moment.COMMITTED);
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        if (record.topic().equals(KafkaSink.MARKERS)) {
            observer.accept(Moment.RESULTS_WRITTEN);
        }
        return record;
    }

    @Override
    public void onAcknowledgement(RecordMetadata record, Exception failure) {
        if (failure == null && record.topic().equals(KafkaSink.MARKERS)) {
            observer.accept(Moment.MARKER_WRITTEN);
        }
    }

    @Override
    public void configure(Map<String, ?> properties) {}

    @Override
    public void close() {}
}
