package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static java.time.Duration.ofDays;

import java.time.Duration;
import java.util.Optional;

/// Each way in which a parent can wait. After two days, each wait is over.
enum WaitKind {
    SLEEP,
    SIGNAL,
    MESSAGE,
    FIRST,
    STEP,
    TIMED_STEP,
    OTHER_CALL;

    /// Waits in a parent, and returns what came.
    Object await(String name) throws InterruptedException {
        Durable own = Durable.current();
        Duration day = ofDays(1);
        return switch (this) {
            case SLEEP -> {
                own.sleep(name, day);
                yield "awake";
            }
            case SIGNAL -> own.await(name, String.class, day);
            case MESSAGE -> own.receive(name, name, String.class, day);
            case FIRST -> own.awaitFirst(name, day, Event.signal(name), Event.message("other"));
            case STEP -> own.step(name, once(name), Start.after(day)).join();
            case TIMED_STEP ->
                own.step(name, once(name), Start.after(ofDays(3))).outcome(day).isPresent();
            case OTHER_CALL ->
                own.submit(own.id() + "/" + name, once(name), Start.after(day)).join();
        };
    }

    /// Ends the wait early, if a value can do that.
    void answer(Durable durable, String id, String name) {
        boolean unusedCounts = this == MESSAGE ? durable.send(id, name, "1", "yes") : durable.signal(id, name, "yes");
    }

    /// What [#await] returns when its time has passed.
    Object unanswered(String name) {
        return switch (this) {
            case SLEEP -> "awake";
            case SIGNAL, MESSAGE, FIRST -> Optional.empty();
            case STEP, OTHER_CALL -> name + " done";
            case TIMED_STEP -> false;
        };
    }
}
