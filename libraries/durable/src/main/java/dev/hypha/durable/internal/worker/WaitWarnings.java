package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.durable.DurableOptions;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Warns of what a parent holds while it waits. Thread safe.
final class WaitWarnings {
    private static final Logger LOG = NodeLog.of(WaitWarnings.class);

    private final WorkerContext context;
    /// The functions of the parents that were reported.
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    WaitWarnings(WorkerContext context) {
        this.context = context;
    }

    /// Called by the function's thread before it waits.
    void checkTransaction(FunctionDescriptor<?, ?> function) {
        if (context.cluster()
                        .transactions()
                        .flatMap(DurableOptions.Transactions::current)
                        .isPresent()
                && reported.add("transaction of " + function.name())) {
            LOG.warn(
                    "HYP-DUR-023 {} waits within a transaction, and keeps its connection meanwhile. A few such calls take the whole pool; move @Transactional from the function or its class to its steps",
                    function.name());
        }
    }

    /// A step that needs what its parent holds waits in the store, where the node does not see it.
    void checkNeeds(Call<?> parent, Call<?> step) {
        step.placement().rules().resources().forEach((name, amount) -> {
            if ((name.equals(NeedResources.MEMORY) || NeedResources.isLimit(name))
                    && parent.placement().rules().resources().containsKey(name)
                    && reported.add(parent.function().name())) {
                LOG.warn(
                        "HYP-PLACE-004 node {}: the step {} needs {}, and its parent {} keeps its own share while it"
                                + " waits. When parents fill all workers, none can go on; declare the need in the parent"
                                + " or in its steps, not in both",
                        context.node(),
                        step.function().name(),
                        NeedResources.text(name, amount),
                        parent.function().name());
            }
        });
    }
}
