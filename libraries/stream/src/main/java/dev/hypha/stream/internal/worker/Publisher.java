package dev.hypha.stream.internal.worker;

import dev.hypha.jobs.internal.JobJournal;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands the batches of one output to its sink, in order and in the background. After an [IOException] it tries again
/// with a new writer. The worker's thread calls it; only one background task at a time uses the writers.
final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final long PAUSE_MIN = 50;
    private static final long PAUSE_MAX = 5000;
    private static final long SLOW_MILLIS = 2000;

    private final Step step;
    private final Step.Write write;
    private final WorkerContext context;
    private final String ownLane;
    private final Refusals refusals;
    private final TransactionSize transactionSize;
    private final Queue<String> unverified;
    private final Queue<SinkBatch> batches = new ConcurrentLinkedQueue<>();
    private final Map<String, TransactionalSink.Transactions<Object>> transactions = new HashMap<>();
    private Sink.@Nullable Writer<Object> writer;
    private long pause = PAUSE_MIN;

    private boolean isBusy;
    private volatile boolean isClosed;
    private volatile boolean hasOpened;
    private volatile long now;
    private volatile long committed;
    private volatile long calledAt;
    private volatile long retryAt = Long.MIN_VALUE;
    private volatile String trouble = "";
    private volatile @Nullable ExecutionFailure failure;

    /// Creates a publisher.
    ///
    /// @param unverified lanes that must have published nothing after the restored checkpoint
    Publisher(
            Step step,
            WorkerContext context,
            String ownLane,
            List<String> unverified,
            TransactionSize transactionSize) {
        this.transactionSize = transactionSize;
        this.step = step;
        this.write = (Step.Write) step.work();
        this.context = context;
        this.ownLane = ownLane;
        this.refusals = new Refusals(step, context);
        this.unverified = new ConcurrentLinkedQueue<>(unverified);
    }

    void add(SinkBatch batch) {
        batches.add(batch);
    }

    List<SinkBatch> waiting() {
        return List.copyOf(batches);
    }

    long takeRefused() {
        return refusals.takeCount();
    }

    boolean isVerifying() {
        return !unverified.isEmpty();
    }

    synchronized String trouble(long time) {
        return trouble.isEmpty() && isBusy && time - calledAt > SLOW_MILLIS
                ? "it has not answered since " + Instant.ofEpochMilli(calledAt)
                : trouble;
    }

    synchronized void proceed(Round round) {
        ExecutionFailure failed = failure;
        if (failed != null) {
            throw failed;
        }
        now = round.now();
        committed = round.committed();
        if (!isBusy && now >= retryAt && (!hasOpened || isDue())) {
            isBusy = true;
            calledAt = now;
            context.background().execute(this::run);
        }
    }

    /// Results wait for the commit of their checkpoint, because a recovery before it would make them again.
    private boolean isDue() {
        SinkBatch next = batches.peek();
        return next != null && next.number <= committed;
    }

    private void run() {
        try {
            open();
            while (isDue() && !isClosed) {
                calledAt = now;
                publish(batches.element());
                // Only now, so that a checkpoint during the call still has the batch.
                batches.remove();
                trouble = "";
            }
            trouble = "";
            pause = PAUSE_MIN;
        } catch (IOException | UncheckedIOException | InterruptedException e) {
            trouble = JobJournal.cut(e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString());
            retryAt = now + pause;
            pause = Math.min(PAUSE_MAX, 2 * pause);
            // The call may have taken effect, which only a new writer can find out from the marker.
            closeWriters();
        } catch (RuntimeException | Error e) {
            failure = isClosed ? null : ExecutionFailure.of("the sink of the " + step.label(), e);
        } finally {
            finish();
        }
    }

    /// Opens the sink before there are results, so that a wrong address shows early.
    private void open() throws IOException, InterruptedException {
        for (; isVerifying(); unverified.remove()) {
            long published = transactions(unverified.element()).published();
            if (published > context.base().number()) {
                throw new ExecutionFailure(
                        ExecutionFailure.Cause.OVERTAKEN,
                        "the sink of the " + step.label() + " already has the results of checkpoint " + published);
            }
        }
        if (context.job().isExactlyOnce()) {
            transactions(ownLane);
        } else {
            writer();
        }
        hasOpened = true;
    }

    private void publish(SinkBatch batch) throws IOException, InterruptedException {
        while (true) {
            try {
                publish(batch, () -> batch.cursor(write.codec(), context));
                return;
            } catch (RefusedResultsException e) {
                if (!isTransaction(batch) && writer != null && e.hasWrittenOthers(writer)) {
                    refusals.setAside(batch, e.reasons());
                    return;
                }
                closeWriters();
                refusals.setAside(batch, e.reasons());
            }
        }
    }

    private void publish(SinkBatch batch, Iterable<Object> results) throws IOException, InterruptedException {
        if (isTransaction(batch)) {
            TransactionalSink.Transactions<Object> lane = transactions(batch.lane);
            long begun = now;
            lane.publish(batch.number, results);
            transactionSize.published(batch.bytes, now - begun);
        } else {
            writer().write(results);
        }
    }

    private boolean isTransaction(SinkBatch batch) {
        return batch.number > 0 && context.job().plan().sink(step) instanceof TransactionalSink;
    }

    private Sink.Context<Object> sinkContext(String lane) {
        return new Sink.Context<>(
                lane,
                Erasure.of(write.type().with(context.job().plan().defaults())),
                context.job().runtime());
    }

    private Sink.Writer<Object> writer() throws IOException {
        if (writer == null) {
            writer = context.job().plan().sink(step).open(sinkContext(ownLane));
        }
        return writer;
    }

    private TransactionalSink.Transactions<Object> transactions(String lane) throws IOException {
        TransactionalSink.Transactions<Object> open = transactions.get(lane);
        if (open == null) {
            open = ((TransactionalSink<Object>) context.job().plan().sink(step)).openTransactions(sinkContext(lane));
            transactions.put(lane, open);
        }
        return open;
    }

    private synchronized void finish() {
        isBusy = false;
        if (isClosed) {
            closeWriters();
        }
    }

    /// Closes the writers now, or when the current call of the sink returns.
    synchronized void close() {
        isClosed = true;
        if (!isBusy) {
            closeWriters();
        }
    }

    private void closeWriters() {
        Stream.<Closeable>concat(transactions.values().stream(), Stream.ofNullable(writer))
                .forEach(open -> {
                    try {
                        open.close();
                    } catch (IOException | RuntimeException e) {
                        LOG.debug("a writer of the {} cannot be closed", step.label(), e);
                    }
                });
        transactions.clear();
        writer = null;
    }
}
