package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.Group.Commit;
import dev.hypha.coordination.spi.Replica;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Puts the commands that arrive while the log is busy into one entry. A single command is never delayed. Thread safe.
final class Batcher<R> {
    private static final int IN_FLIGHT_MAX = 2;
    private static final long WAITING_BYTES_MAX = 16 << 20;

    private final int batchSize;
    private final Executor threads;
    private final Function<List<byte[]>, CompletableFuture<Commit<List<R>>>> log;
    private final Queue<Waiting<R>> queue = new ArrayDeque<>();
    private long waitingBytes;
    private int inFlight;

    private record Waiting<R>(ByteBuffer command, CompletableFuture<Commit<R>> commit) {}

    /// Creates a batcher.
    ///
    /// @param log appends an entry; it may block, and is called on one of the threads
    Batcher(int batchSize, Executor threads, Function<List<byte[]>, CompletableFuture<Commit<List<R>>>> log) {
        this.batchSize = batchSize;
        this.threads = threads;
        this.log = log;
    }

    CompletableFuture<Commit<R>> add(byte[] command) {
        CompletableFuture<Commit<R>> commit = new CompletableFuture<>();
        synchronized (this) {
            if (waitingBytes > WAITING_BYTES_MAX || command.length > Replica.COMMAND_BYTES_MAX) {
                return CompletableFuture.failedFuture(new IllegalStateException("the log has no room for the command"));
            }
            queue.add(new Waiting<>(ByteBuffer.wrap(command), commit));
            waitingBytes += command.length;
            if (inFlight == IN_FLIGHT_MAX) {
                return commit;
            }
            inFlight++;
        }
        continueOrRest();
        return commit;
    }

    private void continueOrRest() {
        synchronized (this) {
            if (queue.isEmpty()) {
                inFlight--;
                return;
            }
        }
        try {
            threads.execute(this::append);
        } catch (RejectedExecutionException closed) {
            take().forEach(each -> each.commit().completeExceptionally(closed));
        }
    }

    private void append() {
        List<Waiting<R>> batch = take();
        if (batch.isEmpty()) {
            continueOrRest();
            return;
        }
        var unusedStage = log.apply(
                        batch.stream().map(each -> each.command().array()).toList())
                .whenComplete((entry, failure) -> {
                    continueOrRest();
                    for (int i = 0; i < batch.size(); i++) {
                        if (failure != null) {
                            batch.get(i).commit().completeExceptionally(failure);
                        } else {
                            batch.get(i)
                                    .commit()
                                    .complete(new Commit<>(
                                            entry.index(), entry.result().get(i), entry.votes()));
                        }
                    }
                });
    }

    private synchronized List<Waiting<R>> take() {
        List<Waiting<R>> batch = new ArrayList<>();
        int bytes = 0;
        while (!queue.isEmpty() && batch.size() < batchSize) {
            int length = queue.element().command().capacity();
            bytes += Integer.BYTES + length;
            if (bytes > RatisProperties.BATCH_BYTES_MAX) {
                break;
            }
            waitingBytes -= length;
            batch.add(queue.remove());
        }
        return batch;
    }
}
