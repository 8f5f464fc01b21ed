package dev.hypha.security.policy;

import dev.hypha.security.Access;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Identity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Decides according to a [Policy], which can be replaced at any time. Nodes cache its decisions until then, so a
/// call costs only a look-up, regardless of the number of rules.
///
/// Denied access is logged, and so is, in [Mode#AUDIT], access that would be denied: once for each connection and
/// function until the policy changes, and only a limited number of lines a minute.
public final class PolicyAuthorizer implements Authorizer {
    private final Mode mode;
    private final AccessLog log;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile State state;

    /// What happens if the policy denies access.
    public enum Mode {
        /// The access is denied.
        ENFORCE,
        /// The access is allowed and logged, for testing a policy.
        AUDIT
    }

    private record State(Policy policy, long revision) {}

    /// Creates an authorizer for a policy.
    ///
    /// @param policy the policy
    /// @param mode what happens if it denies access
    public PolicyAuthorizer(Policy policy, Mode mode) {
        this(policy, mode, AccessLog.ofNode());
    }

    PolicyAuthorizer(Policy policy, Mode mode, AccessLog log) {
        this.mode = mode;
        this.log = log;
        this.state = new State(policy, 0);
    }

    /// Replaces the policy. It applies from the next call on; calls that were already accepted continue.
    ///
    /// @param policy the policy
    public synchronized void replace(Policy policy) {
        state = new State(policy, state.revision + 1);
        listeners.forEach(Runnable::run);
    }

    /// The policy in force.
    ///
    /// @return the policy
    public Policy policy() {
        return state.policy;
    }

    /// What happens if the policy denies access.
    ///
    /// @return the mode that it was created with
    public Mode mode() {
        return mode;
    }

    @Override
    public Decision decide(Access access) {
        Decision decision = state.policy.decide(access);
        if (decision.allowed()) {
            return decision;
        }
        log.refused(access, decision, mode);
        return mode == Mode.AUDIT ? Decision.allow("audit") : decision;
    }

    @Override
    public long revision() {
        return state.revision;
    }

    /// The restricted labels that the policy gives a node.
    ///
    /// @param node the identity that it has proved
    /// @return by key
    public Map<String, String> labelsOf(Identity node) {
        return state.policy.nodeLabels().getOrDefault(node, Map.of());
    }

    /// Adds a listener for changes of the policy.
    ///
    /// @param listener called after each new policy has taken effect; must not block
    /// @return removes the listener
    public Runnable watch(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
