package dev.hypha.blobs.internal.kept;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Fetches values from other workers, straight and with the rights of this node. Thread safe.
final class ValueTransfer {
    private static final long MISSING = -1;

    final LongAdder received = new LongAdder();

    private final NodeBridge node;
    private final Workers workers;

    ValueTransfer(NodeBridge node) {
        this.node = node;
        this.workers = new Workers(node);
    }

    /// Takes the pieces of a file in their order.
    interface Receiver {
        void accept(long fileBytes, long offset, byte[] piece, int from);
    }

    /// A request that is on its way.
    final class Answer {
        private final NodeId holder;
        private final JoinHandle<byte[]> handle;
        private final CountDownLatch ended = new CountDownLatch(1);

        private Answer(NodeId holder, JoinHandle<byte[]> handle) {
            this.holder = holder;
            this.handle = handle;
            var _ = handle.asStage().whenComplete((_, _) -> ended.countDown());
        }

        /// Waits without handing the call's processor on, as a join would. More readers would then start, and fill the
        /// heap.
        ///
        /// @throws MissingInput if the holder has not answered
        byte[] await() {
            try {
                ended.await();
                return switch (handle.outcome()) {
                    case Outcome.Success<byte[]>(var bytes) -> {
                        received.add(bytes.length);
                        yield bytes;
                    }
                    case Outcome.Failed<byte[]>(var _, var failure) -> throw failureOf(failure);
                };
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the thread was interrupted while it waited for a value on " + holder);
            }
        }

        private RuntimeException failureOf(Failure failure) {
            String start = "node " + workers.self() + " cannot fetch a value from " + holder + ": ";
            return switch (failure) {
                case Failure.Threw threw ->
                    new IllegalStateException(start + threw.thrown().message());
                case Failure.Denied _ ->
                    new IllegalStateException("HYP-PIPE-004 " + start + failure.message()
                            + "; allow the workers to call dev.hypha.blobs.* on each other");
                case Failure.Unplaceable _ -> notConnected(holder);
                default -> new MissingInput("HYP-PIPE-001 " + start + failure.message());
            };
        }
    }

    /// @throws MissingInput if the holder is not connected. A call would wait for it, although it is mostly dead
    Answer ask(NodeId holder, Call<byte[]> request) {
        if (node.featuresOf(holder).isEmpty()
                && !workers.active().contains(holder) // which dials the workers of a run
                && !workers.isAbsent(holder)) {
            throw notConnected(holder);
        }
        return new Answer(holder, workers.ask(holder, request.within(Pieces.TIMEOUT)));
    }

    private MissingInput notConnected(NodeId holder) {
        return new MissingInput("HYP-PIPE-001 node " + workers.self() + " has no connection to " + holder);
    }

    MissingInput gone(String what, NodeId holder) {
        return new MissingInput("HYP-PIPE-001 node " + holder + " no longer has the " + what
                + ". Such values end when their node does, when they are released or their pipeline is closed, and"
                + " otherwise after blobs.grace; make and read them in the steps of one open pipeline");
    }

    /// Fetches the encoded form of an object from the first holder that has it.
    ///
    /// @throws MissingInput if none has
    byte[] fetch(Location value) {
        @Nullable MissingInput failure = null;
        for (NodeId each : value.holders()) {
            byte[][] all = {new byte[0]};
            try {
                fetch(value.id(), each, (fileBytes, offset, piece, from) -> {
                    all[0] = offset == 0 ? new byte[Math.toIntExact(fileBytes)] : all[0];
                    System.arraycopy(piece, from, all[0], (int) offset, piece.length - from);
                });
                return all[0];
            } catch (MissingInput e) {
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /// Fetches the file of a value, a few pieces ahead.
    void fetch(String id, NodeId holder, Receiver receiver) {
        Queue<Answer> asked = new ArrayDeque<>(List.of(ask(holder, PipelineFunctionsCalls.readValue(id, 0))));
        long ahead = Pieces.BYTES;
        for (long offset = 0; !asked.isEmpty(); offset += Pieces.BYTES) {
            byte[] piece = asked.remove().await();
            long fileBytes = ByteBuffer.wrap(piece).getLong();
            if (fileBytes == MISSING) {
                throw gone("kept value", holder);
            }
            for (; ahead < fileBytes && asked.size() < Pieces.WINDOW; ahead += Pieces.BYTES) {
                asked.add(ask(holder, PipelineFunctionsCalls.readValue(id, ahead)));
            }
            receiver.accept(fileBytes, offset, piece, Long.BYTES);
        }
    }

    /// Answers a request for a piece: the length of the whole file, or -1 if it is missing, and then the bytes.
    static byte[] piece(ValueStore store, String id, long offset) {
        ValueDisk.@Nullable ValueFile file = (offset == 0 ? store.wholeFileOf(id) : store.fileOf(id)).orElse(null);
        if (file != null) {
            try {
                byte[] bytes = file.read(offset, Pieces.length(file.bytes(), offset));
                return ByteBuffer.allocate(Long.BYTES + bytes.length)
                        .putLong(file.bytes())
                        .put(bytes)
                        .array();
            } catch (IOException e) {
                store.dropDamaged(id);
            }
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(MISSING).array();
    }
}
