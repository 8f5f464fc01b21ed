package dev.hypha.graph.internal;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSink;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.VertexIds;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.function.Consumer;

/// The access that the engine has to public types, and programs do not have.
///
/// In Java a package cannot give another one access to its non-public members. So `dev.hypha.graph` implements this
/// class, and keeps the methods behind it non-public; the just-in-time compiler calls them as directly as if they were
/// public.
public abstract class EngineAccess {
    /// Loaded by name, so that no public type has to refer to the engine in order to hand it over.
    private static final String IMPLEMENTATION = "dev.hypha.graph.GrantedAccess";

    /// For the one implementation.
    protected EngineAccess() {}

    /// Separate from the enclosing class, which must be initialized before its subclass.
    private static final class Holder {
        private static final EngineAccess ACCESS = load();

        private static EngineAccess load() {
            try {
                Constructor<? extends EngineAccess> constructor = Class.forName(IMPLEMENTATION)
                        .asSubclass(EngineAccess.class)
                        .getDeclaredConstructor();
                constructor.setAccessible(true);
                return constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the jar of graph jobs lacks " + IMPLEMENTATION, e);
            }
        }
    }

    /// The one implementation.
    public static EngineAccess access() {
        return Holder.ACCESS;
    }

    /// Reads a job that was accepted before, perhaps by an earlier release.
    public abstract JobSpec storedJob(String json);

    /// Opens the graph of a job.
    public abstract GraphSource source(JobSpec spec);

    /// Creates the program of a job.
    public abstract GraphProgram program(JobSpec spec, VertexIds ids, Consumer<String> warnings);

    /// Warns of each provider that a job may mean, and does not get.
    public abstract List<String> namesakes(JobSpec spec);

    /// Opens the destination of a job's results.
    public abstract GraphSink sink(JobSpec spec);

    /// The maximum number of supersteps of a plan.
    public abstract int supersteps(ExecutionPlan plan);

    /// A writer to a sink.
    public abstract ColumnWriter writer(Batches.Sink sink);

    /// A writer that passes its full buffers on.
    public abstract ColumnWriter writerInto(Batches.Taker taker);

    /// Passes on everything that was written so far.
    public abstract void flush(ColumnWriter out) throws IOException, InterruptedException;

    /// The number of bytes that were passed on.
    public abstract long bytes(ColumnWriter out);

    /// Writes the values at the given positions.
    public abstract void write(ColumnWriter out, long[] values, int[] positions)
            throws IOException, InterruptedException;

    /// Writes the values at the given positions.
    public abstract void write(ColumnWriter out, double[] values, int[] positions)
            throws IOException, InterruptedException;

    /// Writes the values of a range.
    public abstract void write(ColumnWriter out, long[] values, int from, int to)
            throws IOException, InterruptedException;

    /// Writes the values of a range.
    public abstract void write(ColumnWriter out, double[] values, int from, int to)
            throws IOException, InterruptedException;

    /// A reader of a source.
    public abstract ColumnReader reader(Batches.Source source);

    /// A reader of the buffers that `giver` supplies.
    public abstract ColumnReader readerFrom(Batches.Giver giver);

    /// Reads one value into each of the given positions.
    public abstract void read(ColumnReader in, long[] values, int[] positions) throws IOException, InterruptedException;

    /// Reads one value into each of the given positions.
    public abstract void read(ColumnReader in, double[] values, int[] positions)
            throws IOException, InterruptedException;

    /// Reads the values of a range.
    public abstract void read(ColumnReader in, long[] values, int from, int to)
            throws IOException, InterruptedException;

    /// Reads the values of a range.
    public abstract void read(ColumnReader in, double[] values, int from, int to)
            throws IOException, InterruptedException;
}
