package dev.hypha.stream.internal.worker;

import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.files.EventTimes;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Step;
import java.util.List;
import java.util.function.LongConsumer;

/// Finds the times of an input's events with a copy of the steps up to its `timedBy`. The copy is connected to nothing
/// else, so the events reach no window, sink or counter.
final class InputTimes implements EventTimes {
    private final InputRules.OwnTimes own;
    private final long disorder;
    private final StepRunner first;
    private LongConsumer receiver = _ -> {};

    InputTimes(InputRules.OwnTimes own, long disorder, RoundState roundState) {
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
    public boolean isFirstStep() {
        return own.step().inputs().getFirst() == first.step.index();
    }

    @Override
    public long disorder() {
        return disorder;
    }
}
