package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.store.DurableStore;
import java.util.HashMap;
import java.util.Map;

/// Publishes the values of one run. While the run repeats earlier ones it only keeps them, so that readers do not see
/// the past again. Used by the function's thread.
public final class Publisher {
    private final Parent parent;
    private final Map<String, String> unstored = new HashMap<>();

    Publisher(Parent parent) {
        this.parent = parent;
    }

    public void publish(String name, Object value) throws InterruptedException {
        String operation = "the published value '" + Names.text("the name of a published value", name) + "'";
        parent.begin(operation);
        unstored.put(name, Signals.stored(value, operation));
        if (!parent.history().isRepeating()) {
            parent.journal().storeForAttempt();
            store();
        }
    }

    /// Precedes whatever is new in a run, because its code may publish more than that of earlier runs.
    public void store() throws InterruptedException {
        for (var each : unstored.entrySet()) {
            parent.change(store -> store.publishedValues().put(parent.run().runId(), each.getKey(), each.getValue()));
        }
        unstored.clear();
    }

    /// Called by the worker when the function has returned.
    void storeAtEnd(DurableStore store) {
        unstored.forEach(
                (name, json) -> store.publishedValues().put(parent.run().runId(), name, json));
    }
}
