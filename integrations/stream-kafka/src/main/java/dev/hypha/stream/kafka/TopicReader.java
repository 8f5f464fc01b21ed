package dev.hypha.stream.kafka;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;

/// One worker's share of a topic. The worker's thread never calls Kafka: a [Fetcher] fills a buffer for each partition,
/// and a second thread surveys the partitions and their ends. The survey is needed because a consumer behaves the same
/// whether its topic is silent or its broker is gone.
final class TopicReader<T> implements Source.Reader<T> {
    private final KafkaSource<T> source;
    private final Source.Context<T> context;
    private final RecordDecoder<T> decoder;
    private final BrokerLiveness liveness;
    private final BufferBudget budget;
    private final ClientThread surveying;
    private final ClientThread fetching;
    private final Map<Integer, BufferedPartition<T>> partitions = new ConcurrentSkipListMap<>();
    private final Optional<GroupOffsets> group;
    private volatile Position base;
    private volatile boolean isListed;

    /// The offsets of the last [#position].
    private Map<Integer, Long> stored = Map.of();

    TopicReader(KafkaSource<T> source, Source.Context<T> context) {
        this.source = source;
        this.context = context;
        this.decoder = new RecordDecoder<>(source, context.type());
        this.liveness = new BrokerLiveness(context.silence(), System.nanoTime());
        this.base = Position.restore(context);
        this.budget = new BufferBudget();
        this.surveying = new ClientThread(source.topic);
        this.fetching = new ClientThread(source.topic);
        this.group = source.group.apply(context.job()).map(name -> new GroupOffsets(source.topic, name));
        surveying.start("survey", this::keepSurveying);
        fetching.start("fetch", new Fetcher(source, partitions.values(), budget));
    }

    private void keepSurveying(ClientThread thread) throws IOException, InterruptedException {
        try (TopicAdmin admin = new TopicAdmin(source.topic)) {
            survey(admin);
            while (thread.proceed()) {
                Thread.sleep(liveness.pause());
                survey(admin);
            }
        }
    }

    private void survey(TopicAdmin admin) throws IOException, InterruptedException {
        TopicDescription topic = admin.describe();
        int count = topic.partitions().size();
        if (!base.isKnown()) {
            base = new Position(topic.topicId(), source.start.of(admin, count), Map.of());
        } else if (!base.topicId().equals(topic.topicId())) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    source.topic
                            + " is not the one that the job has read: it was created again, or this is another cluster;"
                            + " to read it from its start, give the job or the input a new name");
        }
        budget.divideAmong((int) IntStream.range(0, count).filter(context::owns).count());
        long asked = System.nanoTime();
        admin.offsets(
                        IntStream.range(0, count).filter(context::owns),
                        OffsetSpec.latest(),
                        IsolationLevel.READ_UNCOMMITTED)
                .forEach((number, end) ->
                        partitions.computeIfAbsent(number, this::open).endsAt(end));
        liveness.answered(asked, System.nanoTime());
        isListed = true;
    }

    private BufferedPartition<T> open(int number) {
        return new BufferedPartition<>(
                source.topic.partition(number), base.offset(number), decoder, budget, this::obstacle);
    }

    /// Why an empty buffer says nothing about its partition.
    private Optional<String> obstacle() {
        long now = System.nanoTime();
        if (!liveness.isFresh(now)) {
            return surveying.trouble().or(() -> Optional.of(source.topic.cluster() + " has not answered"));
        }
        return liveness.isRecovering(now)
                ? Optional.of("its producers get time to catch up after an outage")
                : fetching.trouble();
    }

    @Override
    public List<? extends Source.Partition<T>> partitions() {
        surveying.check();
        fetching.check();
        return isListed
                ? List.copyOf(partitions.values())
                : List.of(new Unlisted<>(
                        source.topic.name() + " on worker " + context.worker(),
                        source.topic.name()
                                + obstacle().map(reason -> " (" + reason + ")").orElse("")));
    }

    /// Holds event time back until the partitions are known.
    private record Unlisted<T>(String id, String name) implements Source.Partition<T> {
        @Override
        public Supply read(Emitter<T> out) {
            return Supply.UNAVAILABLE;
        }
    }

    @Override
    public boolean isComplete() {
        return false;
    }

    @Override
    public byte[] position() {
        Position known = base;
        Map<Integer, Long> next = new TreeMap<>(known.next());
        if (known.isKnown()) {
            partitions.forEach((number, partition) -> next.put(number, partition.next()));
        }
        stored = next;
        return new Position(known.topicId(), known.starts(), next).bytes();
    }

    @Override
    public void committed() {
        // Until the topic is known to be the same, the offsets may be those of another one.
        if (isListed) {
            group.ifPresent(offsets -> offsets.offer(stored));
        }
    }

    @Override
    public void close() {
        surveying.stop();
        fetching.stop();
        budget.close();
        group.ifPresent(GroupOffsets::stop);
    }
}
