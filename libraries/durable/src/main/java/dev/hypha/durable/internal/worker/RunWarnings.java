package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeLog;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Warns of what functions may not expect of durable calls. Thread safe.
final class RunWarnings {
    private static final Logger LOG = NodeLog.of(RunWarnings.class);

    private final WorkerContext context;
    /// The functions and classes that were reported.
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    RunWarnings(WorkerContext context) {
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

    void parked(Claim claim) {
        String function = claim.call().kind().function();
        if (context.waitingBytes() > 0 && reported.add("parking of " + function)) {
            LOG.warn(
                    "HYP-DUR-025 node {} unloads waiting calls of {}, such as '{}', to free memory. Their finally blocks run, and each runs again from the top when its wait ends. To keep more of them, raise the heap or durable.waiting-bytes, now {}",
                    context.node(),
                    function,
                    claim.id(),
                    context.waitingBytes());
        }
    }

    /// @param doubt such as `'aproved' instead of 'approved'`
    void doubted(Claim claim, String signal, String doubt) {
        LOG.warn(
                "HYP-DUR-026 the durable call '{}' of {} has read the signal '{}', which has the field {}. The first is ignored, and the second stays unset. If that is a mistake, correct the sender; durable.strict-signals would block the call",
                claim.id(),
                claim.call().kind().function(),
                signal,
                doubt);
    }

    /// Names the classes whose own fields are about to be stored, but never a value.
    void checkFields(ThrowableData thrown) {
        if (thrown.fields().keySet().stream().anyMatch(name -> !name.startsWith("#"))
                && !thrown.type().startsWith("java.")
                && reported.add("fields of " + thrown.type())) {
            LOG.warn(
                    "HYP-DUR-027 the fields of {} are stored as plain text with the failure of a durable call. Make secret ones transient, or set durable.store-exception-fields: false stores none, and true ends this warning",
                    thrown.type());
        }
        thrown.cause().ifPresent(this::checkFields);
        thrown.suppressed().forEach(this::checkFields);
    }
}
