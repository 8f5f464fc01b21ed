package dev.hypha.graph.internal.cluster;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.internal.BucketSink;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.edges.BucketEdges;
import dev.hypha.graph.internal.edges.TextIdFiles;
import dev.hypha.jobs.internal.JobCheck;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobUser;
import dev.hypha.spi.internal.ObjectStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// Checks the buckets of a job on a worker, because its client may have no keys.
public final class BucketFunctions {
    private BucketFunctions() {}

    /// Returns the job with the versions of the objects that it reads, so that all workers read the same ones.
    ///
    /// @throws GraphException if a bucket cannot be used
    public static JobSpec pinned(DistributedRuntime runtime, JobSpec spec) throws InterruptedException {
        if (!(TextIdFiles.filesOf(access().source(spec)) instanceof BucketEdges)
                && !(access().sink(spec) instanceof BucketSink)) {
            return spec;
        }
        try {
            JobUser.admitCheck(runtime, GraphKind.GRAPH, new GraphPlan(spec).paths());
            Map<String, String> source = JobCheck.DEFAULT.run(
                    runtime, BucketFunctionsCalls.check(spec).on(GraphKind.GRAPH.workers(new GraphPlan(spec))));
            return new JobSpec(
                    spec.name(),
                    source,
                    spec.schema(),
                    spec.algorithm(),
                    spec.parameters(),
                    spec.sink(),
                    spec.execution(),
                    spec.checkpoint(),
                    spec.state());
        } catch (JobException e) {
            throw GraphMaster.translated(e);
        } catch (CallFailedException e) {
            String message = e.failure().message();
            throw Failures.of(message.substring(Math.max(0, message.indexOf("HYP-GRAPH-"))));
        }
    }

    /// Returns the section `source`.
    @DistributedFunction(name = "dev.hypha.graph.check-buckets", idempotent = true)
    static Map<String, String> check(JobSpec spec) {
        JobFunctions.request().admitCheck(new GraphPlan(spec).paths());
        Map<String, String> source = new HashMap<>(spec.source());
        try {
            ObjectStore store = ObjectStore.get();
            if (TextIdFiles.filesOf(access().source(spec)) instanceof BucketEdges edges) {
                store.checkReading(edges.paths().getFirst());
                source.put(BucketEdges.ETAGS, String.join(" ", edges.currentEtags()));
            }
            if (access().sink(spec) instanceof BucketSink sink) {
                store.checkWriting(sink.prefix());
                int unusedCount = sink.ownParts(store);
            }
            if (spec.checkpoint().every() > 0) {
                CheckpointStores.open(
                                spec.checkpoint().store(), spec.checkpoint().options())
                        .close();
            }
            return source;
        } catch (IOException | CheckpointException e) {
            throw new GraphException(GraphException.Kind.SPECIFICATION, "the job cannot start: " + e.getMessage());
        }
    }
}
