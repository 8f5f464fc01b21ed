package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.files.EventTimes;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Step;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/// Finds the times of an input's events with a copy of the steps up to its `timedBy`. The copy is connected to nothing
/// else, so the events reach no window, sink or counter.
final class InputTimes implements EventTimes {
    private final InputRules.OwnTimes own;
    private final long disorder;
    private final StepRunner first;
    private final StepRunner realTiming;
    private LongConsumer receiver = _ -> {};

    /// The events that the input has passed on last, and the count of the real `timedBy` before them.
    private List<?> current = List.of();

    private long receivedBefore;

    /// The last events of which some have reached the real `timedBy`, and how many have.
    private List<?> sample = List.of();

    private long timedOfSample;

    /// @param input the real step of the input
    InputTimes(InputRules.OwnTimes own, long disorder, StepRunner input, RoundState roundState) {
        this.realTiming = input.withFollowing()
                .filter(each -> each.step.index() == own.step().index())
                .findAny()
                .orElseThrow();
        this.own = own;
        this.disorder = disorder;
        StepRunner runner = new StepRunner(own.step(), roundState);
        runner.operate(this::accept);
        while (!runner.step.inputs().isEmpty()) {
            Step step = roundState
                    .context
                    .job()
                    .plan()
                    .steps()
                    .get(runner.step.inputs().getFirst());
            StepRunner before = new StepRunner(step, roundState);
            if (step.work() instanceof Step.Transform transform) {
                before.operate(transform.operator().apply(before));
            }
            before.connect(runner);
            runner = before;
        }
        this.first = runner;
    }

    private void accept(Batch batch) {
        batch.timeBy(own.time());
        for (int row = 0; row < batch.size(); row++) {
            receiver.accept(batch.times()[row]);
        }
    }

    @Override
    public void find(List<?> events, LongConsumer times) {
        receiver = times;
        first.perform(() -> events.forEach(event -> first.emit(event, 0)));
    }

    @Override
    public void passingOn(List<?> events) {
        if (realTiming.received() > receivedBefore) {
            sample = current;
            timedOfSample = realTiming.received() - receivedBefore;
        }
        current = events;
        receivedBefore = realTiming.received();
    }

    @Override
    public boolean areRepeatable() {
        passingOn(List.of());
        LongAdder timed = new LongAdder();
        find(sample, _ -> timed.increment());
        return timed.sum() == timedOfSample;
    }

    @Override
    public boolean isFirstStep() {
        return own.step().inputs().getFirst() == first.step.index();
    }

    @Override
    public long disorder() {
        return disorder;
    }
}
