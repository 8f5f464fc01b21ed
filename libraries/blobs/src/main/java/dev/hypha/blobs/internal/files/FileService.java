package dev.hypha.blobs.internal.files;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.NodeService;
import dev.hypha.core.internal.bridge.FileCarrier;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// The [FileCarrier] of one node.
public final class FileService implements NodeService, FileCarrier {
    private final NodeId node;
    private final CommonFolders common;
    private final CommonResults results;
    private final StoreServers servers;
    private final BucketResults objects;
    private final FileDisk disk;
    private final InputStore store;

    /// Creates nothing on the disk yet.
    ///
    /// @param parent the folder in which it makes its own
    /// @param limit the most room for the arguments of calls
    public FileService(NodeInfo node, Path parent, long limit, CommonPlaces places) {
        this.node = node.id();
        this.common = new CommonFolders(places.folders());
        this.servers = places.servers();
        this.objects = new BucketResults(places.bucket());
        // Nothing would delete the folder of a killed worker, whose successor may run on another machine.
        this.results = new CommonResults(node.runsCalls() ? List.of() : this.common.all());
        this.disk = new FileDisk(node.id(), parent);
        this.store = new InputStore(disk, limit);
    }

    /// How many bytes of files have arrived.
    public long received() {
        return disk.received.sum();
    }

    @Override
    public End callerEnd(Wire wire, LongFunction<Optional<Spawned>> calls) {
        return new CallerFiles(
                wire, disk, new CommonOffers(wire, common, results), new BucketOffers(wire, objects), calls);
    }

    @Override
    public CalleeEnd calleeEnd(Wire wire) {
        return new CalleeFiles(wire, disk, store, node, common, servers);
    }

    @Override
    public Optional<Path> commonNameOf(Path file) {
        return common.nameOf(file);
    }

    @Override
    public void deleteObjects() {
        objects.closeAtExit();
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {
        store.close();
        disk.close();
        results.close();
        objects.close();
    }
}
