package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Runs calls in the node's own JVM, where a debugger sees them. As in a child, an object has one call at a time.
final class InNode implements ClassRunner {
    private final Map<String, String> settings;
    private final Queue<Object> idle = new ConcurrentLinkedQueue<>();

    InNode(Map<String, String> settings) {
        this.settings = settings;
    }

    @Override
    public <A> @Nullable Object run(RelayedCall call, ProcessFunction<A, ?> function, A arguments) throws Throwable {
        @Nullable Object kept = idle.poll();
        @Nullable Object receiver = kept != null ? kept : function.owner().newReceiver(settings);
        try {
            call.begins(Duration.ZERO);
            return function.invokeHere(arguments, receiver);
        } finally {
            Optional.ofNullable(receiver).ifPresent(idle::add);
        }
    }

    @Override
    public void close() {
        for (Object each : idle) {
            try {
                if (each instanceof AutoCloseable resource) {
                    resource.close();
                }
            } catch (Exception e) {
                NodeLog.of(InNode.class)
                        .warn("closing a {} has failed: {}", each.getClass().getName(), e.toString());
            }
        }
    }
}
