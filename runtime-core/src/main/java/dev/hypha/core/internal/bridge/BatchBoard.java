package dev.hypha.core.internal.bridge;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.ProgressLine;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.RuntimeListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The batches of a program, for its console: its scopes, and the steps of its pipelines. A node needs it both as a
/// listener and by [NodeBridge#showBatches]; a node without one keeps nothing. Thread safe.
///
/// It keeps all open batches, and some that have ended. Of the others it keeps the sums.
public final class BatchBoard implements RuntimeListener {
    private static final int ENDED_MAX = 100;

    /// So many of the ended ones stay, however small they are.
    private static final int LATEST = 20;

    /// Beyond this, an idle scope counts as ended, because its program may never close it.
    private static final int OPEN_MAX = 1_000;

    /// A page asks each second.
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(1_500);

    private static final Comparator<BatchSummary> BY_INTEREST = Comparator.comparing(
                    (BatchSummary batch) -> batch.counts().failed() > 0)
            .thenComparingLong(batch -> batch.counts().done());

    private final SequencedSet<Batch> open = new LinkedHashSet<>();

    private final List<Ended> ended = new ArrayList<>();

    private BatchCounts dropped = BatchCounts.NONE;

    private long begun;

    private volatile long lookedNanos = System.nanoTime() - BETWEEN_LOOKS.toNanos();
    private volatile boolean hasProgramEnded;

    private record Ended(Batch batch, BatchSummary last) {}

    /// All batches at one moment.
    ///
    /// @param batches the open ones first, and in each group the latest first
    /// @param all the sums, with those that were not kept
    public record Overview(List<BatchSummary> batches, BatchCounts all, long notKept, boolean hasProgramEnded) {}

    /// Creates the batch of a scope. It is listed from its first call on.
    ///
    /// @param state as its progress line gets it; is asked on any thread
    public Batch ofScope(Supplier<ProgressLine.Calls> state) {
        return new Batch(this, Optional.empty(), state);
    }

    /// The same for a step of a pipeline, which says itself which inputs have failed.
    public Batch ofStep(long step, Supplier<ProgressLine.Calls> state) {
        return new Batch(this, Optional.of(step), state);
    }

    @Override
    public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
        return BatchCall.listenerOf(call);
    }

    /// Numbers a batch, and lists it.
    void begin(Batch batch) {
        Optional<Batch> oldest = Optional.empty();
        synchronized (this) {
            batch.begin(++begun);
            open.add(batch);
            if (open.size() > OPEN_MAX) {
                oldest = Optional.of(open.getFirst());
                open.addLast(oldest.get());
            }
        }
        oldest.filter(Batch::isIdle).ifPresent(Batch::end);
    }

    synchronized void ended(Batch batch, BatchSummary last) {
        open.remove(batch);
        ended.add(new Ended(batch, last));
        if (ended.size() > ENDED_MAX) {
            Ended least = ended.stream()
                    .limit(ended.size() - LATEST)
                    .min(Comparator.comparing(Ended::last, BY_INTEREST))
                    .orElseThrow();
            ended.remove(least);
            dropped = dropped.plus(least.last.counts());
        }
    }

    private List<Batch> kept() {
        return Stream.concat(open.stream(), ended.stream().map(Ended::batch)).toList();
    }

    /// Reads the figures of each batch, without this lock, as that takes the lock of its scope.
    public Overview overview() {
        lookedNanos = System.nanoTime();
        boolean isFinal = hasProgramEnded;
        List<Batch> kept;
        BatchCounts others;
        long notKept;
        synchronized (this) {
            kept = kept();
            others = dropped;
            notKept = begun - kept.size();
        }
        List<BatchSummary> batches = kept.stream()
                .map(Batch::summary)
                .sorted(Comparator.comparing(BatchSummary::hasEnded).thenComparingLong(each -> -each.number()))
                .toList();
        return new Overview(
                batches,
                batches.stream().map(BatchSummary::counts).reduce(others, BatchCounts::plus),
                notKept,
                isFinal);
    }

    /// Empty if there is no such batch yet, or if it was not kept.
    public synchronized Optional<Batch> find(long number) {
        return kept().stream().filter(each -> each.number() == number).findFirst();
    }

    /// Records that the figures are final. If a page shows them, this waits until it has asked once more.
    public void endProgram() throws InterruptedException {
        hasProgramEnded = true;
        if (System.nanoTime() - lookedNanos < BETWEEN_LOOKS.toNanos()) {
            Thread.sleep(BETWEEN_LOOKS);
        }
    }
}
