package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.spi.internal.NodeLog;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Records calls in the JDK's flight recorder while a recording wants them. Otherwise it costs nothing, because the
/// JIT compiler removes the check.
final class CallRecorder {
    /// The name of the outcome in recordings if the outcome was reported before the function returned.
    static final String ABANDONED = "abandoned";

    static final String THREW = "threw";

    /// False on images of the JDK that are linked without the flight recorder.
    private static final boolean PRESENT =
            ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private static final AtomicBoolean NOTED = new AtomicBoolean();

    private CallRecorder() {}

    /// Whether a recording wants any calls.
    static boolean timesCalls() {
        return isOn() || (PRESENT && SlowCallEvent.PROBE.isEnabled());
    }

    /// Whether a recording wants all calls.
    static boolean isOn() {
        return PRESENT && CallEvent.PROBE.isEnabled();
    }

    /// Runs the function of an execution, and records the call.
    static void run(Execution execution) {
        CallEvent event = new CallEvent();
        SlowCallEvent slow = new SlowCallEvent();
        boolean isWanted = isOn();
        if (isWanted) {
            event.begin();
        } else if (!NOTED.get() && !NOTED.getAndSet(true)) {
            NodeLog.of(CallRecorder.class)
                    .info(
                            "the flight recording has only slow calls, as dev.hypha.SlowCall; for all calls, start it with +dev.hypha.Call#enabled=true");
        }
        slow.begin();
        String outcome = Invocation.runFunction(execution);
        slow.end();
        if (isWanted) {
            event.end();
        }
        if (isWanted && event.shouldCommit()) {
            commit(event, execution, outcome);
        }
        if (slow.shouldCommit()) {
            commit(slow, execution, outcome);
        }
    }

    /// Records a call that has ended without running.
    ///
    /// @param failure null if the call received the result of another one
    static void neverRan(Execution execution, @Nullable Failure failure) {
        CallEvent event = new CallEvent();
        if (event.shouldCommit()) {
            commit(event, execution, outcome(failure));
        }
    }

    private static void commit(CallFields event, Execution execution, String outcome) {
        event.function = execution.function().name();
        event.task = execution.id().toString();
        event.name = execution.name().orElse("");
        event.node = execution.node().name();
        event.caller = execution.caller().name();
        event.attempt = execution.attempt();
        event.outcome = outcome;
        event.queueTime = execution.queuedMillis();
        event.commit();
    }

    /// The name of an outcome in recordings.
    ///
    /// @param failure null for a success
    static String outcome(@Nullable Failure failure) {
        return failure == null ? "success" : failure.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
}
