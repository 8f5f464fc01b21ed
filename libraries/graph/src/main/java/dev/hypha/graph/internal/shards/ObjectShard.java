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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs a [VertexProgram]. A message to all neighbours is one reference in a column, which they read; messages to
/// single vertices are in a linked list for each receiver.
final class ObjectShard<V, M> extends Shard {
    private static final int END = -1;

    // The flags of a vertex in a checkpoint.
    private static final int HALTED = 1;
    private static final int BROADCASTS = 2;
    private static final int IS_NULL = 4;

    /// Other types write null themselves, if they can.
    private static final Set<ValueType<?>> WITHOUT_NULL = Set.of(ValueType.LONG, ValueType.DOUBLE, ValueType.LONGS);

    private final VertexProgram<V, M> program;
    private final ValueType<V> valueType;
    private final ValueType<M> messageType;
    private final @Nullable MessageCombiner<M> combiner;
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
    private @Nullable CombiningSender<M> sender;

    // Without broadcasts, a superstep reads no rows, and takes time only for the vertices that are awake.
    private volatile boolean hasPreviousBroadcasts;
    private boolean hasBroadcasts;

    private boolean hasReplacedBroadcast;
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
        this.combiner = program.combiner()
                .map(it -> new MessageCombiner<>(it, messageType))
                .orElse(null);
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
        if (broadcasts[vertex] == null) {
            sent++;
        } else {
            hasReplacedBroadcast = true;
        }
        hasBroadcasts = true;
        broadcasts[vertex] = message;
    }

    void sendTo(int partition, long id, M message) {
        sent++;
        if (combiner == null) {
            written[partition].add(id, message);
            return;
        }
        if (sender == null) {
            sender = new CombiningSender<>(combiner, written[partition]);
        }
        sender.send(id, message);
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
        if (hasPreviousBroadcasts) {
            Arrays.fill(broadcasts, null);
        }
        hasPreviousBroadcasts = hasBroadcasts;
        hasBroadcasts = false;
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
        for (int i = 0, count = hasPreviousBroadcasts ? exports.length : 0; i < count; i++) {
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
        int i = in.readInt();
        if (i != END) {
            hasPreviousBroadcasts = true;
        }
        for (; i != END; i = in.readInt()) {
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
        boolean readsRows = hasPreviousBroadcasts;
        for (int partition : partitions()) {
            step.enter(partition);
            active.enter(partition);
            int end = topology.end(partition);
            for (int at = next(topology.start(partition), readsRows); at < end; at = next(at + 1, readsRows)) {
                awake += compute(at, readsRows) ? 1 : 0;
            }
            sender = null;
        }
        warnOfLostMessages();
        return awake + sent;
    }

    private int next(int from, boolean includesHalted) {
        return includesHalted ? from : halted.nextClearBit(from);
    }

    private void warnOfLostMessages() {
        if (hasReplacedBroadcast) {
            step.warn(
                    "a vertex has called sendToNeighbours more than once in a superstep, and its neighbours get only the"
                            + " last message; to deliver all, use send for each neighbour");
        }
        if (active.messages().wasRepeated()) {
            step.warn(
                    "a vertex has begun a second loop over its messages, which is empty, as they can be read only once;"
                            + " copy them to a list first");
        }
    }

    /// Fills the inbox in the order of the senders' partitions. Workers have consecutive ranges of those.
    private void sort() {
        inbox.clear();
        for (int worker = 0; worker < arrived.length; worker++) {
            if (worker == topology.assignment().worker()) {
                for (AddressedMessages<M> mail : posted) {
                    deliver(mail);
                }
            } else {
                deliver(arrived[worker]);
                arrived[worker].clear();
            }
        }
    }

    private void deliver(AddressedMessages<M> mail) {
        for (int i = 0; i < mail.size(); i++) {
            if (topology.assignment().isMine(topology.partitionOf(mail.id(i)))) {
                int vertex = here(mail.id(i));
                inbox.add(vertex, mail.message(i));
                halted.clear(vertex);
            }
        }
    }

    private boolean compute(int vertex, boolean readsRows) {
        Interruption.check(); // each time, because a vertex with many messages may take long
        Messages<M> mine = active.messages();
        if (readsRows) {
            mine.open(collected.at(vertex), previousBroadcasts, inbox, vertex);
        } else {
            mine.open(inbox, vertex);
        }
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
            boolean isNull = values[vertex] == null && WITHOUT_NULL.contains(valueType);
            out.writeInt(
                    (halted.get(vertex) ? HALTED : 0) | (message != null ? BROADCASTS : 0) | (isNull ? IS_NULL : 0));
            if (!isNull) {
                valueType.write(values[vertex], out);
            }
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
            int flags = in.readCount(HALTED | BROADCASTS | IS_NULL);
            halted.set(vertex, (flags & HALTED) != 0);
            if ((flags & IS_NULL) == 0) {
                values[vertex] = valueType.read(in);
            }
            broadcasts[vertex] = (flags & BROADCASTS) != 0 ? messageType.read(in) : null;
            hasBroadcasts |= (flags & BROADCASTS) != 0;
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
