package dev.hypha.observability;

import dev.hypha.Failure;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.OutcomeKind;
import io.opentelemetry.api.common.Attributes;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/// The counts of one function on a node. All calls of the function share one instance, so that counting allocates
/// nothing.
final class FunctionMeters {
    private static final double NANOS = 1e-9;

    /// Kinds of failure that are reported from the start, with a count of 0. Even one of them should raise an
    /// alarm, and if a count first appeared as 1, its increase would be 0.
    private static final Set<OutcomeKind> ALARMING = EnumSet.of(OutcomeKind.LOST, OutcomeKind.POISONED);

    private final Attributes attributes;
    private final CallCounts counts = new CallCounts();
    private final Counts ended;
    private final Counts retried;
    private final Counts refusedElsewhere;
    private final LongAdder migrated = new LongAdder();
    private final Counts executed;
    private final Counts refusedHere;
    private final MetricsProvider.Recorder queueDuration;
    private final MetricsProvider.Recorder runDuration;
    private final TimingPeriod period = new TimingPeriod();
    private final CallListener call = new Spawned();
    private final ExecutionListener execution = new Arrived();
    /// The listeners of timed executions, by the logarithm of the period.
    private final List<ExecutionListener> timedExecutions;

    FunctionMeters(Attributes attributes, MetricsProvider.Histogram queue, MetricsProvider.Histogram run) {
        this.attributes = attributes;
        this.ended = new Counts(attributes, () -> counts.sum(CallCounts.SUCCEEDED), ALARMING);
        this.retried = new Counts(attributes, () -> 0, Set.of());
        this.refusedElsewhere = new Counts(attributes, () -> 0, Set.of());
        this.executed = new Counts(attributes, () -> counts.sum(CallCounts.EXECUTED), Set.of());
        this.refusedHere = new Counts(attributes, () -> 0, Set.of());
        this.queueDuration = queue.with(attributes);
        this.runDuration = run.with(attributes);
        this.timedExecutions = IntStream.iterate(1, each -> each <= TimingPeriod.MAX, each -> 2 * each)
                .<ExecutionListener>mapToObj(Timed::new)
                .toList();
    }

    /// Counts by outcome. Only outcomes that have occurred are reported, with a few exceptions.
    private static final class Counts {
        private final Map<OutcomeKind, Count> failed = new EnumMap<>(OutcomeKind.class);
        private final LongSupplier succeeded;
        private final Attributes success;
        private final Set<OutcomeKind> alwaysTold;

        private record Count(LongAdder count, Attributes attributes) {}

        /// @param succeeded the count of successes, which is kept elsewhere
        /// @param alwaysTold failures that are reported even if they have not occurred
        Counts(Attributes common, LongSupplier succeeded, Set<OutcomeKind> alwaysTold) {
            this.succeeded = succeeded;
            this.alwaysTold = alwaysTold;
            this.success = with(common, OutcomeKind.SUCCEEDED);
            for (OutcomeKind each : OutcomeKind.all()) {
                if (each != OutcomeKind.SUCCEEDED) {
                    failed.put(each, new Count(new LongAdder(), with(common, each)));
                }
            }
        }

        private static Attributes with(Attributes common, OutcomeKind kind) {
            return common.toBuilder().put(HyphaAttributes.OUTCOME, kind.label()).build();
        }

        void count(OutcomeKind failure) {
            Objects.requireNonNull(failed.get(failure)).count().increment(); // the map has all kinds
        }

        long sum() {
            return succeeded.getAsLong()
                    + failed.values().stream()
                            .mapToLong(each -> each.count().sum())
                            .sum();
        }

        void read(MetricsProvider.Values values) {
            long well = succeeded.getAsLong();
            if (well > 0) {
                values.add(well, success);
            }
            failed.forEach((kind, each) -> {
                long now = each.count().sum();
                if (now > 0 || alwaysTold.contains(kind)) {
                    values.add(now, each.attributes());
                }
            });
        }
    }

    private final class Spawned implements CallListener {
        @Override
        public void refused(Failure why) {
            refusedElsewhere.count(OutcomeKind.of(why));
        }

        @Override
        public void retried(Failure why) {
            retried.count(OutcomeKind.of(why));
        }

        @Override
        public void migrated(Failure why) {
            migrated.increment();
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure) {
            if (kind == OutcomeKind.SUCCEEDED) {
                counts.increment(CallCounts.SUCCEEDED);
            } else {
                ended.count(kind);
            }
        }
    }

    /// The listener of executions that are counted, but not timed.
    private class Arrived implements ExecutionListener {
        @Override
        public boolean isTimed() {
            return false;
        }

        @Override
        public void started(long queueNanos) {
            counts.increment(CallCounts.STARTED);
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure, long runNanos) {
            if (kind == OutcomeKind.SUCCEEDED) {
                counts.increment(CallCounts.EXECUTED);
            } else {
                executed.count(kind);
            }
        }
    }

    /// The listener of timed executions. Each stands for as many executions as the period was.
    private final class Timed extends Arrived {
        private final int executions;

        Timed(int executions) {
            this.executions = executions;
        }

        @Override
        public boolean isTimed() {
            return true;
        }

        @Override
        public void started(long queueNanos) {
            super.started(queueNanos);
            queueDuration.record(queueNanos * NANOS, executions);
            period.timed(System.nanoTime());
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure, long runNanos) {
            super.ended(kind, failure, runNanos);
            if (runNanos != 0) { // otherwise it never started
                runDuration.record(runNanos * NANOS, executions);
            }
        }
    }

    CallListener spawned() {
        counts.increment(CallCounts.SPAWNED);
        return call;
    }

    ExecutionListener arrived() {
        long before = counts.getAndIncrement(CallCounts.ARRIVED);
        int executions = period.executions();
        return (before & (executions - 1)) == 0
                ? timedExecutions.get(Integer.numberOfTrailingZeros(executions))
                : execution;
    }

    void refused(Failure why) {
        refusedHere.count(OutcomeKind.of(why));
    }

    // ---- reading

    void readSpawned(MetricsProvider.Values values) {
        add(counts.sum(CallCounts.SPAWNED), values);
    }

    void readEnded(MetricsProvider.Values values) {
        ended.read(values);
    }

    void readRetried(MetricsProvider.Values values) {
        retried.read(values);
    }

    void readRefusedElsewhere(MetricsProvider.Values values) {
        refusedElsewhere.read(values);
    }

    void readMigrated(MetricsProvider.Values values) {
        add(migrated.sum(), values);
    }

    void readArrived(MetricsProvider.Values values) {
        add(counts.sum(CallCounts.ARRIVED), values);
    }

    void readStarted(MetricsProvider.Values values) {
        add(counts.sum(CallCounts.STARTED), values);
    }

    void readExecuted(MetricsProvider.Values values) {
        executed.read(values);
    }

    void readRefusedHere(MetricsProvider.Values values) {
        refusedHere.read(values);
    }

    private void add(long now, MetricsProvider.Values values) {
        if (now > 0) {
            values.add(now, attributes);
        }
    }

    void readActive(MetricsProvider.Values values) {
        long over = ended.sum(); // read first, so that it never exceeds the number of spawned calls
        long all = counts.sum(CallCounts.SPAWNED);
        if (all > 0) {
            values.add(Math.max(0, all - over), attributes);
        }
    }
}
