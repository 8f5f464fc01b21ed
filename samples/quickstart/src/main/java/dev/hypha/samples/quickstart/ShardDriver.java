package dev.hypha.samples.quickstart;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.Outcome.Failed;
import dev.hypha.Outcome.Success;
import dev.hypha.Progress;
import dev.hypha.samples.quickstart.ShardCounter.ShardCount;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Distributes shards over the workers and adds up the results.
final class ShardDriver {
    private static final long MEGABYTE = 1_000_000;

    private final DistributedRuntime runtime;
    private final int window;
    private final Function<TextShard, Call<ShardCount>> function;
    private final WordTally tally = new WordTally();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong bytesSent = new AtomicLong();
    private final AtomicLong bytesEnded = new AtomicLong();
    private volatile @Nullable JoinScope<ShardCount> scope;

    /// @param window the maximum number of shards at the workers at a time
    /// @param function creates the call for a shard
    ShardDriver(DistributedRuntime runtime, int window, Function<TextShard, Call<ShardCount>> function) {
        this.runtime = runtime;
        this.window = window;
        this.function = function;
    }

    /// Counts all shards; the scope spawns the next one when there is room for it.
    ///
    /// @param afterEach runs after each shard, with this driver
    void count(List<TextShard> shards, int shardBytes, Consumer<ShardDriver> afterEach) {
        try (JoinScope<ShardCount> opened = runtime.scope(window)) {
            scope = opened;
            for (Outcome<ShardCount> outcome : opened.each(shards, this::call)) {
                switch (outcome) {
                    case Success(var count) -> tally.add(count);
                    case Failed(var call, var failure) -> tally.add(failure);
                }
                bytesEnded.set(Math.max(0, bytesSent.get() - running() * shardBytes));
                afterEach.accept(this);
            }
            bytesEnded.set(bytesSent.get());
        }
    }

    private Call<ShardCount> call(TextShard shard) {
        accepted.incrementAndGet();
        bytesSent.addAndGet(shard.bytes());
        return function.apply(shard);
    }

    WordTally tally() {
        return tally;
    }

    /// The number of calls.
    long accepted() {
        return accepted.get();
    }

    /// The number of bytes that have been counted; approximate, because the shards in progress differ in size.
    long bytesDone() {
        return bytesEnded.get();
    }

    /// The progress in megabytes, and the number of shards that each worker has counted.
    Progress progress(long bytesTotal) {
        String shards = tally.shardsByNode().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
        long done = Math.min(bytesDone(), bytesTotal);
        return new Progress(
                done / MEGABYTE,
                Math.max(1, bytesTotal / MEGABYTE),
                "megabytes; shards: %s; running %d, failed %d"
                        .formatted(
                                shards.isEmpty() ? "none" : shards,
                                running(),
                                tally.failures().size()));
    }

    /// The number of shards that workers are counting, or that are on their way.
    long running() {
        @Nullable JoinScope<ShardCount> opened = scope;
        return opened == null ? 0 : opened.counts().running();
    }
}
