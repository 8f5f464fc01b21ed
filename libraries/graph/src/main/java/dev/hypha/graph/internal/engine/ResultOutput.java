package dev.hypha.graph.internal.engine;

import dev.hypha.graph.FileSink;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.ResultRow;
import dev.hypha.graph.ValueType;
import dev.hypha.graph.VertexIds;
import dev.hypha.graph.VertexProgram;
import dev.hypha.graph.internal.BucketSink;
import dev.hypha.graph.internal.LineWriter;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.ResultLines;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.Interruption;
import dev.hypha.graph.internal.edges.NumberMail;
import dev.hypha.graph.internal.shards.Shard;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Passes the values of a worker's vertices to the sink, with their ids and in the form that the program gives them.
final class ResultOutput {
    private final GraphSink sink;
    private final GraphProgram program;
    private final VertexIds ids;
    private final boolean hasTextIds;

    ResultOutput(GraphSink sink, GraphProgram program, VertexIds ids) {
        this.sink = sink;
        this.program = program;
        this.ids = ids;
        this.hasTextIds = !ids.equals(VertexIds.NUMBERS);
    }

    /// Needs all workers, unless some are of an older release.
    void write(Shard shard, Worker.Run run, Links links) throws IOException {
        Assignment assignment = shard.topology.assignment();
        boolean hasPublished = false;
        for (int partition : assignment.mine()) {
            Interruption.check();
            GraphSink.Part part = new GraphSink.Part(run.job(), run.name(), partition, assignment.partitions());
            try (GraphSink.Writer out = sink.open(part)) {
                shard.emit(partition, hasTextIds || program instanceof VertexProgram ? new Converter(out) : out);
                out.complete();
                hasPublished |= out instanceof LineWriter lines && lines.hasPublished();
            } catch (IOException e) {
                throw new GraphException(Kind.SINK, "partition " + partition + " cannot be written", e);
            }
        }
        if ((sink instanceof FileSink || sink instanceof BucketSink)
                && !run.hasOlderWorkers()
                && NumberMail.gather(links, assignment, hasPublished ? 1 : 0).stream()
                        .allMatch(each -> each[0] == 0)) {
            throw new GraphException(
                    Kind.SINK,
                    "all parts were written, but no worker has found them all, so none is published; see whether"
                            + " something deletes the sink's folder " + ResultLines.STAGING + ", and resume the job");
        }
    }

    private final class Converter implements GraphSink.Writer {
        private final GraphSink.Writer out;

        Converter(GraphSink.Writer out) {
            this.out = out;
        }

        @Override
        @SuppressWarnings("NullAway") // sinks have always got the null values of programs
        public void write(long vertex, Object value) throws IOException {
            Object result = program instanceof VertexProgram<?, ?> own ? resultOf(own, value) : idOrNumber(value);
            if (hasTextIds) {
                out.write((String) ids.idOf(vertex), result);
            } else {
                out.write(vertex, result);
            }
        }

        private @Nullable Object idOrNumber(Object value) {
            if (program.valuesAreVertices() && value instanceof Long number) {
                return number == LongRelaxation.UNREACHED ? null : ids.idOf(number);
            }
            return value;
        }

        @SuppressWarnings({"unchecked", "ReferenceEquality"}) // the value is the program's, and so is its result
        private <V> @Nullable Object resultOf(VertexProgram<V, ?> own, Object value) {
            Object result = own.result((V) value, ids);
            ValueType<V> type = own.valueType();
            // A program that never leaves its process may have no type.
            return result == value && result != null && type != null && out instanceof LineWriter
                    ? textOrRow(type, (V) value)
                    : result;
        }

        private static <V> Object textOrRow(ValueType<V> type, V value) {
            return value instanceof ResultRow row ? row : type.toResultText(value);
        }

        @Override
        public void complete() {
            throw new UnsupportedOperationException("shards only write");
        }

        @Override
        public void close() {
            throw new UnsupportedOperationException("shards only write");
        }
    }
}
