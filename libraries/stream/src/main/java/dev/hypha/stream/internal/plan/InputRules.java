package dev.hypha.stream.internal.plan;

import java.time.Duration;

/// How an input affects event time. The rules only change while the program is defined. Times are milliseconds.
public final class InputRules {
    private final Step step;
    private boolean isTimed;
    private long disorder;
    private long silence = Duration.ofSeconds(30).toMillis();
    private boolean followsClock = true;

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

    public boolean isTimed() {
        return isTimed;
    }

    public long disorder() {
        return disorder;
    }

    public void silence(long millis) {
        silence = millis;
    }

    public long silence() {
        return silence;
    }

    public void stopClock() {
        followsClock = false;
    }

    public boolean followsClock() {
        return followsClock;
    }
}
