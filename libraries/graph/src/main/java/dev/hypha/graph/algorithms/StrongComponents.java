package dev.hypha.graph.algorithms;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.Superstep;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.edges.LongIndex;
import java.io.IOException;
import java.util.List;
import java.util.stream.StreamSupport;

/// Strongly connected components: vertices that reach each other along the direction of edges. Each component is
/// identified by its smallest id.
///
/// Three phases repeat until all vertices have a component (Orzan, 2004). Vertices without incoming or outgoing edges
/// are trimmed. Then the id with the smallest hash spreads forwards. A vertex that has kept its own id is a root. It
/// collects, backwards, those that have got its id, and they pass on their smallest id in the same messages. Each
/// superstep goes one edge further, so long paths take many.
///
/// If the smallest id itself spread, a chain of components with rising ids would have only one root in each round.
public record StrongComponents() implements VertexProgram<StrongComponents.State, StrongComponents.Message> {
    // The aggregators.
    private static final int PHASE = 0;
    private static final int SENDERS = 1;

    // The messages of trimming.
    private static final Message PREDECESSOR_IS_DONE = new Message(0, 0);
    private static final Message SUCCESSOR_IS_DONE = new Message(1, 0);

    private enum Phase {
        TRIM,
        FORWARD,
        BACKWARD
    }

    private enum Status {
        OPEN,

        /// The vertex belongs to the component of its root, and its neighbours still count it as open.
        FOUND,

        DONE
    }

    private static final Phase[] PHASES = Phase.values();

    /// What a vertex knows while the program runs. Results have only the component.
    public static final class State {
        private Status status = Status.OPEN;
        private long root;
        private long smallest;
        private int openPredecessors;
        private int openSuccessors;
        private long[] predecessors = {};

        private State() {}
    }

    /// What a vertex tells a neighbour.
    ///
    /// @param id the sender's root; in the first superstep its own id, and while trimming the side on which it lies
    /// @param smallest while collecting, the smallest id that the sender knows in its component
    public record Message(long id, long smallest) {}

    private static final ValueType<Message> MESSAGE_TYPE = new ValueType<>() {
        @Override
        public void write(Message message, ColumnWriter out) throws IOException, InterruptedException {
            out.writeLong(message.id);
            out.writeLong(message.smallest);
        }

        @Override
        public Message read(ColumnReader in) throws IOException, InterruptedException {
            return new Message(in.readLong(), in.readLong());
        }
    };

    private static final ValueType<State> TYPE = new ValueType<>() {
        @Override
        @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the checkpoints' format
        public void write(State state, ColumnWriter out) throws IOException, InterruptedException {
            out.writeInt(state.status.ordinal());
            out.writeLong(state.root);
            out.writeLong(state.smallest);
            out.writeInt(state.openPredecessors);
            out.writeInt(state.openSuccessors);
            ValueType.LONGS.write(state.predecessors, out);
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // likewise
        public State read(ColumnReader in) throws IOException, InterruptedException {
            State state = new State();
            state.status = Status.values()[in.readCount(Status.DONE.ordinal())];
            state.root = in.readLong();
            state.smallest = in.readLong();
            state.openPredecessors = in.readInt();
            state.openSuccessors = in.readInt();
            state.predecessors = ValueType.LONGS.read(in);
            return state;
        }
    };

    @Override
    public ValueType<State> valueType() {
        return TYPE;
    }

    @Override
    public ValueType<Message> messageType() {
        return MESSAGE_TYPE;
    }

    @Override
    public List<Aggregator> aggregators() {
        return List.of(Aggregator.MAX, Aggregator.SUM);
    }

    @Override
    public int superstepsMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public State initial(Superstep superstep, int vertex) {
        State state = new State();
        state.smallest = superstep.id(vertex);
        return state;
    }

    @Override
    public void compute(Vertex<State, Message> vertex, Iterable<Message> messages) {
        State state = vertex.value();
        Superstep superstep = vertex.superstep();
        if (superstep.number() == 1) {
            vertex.sendToNeighbours(new Message(vertex.id(), 0));
            return;
        } else if (state.status == Status.DONE) {
            vertex.halt();
            return;
        } else if (superstep.number() == 2) {
            state.predecessors = StreamSupport.stream(messages.spliterator(), false)
                    .mapToLong(Message::id)
                    .toArray();
            state.openPredecessors = state.predecessors.length;
            state.openSuccessors = vertex.outDegree();
        }
        // A phase ends with a superstep in which nothing is sent.
        boolean begins = superstep.aggregated(SENDERS) == 0;
        int number =
                superstep.number() == 2 ? 0 : ((int) superstep.aggregated(PHASE) + (begins ? 1 : 0)) % PHASES.length;
        boolean hasSent = switch (PHASES[number]) {
            case TRIM -> trim(vertex, superstep.number() == 2 ? List.of() : messages);
            case FORWARD -> spread(vertex, messages, begins);
            case BACKWARD -> collect(vertex, messages);
        };
        superstep.aggregate(PHASE, number);
        superstep.aggregate(SENDERS, hasSent ? 1 : 0);
    }

    private static boolean trim(Vertex<State, Message> vertex, Iterable<Message> messages) {
        State state = vertex.value();
        if (state.status == Status.OPEN) {
            for (Message message : messages) {
                state.openPredecessors -= message.equals(PREDECESSOR_IS_DONE) ? 1 : 0;
                state.openSuccessors -= message.equals(SUCCESSOR_IS_DONE) ? 1 : 0;
            }
            if (state.openPredecessors > 0 && state.openSuccessors > 0) {
                return false;
            }
        }
        for (int edge = 0; edge < vertex.outDegree(); edge++) {
            vertex.send(vertex.neighbour(edge), PREDECESSOR_IS_DONE);
        }
        sendBackwards(vertex, SUCCESSOR_IS_DONE);
        state.status = Status.DONE;
        state.predecessors = new long[0];
        vertex.halt();
        return true;
    }

    private static boolean spread(Vertex<State, Message> vertex, Iterable<Message> messages, boolean begins) {
        State state = vertex.value();
        long root = begins ? vertex.id() : state.root;
        for (Message message : messages) {
            // No two ids have the same hash.
            root = LongIndex.mix(message.id) < LongIndex.mix(root) ? message.id : root;
        }
        boolean sends = begins || root != state.root;
        if (sends) {
            state.root = root;
            vertex.sendToNeighbours(new Message(root, 0));
        }
        return sends;
    }

    private static boolean collect(Vertex<State, Message> vertex, Iterable<Message> messages) {
        State state = vertex.value();
        boolean reachesRoot = state.root == vertex.id();
        long smallest = state.smallest;
        for (Message message : messages) {
            if (message.id == state.root) {
                reachesRoot = true;
                smallest = Math.min(smallest, message.smallest);
            }
        }
        boolean sends = reachesRoot && (state.status == Status.OPEN || smallest < state.smallest);
        if (sends) {
            state.status = Status.FOUND;
            state.smallest = smallest;
            sendBackwards(vertex, new Message(state.root, smallest));
        }
        return sends;
    }

    private static void sendBackwards(Vertex<State, Message> vertex, Message message) {
        for (long predecessor : vertex.value().predecessors) {
            vertex.send(predecessor, message);
        }
    }

    @Override
    public Object result(State state, VertexIds ids) {
        return ids.idOf(state.smallest);
    }
}
