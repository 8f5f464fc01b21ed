package examples.streams;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.stream.*;
import java.math.BigDecimal;
import java.util.List;
import java.time.Duration;
import java.time.Instant;

/// The names that the examples of streams use without declaring them. Nothing here ever runs.
public abstract class Surroundings {
    protected StreamJob job;
    protected CheckpointStore store;
    protected Inputs in;
    protected Outputs out;
    protected dev.hypha.stream.kafka.KafkaCluster kafka;
    protected EventStream<String> alerts;
    protected EventStream<Count<String, Window>> counts;
    protected Windows<Window> minutes;
    protected long seed;
    protected EventStream<View> views;
    protected EventStream<Order> orders;
    protected EventStream<Customer> customers;

    protected KeyedStream<String, Result<String, Window, List<Long>>> edgesByMinute;

    protected abstract dev.hypha.graph.GraphSource graphOf(Result<String, Window, List<Long>> window);

    public record Order(long id, long user, BigDecimal price) {}

    public record Customer(long id, String city) {}

    /// Stands for a class that protoc has written.
    public static final class ViewMessage {
        public static com.google.protobuf.Descriptors.Descriptor getDescriptor() {
            throw new UnsupportedOperationException();
        }
    }

    @Event
    public record View(String page, long user, Instant at) {}

    public record ViewsByPage(Duration disorder) implements StreamProgram {
        @Override
        public void define(Inputs in, Outputs out) {}
    }

    public record ViewsByDay(Duration disorder) implements StreamProgram {
        @Override
        public void define(Inputs in, Outputs out) {}
    }
}
