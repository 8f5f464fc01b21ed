package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.Rows;
import dev.hypha.graph.internal.edges.Topology;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Runs a [VertexProgram]. A message to all neighbours is one reference in a column, which they read; messages to
/// single vertices are in a linked list for each receiver.
final class ObjectShard<V, M> extends Shard {
    private static final int END = -1;

    private final VertexProgram<V, M> program;
    private final ValueType<V> valueType;
    private final ValueType<M> messageType;
    private final @Nullable BinaryOperator<M> combiner;
    private final Rows.Cursor collected;
    private final V[] values;
    private final BitSet halted = new BitSet();

    /// The messages to all neighbours of the previous superstep, and those of the current one.
    private @Nullable M[] previousBroadcasts;
    private @Nullable M[] broadcasts;

    /// Messages to single vertices, by the partition of the sender: of the previous superstep, and of the current
    /// one.
    private AddressedMessages<M>[] posted;
    private AddressedMessages<M>[] written;
    private final AddressedMessages<M>[] arrived;
    private final Inbox<M> inbox;
    private final ActiveVertex<V, M> active;
    private long sent;
    private long messages;

    @SuppressWarnings("unchecked") // arrays of type variables
    ObjectShard(Topology topology, VertexProgram<V, M> program) {
        super(topology, program);
        this.program = program;
        this.valueType = program.valueType();
        this.messageType = program.messageType();
        this.combiner = program.combiner().orElse(null);
        this.collected = topology.collected().cursor();
        this.values = (V[]) new Object[topology.size()];
        this.previousBroadcasts = (M[]) new Object[topology.size()];
        this.broadcasts = (M[]) new Object[topology.size()];
        this.posted = AddressedMessages.array(topology.assignment().partitions());
        this.written = AddressedMessages.array(topology.assignment().partitions());
        this.arrived = AddressedMessages.array(topology.assignment().workers());
        this.inbox = new Inbox<>(topology.size());
        this.active = new ActiveVertex<>(this);
    }

    V value(int vertex) {
        return values[vertex];
    }

    void value(int vertex, V value) {
        values[vertex] = value;
    }

    void sendToNeighbours(int vertex, M message) {
        sent += broadcasts[vertex] == null ? 1 : 0;
        broadcasts[vertex] = message;
    }

    void sendTo(int partition, long id, M message) {
        sent++;
        written[partition].add(id, message);
    }

    void halt(int vertex) {
        halted.set(vertex);
    }

    @Override
    public long initialize() {
        eachBlock((from, to) -> {
            for (int vertex = from; vertex < to; vertex++) {
                values[vertex] = program.initial(step, vertex);
            }
        });
        return topology.vertices();
    }

    @Override
    public void prepare() {
        @Nullable M[] latest = broadcasts;
        broadcasts = previousBroadcasts;
        previousBroadcasts = latest;
        Arrays.fill(broadcasts, null);
        AddressedMessages<M>[] mail = written;
        written = posted;
        posted = mail;
        for (int i = 0; i < written.length; i++) {
            written[i].clear();
        }
    }

    @Override
    public void send(int worker, ColumnWriter out) throws IOException, InterruptedException {
        int[] exports = exports(worker);
        for (int i = 0; i < exports.length; i++) {
            M message = previousBroadcasts[exports[i]];
            if (message != null) {
                out.writeInt(i);
                messageType.write(message, out);
            }
        }
        out.writeInt(END);
        for (AddressedMessages<M> mail : posted) {
            for (int i = 0; i < mail.size(); i++) {
                if (topology.assignment().owners().get(topology.partitionOf(mail.id(i))) == worker) {
                    out.writeInt(1);
                    out.writeLong(mail.id(i));
                    messageType.write(mail.message(i), out);
                }
            }
        }
        out.writeInt(END);
        access().flush(out);
    }

    @Override
    public void receive(int worker, ColumnReader in) throws IOException, InterruptedException {
        int[] mirrors = mirrors(worker);
        for (int i = in.readInt(); i != END; i = in.readInt()) {
            if (i < 0 || i >= mirrors.length) {
                throw new IOException("a mirror from 0 to " + (mirrors.length - 1) + " is expected, was " + i);
            }
            previousBroadcasts[mirrors[i]] = messageType.read(in);
        }
        AddressedMessages<M> mail = arrived[worker];
        while (in.readInt() != END) {
            mail.add(in.readLong(), messageType.read(in));
        }
    }

    @Override
    public long compute() {
        sort();
        sent = 0;
        messages = 0;
        long awake = 0;
        for (int partition : partitions()) {
            step.enter(partition);
            active.enter(partition);
            for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
                awake += compute(vertex) ? 1 : 0;
            }
        }
        return awake + sent;
    }

    private void sort() {
        inbox.clear();
        for (AddressedMessages<M> mail : posted) {
            for (int i = 0; i < mail.size(); i++) {
                if (topology.assignment().isMine(topology.partitionOf(mail.id(i)))) {
                    inbox.add(here(mail.id(i)), mail.message(i));
                }
            }
        }
        for (AddressedMessages<M> mail : arrived) {
            for (int i = 0; i < mail.size(); i++) {
                inbox.add(here(mail.id(i)), mail.message(i));
            }
            mail.clear();
        }
    }

    /// @return whether the vertex stays active
    private boolean compute(int vertex) {
        Interruption.check(); // each time, because a vertex with many messages may take long
        Messages<M> mine = active.messages();
        mine.open(collected.at(vertex), previousBroadcasts, inbox, vertex);
        if (halted.get(vertex)) {
            if (!mine.hasNext()) {
                return false;
            }
            halted.clear(vertex);
        }
        if (combiner != null) {
            mine.combine(combiner);
        }
        active.at(vertex);
        program.compute(active, mine.once());
        messages += mine.count();
        return !halted.get(vertex);
    }

    @Override
    public long messages() {
        return messages;
    }

    @Override
    public void save(int partition, ColumnWriter out) throws IOException, InterruptedException {
        for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
            M message = broadcasts[vertex];
            out.writeInt((halted.get(vertex) ? 1 : 0) | (message != null ? 2 : 0));
            valueType.write(values[vertex], out);
            if (message != null) {
                messageType.write(message, out);
            }
        }
        AddressedMessages<M> mail = written[partition];
        out.writeInt(mail.size());
        for (int i = 0; i < mail.size(); i++) {
            out.writeLong(mail.id(i));
            messageType.write(mail.message(i), out);
        }
    }

    @Override
    public void restore(int partition, ColumnReader in) throws IOException, InterruptedException {
        for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
            int flags = in.readCount(3);
            halted.set(vertex, (flags & 1) != 0);
            values[vertex] = valueType.read(in);
            broadcasts[vertex] = (flags & 2) != 0 ? messageType.read(in) : null;
        }
        written[partition].clear(); // remove the messages of a previous attempt, which the store has interrupted
        for (int count = in.readCount(Integer.MAX_VALUE); count > 0; count--) {
            written[partition].add(in.readLong(), messageType.read(in));
        }
    }

    @Override
    public void emit(int partition, GraphSink.Writer out) throws IOException {
        for (int vertex = topology.start(partition); vertex < topology.end(partition); vertex++) {
            out.write(topology.id(vertex), values[vertex]);
        }
    }
}
