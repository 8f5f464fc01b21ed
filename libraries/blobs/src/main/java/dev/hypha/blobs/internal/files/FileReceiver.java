package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier.Trouble;
import dev.hypha.core.internal.bridge.FileCarrier.Wire;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes the trees that arrive over one connection to the disk, on a thread of its own. Thread safe.
final class FileReceiver {
    private static final int ACK_STEP = FileSender.WINDOW / 8;

    /// Learns once, on the receiver's thread, what has become of a tree.
    interface Listener {
        /// Takes over the folder in which the tree lies under its name.
        void arrived(Path folder);

        void failed(Trouble why);

        /// Its call is no longer at this end.
        void withdrawn();
    }

    private static final class Transfer {
        final FileReference file;
        final Listener listener;

        // Made by the first entry.
        @Nullable
        Path folder;

        @Nullable
        IncomingTree tree;

        Transfer(FileReference file, Listener listener) {
            this.file = file;
            this.listener = listener;
        }
    }

    private final Wire wire;
    private final FileDisk disk;
    private final Executor thread;
    private final AtomicLong waitingCost = new AtomicLong();

    // Only for the thread.
    private final Map<Long, Transfer> open = new HashMap<>();
    private int unacknowledged;
    private boolean closed;

    FileReceiver(Wire wire, FileDisk disk) {
        this.wire = wire;
        this.disk = disk;
        this.thread = IdleThreads.serial("hypha-files-from-" + wire.peer());
    }

    /// Prepares for a tree, before its first part can arrive.
    void expect(long transfer, FileReference file, Listener listener) {
        thread.execute(() -> {
            if (closed || open.putIfAbsent(transfer, new Transfer(file, listener)) != null) {
                listener.failed(ended());
            }
        });
    }

    /// Takes a part from the event loop.
    void received(FileMessage.Part part) {
        if (waitingCost.addAndGet(part.cost()) > 2L * FileSender.WINDOW) {
            throw new WireException("HYP-WIRE-003 more FILE frames than their window allows");
        }
        thread.execute(() -> {
            try {
                write(part);
            } finally {
                acknowledge(part.cost());
            }
        });
    }

    private void acknowledge(int cost) {
        waitingCost.addAndGet(-cost);
        unacknowledged += cost;
        if (unacknowledged >= ACK_STEP) {
            wire.signal(new FileMessage.Ack(unacknowledged)::write);
            unacknowledged = 0;
        }
    }

    private void write(FileMessage.Part part) {
        @Nullable Transfer transfer = open.get(part.transfer());
        if (transfer == null) {
            return; // it was stopped
        }
        try {
            switch (part) {
                case FileMessage.Result _ -> disk.checkRoom(transfer.file);
                case FileMessage.Entry entry -> treeOf(transfer).begin(entry);
                case FileMessage.Data(var _, byte[] bytes) -> {
                    treeOf(transfer).write(bytes);
                    disk.received.add(bytes.length);
                }
                case FileMessage.End(long number, int checksum) -> end(number, transfer, checksum);
                case FileMessage.Failed(long number, String why) ->
                    discard(number, why.isEmpty() ? Listener::withdrawn : it -> it.failed(new Trouble(true, why)));
            }
        } catch (IOException | OutOfMemoryError e) {
            stopNow(part.transfer(), e instanceof Trouble trouble ? trouble : disk.trouble(transfer.file, e));
        }
    }

    private IncomingTree treeOf(Transfer transfer) throws IOException {
        if (transfer.tree == null) {
            Path folder = Files.createDirectory(disk.newPath());
            transfer.folder = folder;
            transfer.tree = new IncomingTree(FileTree.within(folder, transfer.file.name()), transfer.file.bytes());
        }
        return transfer.tree;
    }

    private void end(long number, Transfer transfer, int checksum) throws IOException {
        treeOf(transfer).end(checksum);
        open.remove(number);
        transfer.listener.arrived(Objects.requireNonNull(transfer.folder));
        wire.signal(new FileMessage.Done(number)::write);
    }

    /// Gives a tree up, unless it has arrived.
    void stop(long transfer, String why) {
        thread.execute(() -> stopNow(transfer, new Trouble(false, why)));
    }

    private void stopNow(long transfer, Trouble why) {
        wire.signal(new FileMessage.Stop(transfer, why.reason())::write);
        discard(transfer, listener -> listener.failed(why));
    }

    private void discard(long number, Consumer<Listener> telling) {
        @Nullable Transfer transfer = open.remove(number);
        if (transfer == null) {
            return;
        }
        try {
            if (transfer.tree != null) {
                transfer.tree.close();
            }
        } catch (IOException e) {
            // Nothing of it is needed.
        }
        if (transfer.folder != null) {
            TemporaryFolder.delete(transfer.folder);
        }
        telling.accept(transfer.listener);
    }

    void close() {
        thread.execute(() -> {
            closed = true;
            List.copyOf(open.keySet()).forEach(each -> discard(each, listener -> listener.failed(ended())));
        });
    }

    private Trouble ended() {
        return new Trouble(false, "the connection to " + wire.peer() + " has ended");
    }
}
