package dev.hypha.blobs.internal.files;

import dev.hypha.NodeId;
import dev.hypha.core.NodeService;
import dev.hypha.core.internal.bridge.FileCarrier;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/// The [FileCarrier] of one node.
public final class FileService implements NodeService, FileCarrier {
    private final FileDisk disk;
    private final InputStore store;

    /// Creates nothing on the disk yet.
    ///
    /// @param parent the folder in which it makes its own
    /// @param limit the most room for the arguments of calls
    public FileService(NodeId node, Path parent, long limit) {
        this.disk = new FileDisk(node, parent);
        this.store = new InputStore(disk, limit);
    }

    /// How many bytes of files have arrived.
    public long received() {
        return disk.received.sum();
    }

    @Override
    public End callerEnd(Wire wire, LongFunction<Optional<Spawned>> calls) {
        return new CallerFiles(wire, disk, calls);
    }

    @Override
    public CalleeEnd calleeEnd(Wire wire) {
        return new CalleeFiles(wire, disk, store);
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {
        store.close();
        disk.close();
    }
}
