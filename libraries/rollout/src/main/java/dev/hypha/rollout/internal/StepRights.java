package dev.hypha.rollout.internal;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Owner;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// What the owner of a plan lets its steps do, within what the [AllowList] lets all plans do. Thread safe.
///
/// The factories of steps take only options, so they find these rights in the scope in which they are called.
public final class StepRights {
    private static final ScopedValue<StepRights> CURRENT = ScopedValue.newInstance();

    private final NodeBridge node;
    private final Owner owner;

    /// All tenants of a plan may ask for the same, which gets one line in the record.
    private final Map<Action, Optional<String>> answers = new ConcurrentHashMap<>();

    public StepRights(NodeBridge node, Owner owner) {
        this.node = node;
        this.owner = owner;
    }

    /// The rights of the steps that are being created; empty for steps that are only compared or shown.
    static Optional<StepRights> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// Creates steps or health checks with these rights.
    public <T> T create(Supplier<T> creation) {
        return ScopedValue.where(CURRENT, this).call(creation::get);
    }

    /// Why the owner may not use a file or an address.
    Optional<String> refusalToUse(String path) {
        return refusal(PlanActions.use(path, owner));
    }

    Optional<String> refusalToDrain() {
        return refusal(PlanActions.drain(owner));
    }

    private Optional<String> refusal(Action action) {
        return answers.computeIfAbsent(action, _ -> node.gate().admit(owner.chain(), action));
    }

    /// Spawns the call of a step for the owner. The node that runs it decides, since rules can name its labels.
    <R> JoinHandle<R> spawn(Call<R> call) {
        return node.spawnAs(owner, call);
    }
}
