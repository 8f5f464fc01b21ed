package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.operator.Operator;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.state.ChunkWriter;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Keeps the results of one output as bytes, until the sink has them. They are part of every checkpoint until then, so
/// a slow sink does not delay checkpoints. When too many wait, the job stops reading.
final class Outbox implements Operator, Closeable {
    private static final long BYTES_MAX = 48 << 20;
    private static final int BATCHES_MAX = 64;

    private final StepRunner runner;
    private final Step step;
    private final WorkerContext context;
    private final Codec codec;
    private final String lane;
    private final Publisher publisher;
    private final TransactionSize transactionSize;
    private final Set<SinkBatch> restored = new HashSet<>();
    private final ByteWriter block = new ByteWriter();
    private final List<byte[]> blocks = new ArrayList<>();
    private List<SinkBatch> sealed = List.of();
    private long sealedBytes;
    private long openBytes;
    private long count;

    Outbox(StepRunner runner, Step.Write write, WorkerContext context) {
        this.runner = runner;
        this.step = runner.step;
        this.context = context;
        this.codec = write.codec();
        this.lane = lane(context.launch().point().history().id(), context.worker());
        List<String> unverified = context.launch().point().unverified().entrySet().stream()
                .flatMap(history -> IntStream.range(0, Math.max(context.workers(), history.getValue()))
                        .mapToObj(worker -> lane(history.getKey(), worker)))
                .filter(this::owns)
                .toList();
        this.transactionSize = new TransactionSize(
                context.job().plan().sink(step) instanceof TransactionalSink<?> sink
                        ? sink.transactionTimeout()
                        : Optional.empty(),
                BYTES_MAX / 2,
                context.workers());
        this.publisher = new Publisher(step, context, lane, unverified, transactionSize);
        if (context.restores(step)) {
            context.base()
                    .unpublished()
                    .filter(each -> each.output().equals(step.label()) && owns(each.lane()))
                    .forEach(each -> {
                        SinkBatch batch = new SinkBatch(
                                each.lane(),
                                each.number(),
                                each.count(),
                                each.chunks().stream().map(context::read).toList());
                        restored.add(batch);
                        publisher.add(batch);
                    });
        }
    }

    private String lane(String history, int worker) {
        return history + "." + step.name() + "." + worker;
    }

    /// Gives each lane exactly one owner, also a lane of an execution that had more workers.
    private boolean owns(String other) {
        return Integer.parseInt(other.substring(other.lastIndexOf('.') + 1)) % context.workers() == context.worker();
    }

    @Override
    public void accept(Batch batch) {
        Object[] rows = batch.rows();
        for (int row = 0; row < batch.size(); row++) {
            codec.write(rows[row], block);
            if (block.size() >= ChunkWriter.BLOCK_BYTES) {
                openBytes += block.size();
                blocks.add(block.take());
            }
        }
        count += batch.size();
    }

    boolean isFull() {
        return sealedBytes + openBytes >= BYTES_MAX
                || sealed.size() >= BATCHES_MAX
                || (context.job().isExactlyOnce() && openBytes >= 2 * transactionSize.bytes());
    }

    boolean wantsCheckpoint() {
        return context.job().isExactlyOnce() && openBytes >= transactionSize.bytes();
    }

    /// Ends a round, and lets the sink publish what it may.
    Report.OfOutput end(Round round) {
        boolean isExact = context.job().isExactlyOnce();
        // A sink's marker is the number of a checkpoint, so exactly once makes one batch for each; at least once lets
        // results collect while the sink is behind.
        if (count > 0
                && (round.checkpoint() > 0 || (!isExact && publisher.waiting().size() < 2))) {
            blocks.add(block.take());
            publisher.add(new SinkBatch(lane, isExact ? round.checkpoint() : 0, count, blocks));
            blocks.clear();
            openBytes = 0;
            count = 0;
        }
        publisher.proceed(round);
        sealed = publisher.waiting();
        runner.countAside(publisher.takeRefused());
        sealedBytes = sealed.stream().mapToLong(batch -> batch.bytes).sum();
        restored.retainAll(sealed);
        Report.Flow flow = publisher.isVerifying()
                ? Report.Flow.VERIFYING
                : !restored.isEmpty() ? Report.Flow.REPLAYING : isFull() ? Report.Flow.FULL : Report.Flow.OPEN;
        return new Report.OfOutput(
                step.index(),
                count + sealed.stream().mapToLong(batch -> batch.count).sum(),
                flow,
                publisher.trouble(round.now()));
    }

    /// Captures the waiting results. The function stores them, on any thread.
    Function<ChunkWriter, List<Checkpoint.Unpublished>> capture() {
        List<SinkBatch> batches = sealed;
        return chunks ->
                batches.stream().map(batch -> batch.store(step.label(), chunks)).toList();
    }

    @Override
    public void close() {
        publisher.close();
    }
}
