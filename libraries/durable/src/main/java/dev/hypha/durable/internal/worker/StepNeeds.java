package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Warns of steps that need what their parents hold. Such a step waits in the store, where the node does not see it.
/// Thread safe.
final class StepNeeds {
    private static final Logger LOG = NodeLog.of(StepNeeds.class);

    private final WorkerContext context;
    /// The functions of the parents that were reported.
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    StepNeeds(WorkerContext context) {
        this.context = context;
    }

    /// Checks a step before it is submitted.
    void check(Call<?> parent, Call<?> step) {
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
