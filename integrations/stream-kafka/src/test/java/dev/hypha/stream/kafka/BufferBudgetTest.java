package dev.hypha.stream.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Emitter;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The buffers of many partitions, between a fetcher that always has records and a worker that reads as it likes.
class BufferBudgetTest {
    private static final int PARTITIONS = 40;
    private static final int POLL_RECORDS = 50;
    private static final int RECORD_BYTES = 1_000;

    private final BufferBudget budget = new BufferBudget(200_000);
    private final List<BufferedPartition<byte[]>> partitions = new ArrayList<>();
    private final List<Long> emitted = new ArrayList<>();

    BufferBudgetTest() {
        budget.divideAmong(PARTITIONS);
        var decoder = new RecordDecoder<>(
                KafkaSource.<byte[]>of(KafkaCluster.at("localhost:9092"), "t"), DataType.of(byte[].class));
        for (int number = 0; number < PARTITIONS; number++) {
            partitions.add(
                    new BufferedPartition<>(new TopicPartition("t", number), 0, decoder, budget, Optional::empty));
        }
    }

    @AfterEach
    void close() {
        budget.close();
    }

    private void fetch() {
        for (BufferedPartition<byte[]> each : partitions) {
            if (!each.needsPause()) {
                each.add(
                        LongStream.range(each.fetched(), each.fetched() + POLL_RECORDS)
                                .mapToObj(offset -> new ConsumerRecord<byte[], byte[]>(
                                        "t",
                                        0,
                                        offset,
                                        0,
                                        TimestampType.CREATE_TIME,
                                        0,
                                        RECORD_BYTES,
                                        null,
                                        ByteBuffer.allocate(Long.BYTES)
                                                .putLong(offset)
                                                .array(),
                                        new RecordHeaders(),
                                        Optional.empty()))
                                .toList(),
                        each.fetched() + POLL_RECORDS);
            }
        }
    }

    @SuppressWarnings("unchecked") // it only emits
    private List<Long> read(BufferedPartition<byte[]> partition) {
        emitted.clear();
        partition.read((Emitter<byte[]>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Emitter.class},
                (_, _, event) -> emitted.add(ByteBuffer.wrap((byte[]) event[0]).getLong())));
        return List.copyOf(emitted);
    }

    @Test
    void eachAwaitedPartitionGetsItsNextRecordsWithinTwiceTheBudget() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            BufferedPartition<byte[]> awaited = partitions.get(random.nextInt(PARTITIONS));
            long next = awaited.next();
            List<Long> records = read(awaited);
            for (int tries = 0; tries < 3 && records.isEmpty(); tries++) {
                fetch();
                records = read(awaited);
            }

            assertFalse(records.isEmpty());
            assertEquals(LongStream.range(next, awaited.next()).boxed().toList(), records);
            long buffered = partitions.stream()
                    .mapToLong(each -> each.fetched() - each.next())
                    .sum();
            assertTrue(buffered * RECORD_BYTES <= 2 * 200_000 + POLL_RECORDS * RECORD_BYTES, buffered + " records");
        }
    }
}
