package dev.hypha.core.internal.inspection;

import dev.hypha.Failure;
import dev.hypha.TaskContext;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.NodeLog;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import jdk.jfr.FlightRecorder;
import org.jspecify.annotations.Nullable;

/// Records calls in the JDK's flight recorder while a recording wants them. Otherwise it only reads a flag.
public final class CallRecorder {
    /// The name of the outcome in recordings if the outcome was reported before the function returned.
    public static final String ABANDONED = "abandoned";

    public static final String THREW = "threw";

    /// False on images of the JDK that are linked without the flight recorder.
    private static final boolean PRESENT =
            ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private static final AtomicBoolean NOTED = new AtomicBoolean();

    /// What a recording shows of a call.
    public interface Recorded {

        FunctionDescriptor<?, ?> function();

        /// How long the call waited before it ran, or has waited until now.
        long queuedMillis();
    }

    private CallRecorder() {}

    /// Asking an event would register it, which delays the first call by about 100 ms.
    private static boolean hasRecorder() {
        return PRESENT && FlightRecorder.isInitialized();
    }

    /// Whether a recording wants any calls.
    private static boolean timesCalls() {
        return isOn() || (hasRecorder() && SlowCallEvent.PROBE.isEnabled());
    }

    /// Whether a recording wants all calls.
    public static boolean isOn() {
        return hasRecorder() && CallEvent.PROBE.isEnabled();
    }

    /// Begins to time the function of an execution.
    ///
    /// @return takes the name of the outcome, and records the call
    public static <C extends TaskContext & Recorded> Consumer<String> begin(C execution) {
        return timesCalls() ? beginEvents(execution) : _ -> {};
    }

    private static <C extends TaskContext & Recorded> Consumer<String> beginEvents(C execution) {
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
        return outcome -> {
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
        };
    }

    /// Records a call that has ended without running.
    ///
    /// @param failure null if the call received the result of another one
    public static <C extends TaskContext & Recorded> void neverRan(C execution, @Nullable Failure failure) {
        CallEvent event = new CallEvent();
        if (event.shouldCommit()) {
            commit(event, execution, outcome(failure));
        }
    }

    private static <C extends TaskContext & Recorded> void commit(CallFields event, C execution, String outcome) {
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
    public static String outcome(@Nullable Failure failure) {
        return failure == null ? "success" : failure.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
}
