package shop;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import org.slf4j.LoggerFactory;

/// A function that logs, and a client of either state that calls it.
public class Logging {
    @DistributedFunction
    static void warn(String message) {
        LoggerFactory.getLogger(Logging.class).warn(message, new IllegalStateException(message));
    }

    /// @param arguments an endpoint, and the message
    public static void main(String[] arguments) throws Exception {
        try (ClusterRuntime runtime = Failing.connect(arguments[0])) {
            runtime.spawn(LoggingCalls.warn(arguments[1])).join();
        }
    }
}
