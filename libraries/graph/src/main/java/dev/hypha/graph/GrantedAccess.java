package dev.hypha.graph;

import dev.hypha.graph.internal.Batches;
import dev.hypha.graph.internal.EngineAccess;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// Gives the engine access to the non-public parts of this package, and nobody else. [EngineAccess] loads it by its
/// name.
final class GrantedAccess extends EngineAccess {
    @Override
    public GraphSource source(JobSpec spec) {
        return spec.openSource();
    }

    @Override
    public JobSpec storedJob(String json) {
        return JobFile.parse("the stored job", json);
    }

    @Override
    public GraphProgram program(JobSpec spec, VertexIds ids, Consumer<String> warnings) {
        return spec.openProgram(ids, warnings);
    }

    @Override
    public List<String> namesakes(JobSpec spec) {
        return Namesakes.of(spec);
    }

    @Override
    public GraphSink sink(JobSpec spec) {
        return spec.openSink();
    }

    @Override
    public int supersteps(ExecutionPlan plan) {
        return plan.supersteps();
    }

    @Override
    public ColumnWriter writer(Batches.Sink sink) {
        return new ColumnWriter(sink);
    }

    @Override
    public ColumnWriter writerInto(Batches.Taker taker) {
        return ColumnWriter.into(taker);
    }

    @Override
    public void flush(ColumnWriter out) throws IOException, InterruptedException {
        out.flush();
    }

    @Override
    public long bytes(ColumnWriter out) {
        return out.bytes();
    }

    @Override
    public void write(ColumnWriter out, long[] values, int[] positions) throws IOException, InterruptedException {
        out.writeLongs(values, positions);
    }

    @Override
    public void write(ColumnWriter out, double[] values, int[] positions) throws IOException, InterruptedException {
        out.writeDoubles(values, positions);
    }

    @Override
    public void write(ColumnWriter out, long[] values, int from, int to) throws IOException, InterruptedException {
        out.writeLongs(values, from, to);
    }

    @Override
    public void write(ColumnWriter out, double[] values, int from, int to) throws IOException, InterruptedException {
        out.writeDoubles(values, from, to);
    }

    @Override
    public ColumnReader reader(Batches.Source source) {
        return new ColumnReader(source);
    }

    @Override
    public ColumnReader readerFrom(Batches.Giver giver) {
        return ColumnReader.from(giver);
    }

    @Override
    public void read(ColumnReader in, long[] values, int[] positions) throws IOException, InterruptedException {
        in.readLongs(values, positions);
    }

    @Override
    public void read(ColumnReader in, double[] values, int[] positions) throws IOException, InterruptedException {
        in.readDoubles(values, positions);
    }

    @Override
    public void read(ColumnReader in, long[] values, int from, int to) throws IOException, InterruptedException {
        in.readLongs(values, from, to);
    }

    @Override
    public void read(ColumnReader in, double[] values, int from, int to) throws IOException, InterruptedException {
        in.readDoubles(values, from, to);
    }
}
