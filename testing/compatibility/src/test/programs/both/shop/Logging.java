package shop;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// A function that logs, and a client of either state that calls it.
public class Logging {
    @DistributedFunction
    static void warn(String message) {
        LoggerFactory.getLogger(Logging.class).warn(message, new IllegalStateException(message));
    }

    /// @param arguments the message
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out) throws Exception {
        runtime.spawn(LoggingCalls.warn(arguments.get(0))).join();
    }
}
