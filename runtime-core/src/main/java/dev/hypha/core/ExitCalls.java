package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Finds the functions that have called `System.exit`. Their threads wait for the end of the JVM, so they never return,
/// and the drain that follows would look like any other.
final class ExitCalls {
    private static final Logger LOG = NodeLog.of(ExitCalls.class);

    private ExitCalls() {}

    /// Ends their calls with a failure that is not retried, since it would end the next node too.
    ///
    /// @return the calls that were ended
    static List<Execution> end(List<Execution> running) {
        List<Execution> ended = new ArrayList<>();
        for (Execution each : running) {
            exitAt(each).ifPresent(place -> {
                String message = each.function().name() + " has called System.exit at " + place + ", which ends node "
                        + each.node() + "; throw an exception instead, or run that code in a process of its own";
                LOG.error("HYP-CALL-017 {}", message);
                Endings.abandon(each, new Failure.Incompatible("HYP-CALL-017", message, true));
                ended.add(each);
            });
        }
        return ended;
    }

    private static Optional<StackTraceElement> exitAt(Execution execution) {
        @Nullable Thread thread = execution.isStarted() && !execution.isBlocked() ? execution.thread() : null;
        return thread == null
                ? Optional.empty()
                : Arrays.stream(thread.getStackTrace())
                        .dropWhile(frame -> !isExit(frame))
                        .dropWhile(ExitCalls::isExit)
                        .findFirst();
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getMethodName().equals("exit") && frame.getClassName().startsWith("java.lang.");
    }
}
