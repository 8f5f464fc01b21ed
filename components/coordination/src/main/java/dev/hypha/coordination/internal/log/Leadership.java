package dev.hypha.coordination.internal.log;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// One term of this member. Its thread renews it, and confirms it for reads, so that neither waits behind the log.
/// Safety does not depend on its clock, because the store checks the leader in every write and confirmation.
final class Leadership {
    final Leader leader;
    private final SharedStore.Log log;
    private final Duration time;
    private final LongSupplier applied;
    private final BlockingQueue<CompletableFuture<Boolean>> reads = new LinkedBlockingQueue<>();
    private volatile long renewedAt;
    private volatile boolean hasEnded;

    /// Whether the replica has applied all entries of earlier terms.
    volatile boolean isReady;

    /// Begins a term.
    ///
    /// @param askedAt when the store was asked for it
    Leadership(SharedStore.Log log, Leader leader, Duration time, long askedAt, LongSupplier applied) {
        this.log = log;
        this.leader = leader;
        this.time = time;
        this.applied = applied;
        this.renewedAt = askedAt;
    }

    boolean isOver() {
        if (System.nanoTime() - renewedAt > time.toNanos()) {
            hasEnded = true;
        }
        return hasEnded;
    }

    void end() {
        hasEnded = true;
        failReads();
    }

    CompletableFuture<?> confirm() {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        reads.add(read);
        if (hasEnded) {
            failReads();
        }
        return read;
    }

    private void failReads() {
        for (var read = reads.poll(); read != null; read = reads.poll()) {
            read.completeExceptionally(LogGroup.notLeading());
        }
    }

    void run() {
        long period = time.toNanos() / 4;
        try {
            for (long next = renewedAt + period; !isOver(); ) {
                var first = reads.poll(next - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (first != null) {
                    confirmAll(first);
                }
                if (System.nanoTime() - next >= 0) {
                    next = System.nanoTime() + (renew() ? period : period / 4);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end();
        }
    }

    /// One question to the store serves all reads that have come before it.
    private void confirmAll(CompletableFuture<Boolean> first) {
        List<CompletableFuture<Boolean>> waiting = new ArrayList<>(List.of(first));
        reads.drainTo(waiting);
        try {
            long before = applied.getAsLong();
            SharedStore.Head head = log.head();
            if (head.leader().equals(Optional.of(leader)) && head.last() >= before) {
                waiting.forEach(read -> read.complete(true));
            } else {
                hasEnded = true;
            }
        } catch (IOException e) {
            waiting.forEach(read -> read.completeExceptionally(e));
        } finally {
            waiting.stream()
                    .filter(read -> !read.isDone())
                    .forEach(read -> read.completeExceptionally(LogGroup.notLeading()));
        }
    }

    private boolean renew() {
        long askedAt = System.nanoTime();
        try {
            if (log.renew(leader, time)) {
                renewedAt = askedAt;
            } else {
                hasEnded = true;
            }
            return true;
        } catch (IOException e) {
            return false; // if it lasts, the term ends, and the log's thread reports the cause
        }
    }
}
