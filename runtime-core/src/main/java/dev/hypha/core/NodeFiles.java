package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.core.internal.code.Isolation;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the files of a node's calls share: their carrier, and the folders of attempts. Nothing exists before its first
/// use. Thread safe.
final class NodeFiles {
    private final NodeId node;
    private final ValueCodec values;
    private final Supplier<Optional<NodeService>> service;
    private final TemporaryFolder folders = new TemporaryFolder(LocalDisk::defaultFolder, TaskFolder.FOLDERS);
    private @Nullable ExecutorService decoder;
    private FileCarrier.@Nullable CalleeEnd ownEnd;

    /// @param service finds the carrier
    NodeFiles(NodeId node, ValueCodec values, Supplier<Optional<NodeService>> service) {
        this.node = node;
        this.values = values;
        this.service = service;
    }

    /// Returns the carrier.
    ///
    /// @throws CallRefusedException if the node has none
    FileCarrier carrier() {
        return service.get()
                .map(FileCarrier.class::cast)
                .orElseThrow(() -> new CallRefusedException(new Failure.NotStarted("HYP-FILE-004 node " + node
                        + " cannot carry a DataFile; add dev.hypha:blobs to its class path")));
    }

    Optional<Path> commonNameOf(Path file) {
        return service.get().flatMap(it -> ((FileCarrier) it).commonNameOf(file));
    }

    TaskFolder newFolder() throws IOException {
        return new TaskFolder(folders.newPath());
    }

    /// The thread that decodes the arguments of waiting calls, to find their files.
    synchronized ExecutorService decoder() {
        if (decoder == null) {
            decoder = IdleThreads.serial("hypha-files-decoder");
        }
        return decoder;
    }

    /// The end for the calls that this node has spawned itself. Their files are copied as those of any other.
    synchronized FileCarrier.CalleeEnd ownEnd(LongFunction<Optional<FileCarrier.Spawned>> calls) {
        if (ownEnd == null) {
            OwnWire toCallee = new OwnWire();
            OwnWire toCaller = new OwnWire();
            toCaller.other = carrier().callerEnd(toCallee, calls);
            ownEnd = carrier().calleeEnd(toCaller);
            toCallee.other = ownEnd;
        }
        return ownEnd;
    }

    private final class OwnWire implements FileCarrier.Wire {
        volatile FileCarrier.@Nullable End other;

        @Override
        public NodeId peer() {
            return node;
        }

        @Override
        public boolean peerKnowsCommonFolders() {
            return true;
        }

        /// A node needs no address from itself.
        @Override
        public boolean peerKnowsAddresses() {
            return false;
        }

        @Override
        public void signal(Consumer<WireWriter> message) {
            WireWriter out = Isolation.writer(values);
            message.accept(out);
            Objects.requireNonNull(other)
                    .received(new WireReader(values, out.buffer().flip()));
        }

        @Override
        public void send(Consumer<WireWriter> message, Runnable whenGone) {
            signal(message);
            whenGone.run();
        }
    }

    void close() {
        folders.close();
    }
}
