package dev.hypha.stream;

import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Plan;
import java.time.Duration;

/// The stream of one source, with the rules for its silence and its broken data.
public final class Input<T> extends EventStream<T> {
    private final InputRules rules;

    Input(Plan plan, InputRules rules, DataType<T> type) {
        super(plan, rules.step(), type);
        this.rules = rules;
    }

    /// Writes data that is not an event to an output, with its origin. Without this, such data ends the job.
    public Input<T> brokenTo(Outputs.Output<Broken> output) {
        new EventStream<>(plan, plan.aside("broken", step), DataType.of(Broken.class)).to(output);
        return this;
    }

    /// Like [#brokenTo], and keeps the key and the headers of a record. An input takes only one of the two.
    public Input<T> brokenRecordsTo(Outputs.Output<BrokenRecord> output) {
        rules.keepBrokenRecords();
        new EventStream<>(plan, plan.aside("broken", step), DataType.of(BrokenRecord.class)).to(output);
        return this;
    }

    /// Sets after how long a silent partition no longer holds event time back; 30 s by default. Its later events
    /// still count if their windows are open.
    public Input<T> leftOutAfter(Duration silence) {
        rules.silence(Plan.millis("the silence of an input", silence, 0));
        return this;
    }

    /// Makes windows wait for every partition, however long it is silent. Results then never depend on the clock.
    public Input<T> neverLeftOut() {
        rules.silence(Long.MAX_VALUE);
        return this;
    }

    /// Lets event time advance with the clock as soon as all inputs are silent, also after old events. By default the
    /// clock first waits for as long as the events were old, because more of them may follow. For a bucket it waits
    /// at least 25 hours, unless [#leftOutAfter] says how far uploads are apart.
    public Input<T> withClock() {
        rules.takeAllAsCurrent();
        return this;
    }

    /// Keeps event time still while all inputs are silent. By default it then advances with the clock, so that the
    /// last window closes.
    public Input<T> withoutClock() {
        rules.stopClock();
        return this;
    }
}
