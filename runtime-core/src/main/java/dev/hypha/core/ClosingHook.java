package dev.hypha.core;

import dev.hypha.spi.internal.NodeLog;
import org.slf4j.Logger;

/// Closes a runtime when the JVM shuts down, because of SIGTERM, SIGINT or `System.exit`.
public final class ClosingHook {
    private static final Logger LOG = NodeLog.of(ClosingHook.class);

    private final Thread thread;

    private ClosingHook(Thread thread) {
        this.thread = thread;
    }

    /// Registers a hook that closes a runtime when the JVM shuts down. It is active until [#remove] is called.
    ///
    /// @param name the name of the runtime, for messages
    /// @param close closes the runtime, and waits until it has ended
    /// @return the hook
    public static ClosingHook of(String name, Runnable close) {
        ClosingHook hook = new ClosingHook(new Thread(
                () -> {
                    LOG.info("node {} drains, as its process ends", name);
                    close.run();
                },
                "hypha-close-" + name));
        Runtime.getRuntime().addShutdownHook(hook.thread);
        return hook;
    }

    /// Removes the hook after the runtime has ended. Does nothing while the JVM shuts down, because hooks cannot
    /// be removed then.
    public void remove() {
        try {
            boolean unusedThere = Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException e) {
            LOG.trace("the JVM ends already", e);
        }
    }
}
