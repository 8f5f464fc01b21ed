package dev.hypha.durable.internal;

import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CallOwner;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import java.util.List;
import java.util.Optional;

/// Puts the [Actions] of one request before the node's gate.
///
/// @param askers those on whose behalf it is made; empty for this node's own program, which may do everything
/// @param checked false on a client that has the database: it has no policy, and could write the tables anyway
record Rights(NodeBridge node, List<Identity> askers, boolean checked) {
    /// The owner of what the request stores.
    CallOwner owner() {
        Optional<String> worker = askers.isEmpty()
                ? node.security().self().map(it -> it.identity().uri())
                : Optional.empty();
        return new CallOwner(askers.stream().map(Identity::uri).toList(), worker);
    }

    /// Whether a policy could refuse anything.
    boolean areLimited() {
        return checked && !askers.isEmpty();
    }

    /// Records nothing.
    boolean allow(Action action) {
        return !areLimited() || node.gate().allows(askers, action);
    }

    void require(Action action) {
        refusal(action).ifPresent(message -> {
            throw denied(message);
        });
    }

    /// Decides and records, and returns the message of a refusal.
    Optional<String> refusal(Action action) {
        return checked ? node.gate().admit(askers, action) : Optional.empty();
    }

    static DurableException denied(String message) {
        return new DurableException(DurableException.Kind.DENIED, "HYP-AUTH-001", message);
    }
}
