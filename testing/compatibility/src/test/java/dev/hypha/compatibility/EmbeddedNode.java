package dev.hypha.compatibility;

import dev.hypha.testkit.internal.Await;

/// A node of a [Program] that runs in this JVM, with the classes of its version of Hypha. Like a [Client], it talks to
/// the others over TCP. It serves tests that need no process, as a JVM of its own would cost many times as much.
final class EmbeddedNode implements AutoCloseable {
    private final String name;
    private final Reflected worker;
    private final String endpoint;

    /// Starts a node, which listens when this returns.
    EmbeddedNode(ClassLoader program, String name, String... peers) throws Exception {
        this.name = name;
        worker = ReleasedState.within(
                program, () -> Reflected.type(program, "shop.Worker").create(name, peers));
        endpoint = (String) worker.call("endpoint").value();
    }

    String name() {
        return name;
    }

    String endpoint() {
        return endpoint;
    }

    /// Waits until another node is in its view.
    void awaitNode(String other) {
        Await.until(name + " to see " + other, () ->
                (boolean) worker.call("sees", other).value());
    }

    @Override
    public void close() {
        try {
            ((AutoCloseable) worker.value()).close();
        } catch (Exception e) {
            throw new AssertionError(name + " cannot be closed", e);
        }
    }
}
