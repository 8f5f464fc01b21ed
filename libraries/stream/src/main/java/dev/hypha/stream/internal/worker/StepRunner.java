package dev.hypha.stream.internal.worker;

import dev.hypha.DistributedRuntime;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.ColumnArrays;
import dev.hypha.stream.internal.operator.KeyedOperator;
import dev.hypha.stream.internal.operator.Operator;
import dev.hypha.stream.internal.operator.Partitions;
import dev.hypha.stream.internal.operator.StepContext;
import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.spi.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects the operator of one step to those of the following steps, and counts its work.
final class StepRunner implements StepContext {
    /// The flag of mail when it is set. Up to the third release it was 1, and any value but 0 counted. It is set in
    /// the first round of an execution, so workers learn from it which mail their peers understand.
    static final int SET = 2;

    final Step step;
    private final RoundState roundState;
    private final int stateId;
    private final List<StepRunner> following = new ArrayList<>();
    private final Batch emitted = new Batch();
    private final ByteWriter[] mail;
    private Operator operator = this::forward;
    private @Nullable StepRunner aside;
    private long in;
    private long out;
    private long setAside;
    private long nanos;

    /// Work of a step.
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    StepRunner(Step step, RoundState roundState) {
        this.step = step;
        this.roundState = roundState;
        this.stateId = step.stateId();
        this.mail = Stream.generate(() -> new ByteWriter().flag(false))
                .limit(roundState.context.workers())
                .toArray(ByteWriter[]::new);
    }

    void operate(Operator created) {
        operator = created;
    }

    KeyedOperator keyed() {
        return (KeyedOperator) operator;
    }

    void connect(StepRunner next) {
        if (next.step.work() instanceof Step.Aside) {
            aside = next;
        } else {
            following.add(next);
        }
    }

    /// Runs work, and passes on all that it emits. Its time and its failures are attributed to this step.
    void perform(Work work) {
        // The following steps run within this call, so the time that they count is subtracted.
        long before = roundState.nanos() - roundState.spentNanos;
        try {
            work.run();
            flush();
        } catch (IOException | RuntimeException e) {
            throw ExecutionFailure.of(step.label(), e);
        }
        long own = roundState.nanos() - roundState.spentNanos - before;
        nanos += own;
        roundState.spentNanos += own;
    }

    private void flush() {
        if (emitted.size() > 0) {
            forward(emitted);
            emitted.clear();
        }
        if (aside != null) {
            aside.flush();
        }
    }

    void emitColumns(ColumnArrays<?> columns, int rows) {
        flush();
        if (rows > 0) {
            emitted.wrap(columns, rows);
            flush();
        }
    }

    /// Counts results that a sink has refused.
    void countAside(long results) {
        setAside += results;
    }

    /// This step, and all that its events reach.
    Stream<StepRunner> withFollowing() {
        return Stream.concat(Stream.of(this), following.stream().flatMap(StepRunner::withFollowing));
    }

    long received() {
        return in;
    }

    long passedOn() {
        return out;
    }

    long mailBytes() {
        long bytes = 0;
        for (ByteWriter each : mail) {
            bytes += each.size();
        }
        return bytes;
    }

    /// The mail for a worker. Its first byte is reserved for the flag.
    ///
    /// @param time goes before the flag, in stages that wait for the background
    byte[] takeMail(int worker, boolean flag, OptionalLong time) {
        byte[] bytes = mail[worker].take();
        bytes[0] = (byte) (flag ? SET : 0);
        mail[worker].flag(false);
        return time.isEmpty()
                ? bytes
                : new ByteWriter().sortable(time.getAsLong()).raw(bytes).take();
    }

    Report.OfStep report() {
        Checkpoint.Totals totals = new Checkpoint.Totals(in, out, setAside);
        return operator instanceof KeyedOperator keyed
                ? new Report.OfStep(
                        totals, nanos, keyed.nextDue(), keyed.sample().majority())
                : new Report.OfStep(totals, nanos, Long.MAX_VALUE, Optional.empty());
    }

    @Override
    public void emit(Object event, long time) {
        if (emitted.add(
                Objects.requireNonNull(event, "the step produced null; use filter or flatMap to leave an event out"),
                time)) {
            flush();
        }
    }

    @Override
    public void forward(Batch batch) {
        out += batch.size();
        for (StepRunner next : following) {
            next.in += batch.size();
            next.perform(() -> next.operator.accept(batch));
        }
    }

    @Override
    public boolean setAside(Object event) {
        setAside++;
        if (aside != null) {
            aside.in++;
            aside.emit(event, 0);
        }
        return aside != null;
    }

    @Override
    public void observe(long time) {
        roundState.observed = Math.max(roundState.observed, time);
    }

    @Override
    public long now() {
        return roundState.round.now();
    }

    @Override
    public long round() {
        return roundState.round.number();
    }

    @Override
    public long latestEvent() {
        return roundState.round.latestEvent();
    }

    @Override
    public boolean hasRoom() {
        return roundState.hasRoom();
    }

    @Override
    public StateStore store() {
        return roundState.store;
    }

    @Override
    public void includeInCheckpoint(byte[] key, byte[] value) {
        roundState.store.include(key, value);
    }

    @Override
    public ByteWriter key(char section) {
        return new ByteWriter().fixed(stateId).octet(section);
    }

    @Override
    public ByteReader reader(byte[] bytes) {
        return roundState.context.reader(bytes);
    }

    @Override
    public ByteWriter mail(int partition) {
        return mail[Partitions.owner(partition, mail.length)];
    }

    @Override
    public boolean hasOldWorkers() {
        return roundState.hasOldWorkers;
    }

    @Override
    public String label() {
        return step.label();
    }

    @Override
    public Executor background() {
        return roundState.context.background();
    }

    @Override
    public StreamDefaults defaults() {
        return roundState.context.job().plan().defaults();
    }

    @Override
    public Optional<DistributedRuntime> runtime() {
        return roundState.context.job().runtime();
    }
}
