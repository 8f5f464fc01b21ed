package dev.hypha.graph.algorithms;

import dev.hypha.graph.Aggregator;
import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.Superstep;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.VertexProgram;
import java.io.IOException;
import java.util.List;
import java.util.stream.StreamSupport;

/// Strongly connected components: vertices that reach each other along the direction of edges. Each component is
/// identified by its smallest id.
///
/// Three phases repeat until all vertices have a component (Orzan, 2004). Vertices without incoming or outgoing edges
/// are trimmed. Then the smallest id spreads forwards. A vertex that has kept its own id collects, backwards, those
/// that have got it. Each superstep goes one edge further, so long paths take many.
public record StrongComponents() implements VertexProgram<StrongComponents.State, Long> {
    // The aggregators.
    private static final int PHASE = 0;
    private static final int SENDERS = 1;

    // The messages of trimming.
    private static final long PREDECESSOR_IS_DONE = 0;
    private static final long SUCCESSOR_IS_DONE = 1;

    private enum Phase {
        TRIM,
        FORWARD,
        BACKWARD
    }

    private enum Status {
        OPEN,

        /// The vertex has its component, and its neighbours do not know that yet.
        FOUND,

        DONE
    }

    private static final Phase[] PHASES = Phase.values();

    /// What a vertex knows while the program runs. Results have only the component.
    public static final class State {
        private Status status = Status.OPEN;
        private long label;
        private int openPredecessors;
        private int openSuccessors;
        private long[] predecessors = {};

        private State() {}
    }

    private static final ValueType<State> TYPE = new ValueType<>() {
        @Override
        @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the checkpoints' format
        public void write(State state, ColumnWriter out) throws IOException, InterruptedException {
            out.writeInt(state.status.ordinal());
            out.writeLong(state.label);
            out.writeInt(state.openPredecessors);
            out.writeInt(state.openSuccessors);
            ValueType.LONGS.write(state.predecessors, out);
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // likewise
        public State read(ColumnReader in) throws IOException, InterruptedException {
            State state = new State();
            state.status = Status.values()[in.readCount(Status.DONE.ordinal())];
            state.label = in.readLong();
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
    public ValueType<Long> messageType() {
        return ValueType.LONG;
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
        state.label = superstep.id(vertex);
        return state;
    }

    @Override
    public void compute(Vertex<State, Long> vertex, Iterable<Long> messages) {
        State state = vertex.value();
        Superstep superstep = vertex.superstep();
        if (superstep.number() == 1) {
            vertex.sendToNeighbours(vertex.id());
            return;
        } else if (state.status == Status.DONE) {
            vertex.halt();
            return;
        } else if (superstep.number() == 2) {
            state.predecessors = StreamSupport.stream(messages.spliterator(), false)
                    .mapToLong(Long::longValue)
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

    private static boolean trim(Vertex<State, Long> vertex, Iterable<Long> messages) {
        State state = vertex.value();
        if (state.status == Status.OPEN) {
            for (long message : messages) {
                state.openPredecessors -= message == PREDECESSOR_IS_DONE ? 1 : 0;
                state.openSuccessors -= message == SUCCESSOR_IS_DONE ? 1 : 0;
            }
            if (state.openPredecessors > 0 && state.openSuccessors > 0) {
                return false;
            }
            state.label = vertex.id();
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

    private static boolean spread(Vertex<State, Long> vertex, Iterable<Long> messages, boolean begins) {
        State state = vertex.value();
        long least = begins ? vertex.id() : state.label;
        for (long label : messages) {
            least = Math.min(least, label);
        }
        boolean sends = begins || least < state.label;
        if (sends) {
            state.label = least;
            vertex.sendToNeighbours(least);
        }
        return sends;
    }

    private static boolean collect(Vertex<State, Long> vertex, Iterable<Long> messages) {
        State state = vertex.value();
        boolean reachesRoot = state.label == vertex.id();
        for (long label : messages) {
            reachesRoot |= label == state.label;
        }
        boolean sends = reachesRoot && state.status == Status.OPEN;
        if (sends) {
            state.status = Status.FOUND;
            sendBackwards(vertex, state.label);
        }
        return sends;
    }

    private static void sendBackwards(Vertex<State, Long> vertex, Long message) {
        for (long predecessor : vertex.value().predecessors) {
            vertex.send(predecessor, message);
        }
    }

    @Override
    public Object result(State state, VertexIds ids) {
        return ids.idOf(state.label);
    }
}
