package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier.Trouble;
import dev.hypha.core.internal.bridge.FileCarrier.Wire;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.IdleThreads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Sends trees over one connection, one after the other, so that the first call can start early. Thread safe.
final class FileSender {
    /// How much the receiver may have to keep in memory. It fills a link of 400 Mbit/s at a round trip of 80 ms.
    static final int WINDOW = 4 << 20;

    /// One frame, without chunks.
    private static final int PIECE_BYTES = 63 << 10;

    /// Calls and outcomes wait behind what the connection has not written yet.
    private static final int UNWRITTEN_MAX = 256 << 10;

    private final Wire wire;
    private final Executor thread;
    private final Map<Long, CompletableFuture<Void>> open = new ConcurrentHashMap<>();
    private long unacknowledged;
    private long unwritten;
    private volatile boolean closed;

    FileSender(Wire wire) {
        this.wire = wire;
        this.thread = IdleThreads.serial("hypha-files-to-" + wire.peer());
    }

    /// Queues a tree.
    ///
    /// @param beginning runs when it is the tree's turn, and gets the future that this method returns
    /// @return completes when the receiver has it, or fails with a [Trouble]. Cancelling it ends the transfer
    CompletableFuture<Void> send(long transfer, OutgoingTree tree, Consumer<CompletableFuture<Void>> beginning) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        open.put(transfer, done);
        var _ = done.whenComplete((_, _) -> open.remove(transfer, done));
        if (closed) {
            close();
        }
        thread.execute(() -> {
            try {
                if (!done.isDone()) {
                    beginning.accept(done);
                    write(sendEntries(transfer, tree, done));
                }
            } catch (RuntimeException | Error e) {
                write(failed(transfer, tree + " cannot be sent: " + e, done));
                throw e;
            }
        });
        return done;
    }

    /// Queues the tree of a result, which its receiver does not expect yet.
    CompletableFuture<Void> send(FileMessage.Result opening, FileSnapshot snapshot) {
        return send(opening.transfer(), new OutgoingTree.OfDisk(snapshot), _ -> write(opening));
    }

    /// Answers a request for the file of a call that is no longer at the other end.
    void refuse(long transfer) {
        thread.execute(() -> write(new FileMessage.Failed(transfer, "")));
    }

    /// Returns the last part.
    private FileMessage.Part sendEntries(long transfer, OutgoingTree tree, CompletableFuture<Void> done) {
        Digest digest = Digest.onlyChecksum();
        Optional<IOException> thrown = Optional.empty();
        try {
            for (OutgoingTree.Item each : tree.items()) {
                if (!done.isDone()) {
                    write(new FileMessage.Entry(transfer, each.kind(), each.bytes(), each.name()));
                    sendData(transfer, each, digest, done);
                }
            }
        } catch (IOException e) {
            thrown = Optional.of(e);
        }
        if (done.isDone()) {
            return new FileMessage.Failed(transfer, "");
        }
        Optional<String> why = tree.trouble(thrown);
        return why.isPresent()
                ? failed(transfer, why.get(), done)
                : new FileMessage.End(transfer, (int) digest.checksum());
    }

    private static FileMessage.Part failed(long transfer, String why, CompletableFuture<Void> done) {
        done.completeExceptionally(new Trouble(true, why));
        return new FileMessage.Failed(transfer, why);
    }

    private void sendData(long transfer, OutgoingTree.Item file, Digest digest, CompletableFuture<Void> done)
            throws IOException {
        if (file.kind() == FileTree.Kind.FOLDER) {
            return;
        }
        try (InputStream in = file.content().open()) {
            for (long left = file.bytes(); left > 0 && !done.isDone(); left -= PIECE_BYTES) {
                byte[] piece = new byte[(int) Math.min(left, PIECE_BYTES)];
                if (in.readNBytes(piece, 0, piece.length) < piece.length) {
                    throw new IOException("it has fewer than its " + file.bytes() + " bytes");
                }
                digest.add(ByteBuffer.wrap(piece));
                write(new FileMessage.Data(transfer, piece));
            }
            if (!done.isDone() && in.read() >= 0) { // as the files of /proc have
                throw new IOException("it has more than its " + file.bytes() + " bytes");
            }
        }
    }

    private void write(FileMessage.Part part) {
        int cost = part.cost();
        if (awaitRoom(cost)) {
            wire.send(part::write, () -> written(cost));
        }
    }

    private synchronized boolean awaitRoom(int cost) {
        try {
            while (!closed && (unacknowledged >= WINDOW || unwritten >= UNWRITTEN_MAX)) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("nothing interrupts this thread", e);
        }
        unacknowledged += cost;
        unwritten += cost;
        return !closed;
    }

    private synchronized void written(int cost) {
        unwritten -= cost;
        notifyAll();
    }

    synchronized void acknowledged(int cost) {
        unacknowledged -= cost;
        notifyAll();
    }

    void arrived(long transfer) {
        Optional.ofNullable(open.get(transfer)).ifPresent(done -> done.complete(null));
    }

    void stopped(long transfer, String why) {
        Optional.ofNullable(open.get(transfer)).ifPresent(done -> done.completeExceptionally(new Trouble(false, why)));
    }

    void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        open.keySet().forEach(each -> stopped(each, "the connection to " + wire.peer() + " has ended"));
    }
}
