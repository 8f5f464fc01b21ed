package dev.hypha.blobs.internal.kept;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.core.internal.bridge.NodeBridge;

/// What pipelines and workers ask of a worker. They take only strings and bytes, which need no codec to start.
public final class PipelineFunctions {
    private static final String PREFIX = "dev.hypha.blobs.";

    private PipelineFunctions() {}

    /// Returns a piece of a file, as [ValueTransfer#piece] describes.
    @DistributedFunction(name = PREFIX + "read-value", idempotent = true)
    static byte[] readValue(String id, long offset) {
        return ValueTransfer.piece(service().store, id, offset);
    }

    /// Returns a [BucketPiece].
    @DistributedFunction(name = PREFIX + "read-bucket", idempotent = true)
    static byte[] readBucket(String ids, int bucket, long offset, int bytesMax) {
        return BucketPiece.read(
                service().store,
                node().calls().values(),
                Location.ids(ids),
                bucket,
                offset,
                Math.clamp(bytesMax, 1, Pieces.BYTES));
    }

    /// Renews values, and returns a bit for each that the worker has.
    @DistributedFunction(name = PREFIX + "keep-values", idempotent = true)
    public static byte[] keep(String ids) {
        return service().store.keep(Location.ids(ids)).toByteArray();
    }

    @DistributedFunction(name = PREFIX + "drop-values", idempotent = true)
    public static void drop(String ids) {
        Location.ids(ids).forEach(service().store::drop);
    }

    /// Stores a second copy.
    @DistributedFunction(name = PREFIX + "copy-value", idempotent = true)
    public static void copy(String key) {
        service().storeCopy(Location.parse(key));
    }

    private static NodeBridge node() {
        return NodeBridge.of(TaskContext.current().runtime());
    }

    private static PipelineService service() {
        return PipelineService.of(node());
    }
}
