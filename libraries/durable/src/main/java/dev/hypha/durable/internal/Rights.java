package dev.hypha.durable.internal;

import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;

/// What the node's policy lets those do on whose behalf a request is made. Each of them needs the permission.
///
/// @param askers empty for this node's own program, which may do everything
/// @param checked false on a client that has the database: it has no policy, and could write the tables anyway
record Rights(NodeBridge node, List<Identity> askers, boolean checked) {
    List<String> uris() {
        return askers.stream().map(Identity::uri).toList();
    }

    private boolean has(Permission permission, String function) {
        return !checked || askers.stream().allMatch(each -> node.calls().allows(permission, each, function));
    }

    void require(Permission permission, String function) {
        for (Identity each : checked ? askers : List.<Identity>of()) {
            Optional<String> denial = node.denial(permission, each, function);
            if (denial.isPresent()) {
                throw new DurableException(DurableException.Kind.DENIED, "HYP-AUTH-001", denial.get());
            }
        }
    }

    void require(Permission permission) {
        require(permission, Access.SOME_FUNCTION);
    }

    /// The state of a call is for operators, and for those who may make such calls.
    boolean maySee(String function) {
        return !checked
                || askers.stream()
                        .allMatch(each -> node.calls().allows(Permission.READ_STATE, each, function)
                                || node.calls().allows(Permission.CALL, each, function));
    }

    void requireSight(String function) {
        if (!maySee(function)) {
            require(Permission.CALL, function);
        }
    }

    /// Requires the right to end a call: `cancel`, or `call` for one's own.
    ///
    /// @param callers those of the call, as they are stored
    void requireControl(String function, String callers) {
        if (!has(Permission.CANCEL, function)) {
            require(isOwn(callers) ? Permission.CALL : Permission.CANCEL, function);
        }
    }

    private boolean isOwn(String callers) {
        try {
            return Origin.readCallers(callers).containsAll(uris());
        } catch (DurableException e) {
            return false;
        }
    }
}
