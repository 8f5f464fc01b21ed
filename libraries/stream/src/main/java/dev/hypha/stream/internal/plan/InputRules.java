package dev.hypha.stream.internal.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// How an input affects event time. The rules only change while the program is defined. Times are milliseconds.
public final class InputRules {
    /// How events that carry their times get them.
    ///
    /// @param step the step of `timedBy`
    public record OwnTimes(Step step, ToLongFunction<Object> time) {}

    private final Step step;
    private boolean isTimed;
    private Optional<OwnTimes> ownTimes = Optional.empty();
    private long disorder;
    private long silence = Duration.ofSeconds(30).toMillis();
    private boolean hasOwnSilence;
    private boolean followsClock = true;
    private boolean takesAllAsCurrent;
    private boolean hasRealClock = true;
    private boolean keepsBrokenRecords;

    InputRules(Step step) {
        this.step = step;
    }

    public Step step() {
        return step;
    }

    public void time(long allowedDisorder) {
        if (isTimed) {
            throw Plan.mistake(
                    "the " + step.label() + " is timed twice; call timedBy once, and use its stream several times");
        }
        isTimed = true;
        disorder = allowedDisorder;
    }

    public void timeByArrival() {
        time(0);
        silence(0);
    }

    public void ownTimes(OwnTimes times) {
        ownTimes = Optional.of(times);
    }

    /// Empty if its events have no times, or those of their arrival.
    public Optional<OwnTimes> ownTimes() {
        return ownTimes;
    }

    public boolean isTimed() {
        return isTimed;
    }

    public long disorder() {
        return disorder;
    }

    public void silence(long millis) {
        silence = millis;
        hasOwnSilence = true;
    }

    public long silence() {
        return silence;
    }

    /// Whether the program has said how long a pause of this input may be.
    public boolean knowsPauses() {
        return hasOwnSilence || takesAllAsCurrent;
    }

    public void stopClock() {
        followsClock = false;
    }

    /// Lets the clock follow the events at once, however old they are.
    public void takeAllAsCurrent() {
        takesAllAsCurrent = true;
    }

    public boolean takesAllAsCurrent() {
        return takesAllAsCurrent;
    }

    /// Notes that the clock is virtual, so that events are not compared with it.
    public void simulate() {
        hasRealClock = false;
        takesAllAsCurrent = true;
    }

    public boolean hasRealClock() {
        return hasRealClock;
    }

    public boolean followsClock() {
        return followsClock;
    }

    public void keepBrokenRecords() {
        keepsBrokenRecords = true;
    }

    /// Whether what is set aside is a `BrokenRecord`, and no `Broken`.
    public boolean keepsBrokenRecords() {
        return keepsBrokenRecords;
    }
}
