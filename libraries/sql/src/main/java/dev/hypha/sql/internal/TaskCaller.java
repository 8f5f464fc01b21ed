package dev.hypha.sql.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.Requester;
import java.util.List;
import java.util.Optional;

/// Someone on whose behalf a task runs, with the rights that the policy of the task's node gives.
public record TaskCaller(NodeBridge node, Identity identity) implements Requester {
    /// The callers of the task that runs on this thread; empty if none runs.
    public static List<Requester> ofThisThread() {
        if (!TaskContext.isBound()) {
            return List.of();
        }
        TaskContext task = TaskContext.current();
        NodeBridge node = NodeBridge.of(task.runtime());
        return task.callerIdentities().stream()
                .<Requester>map(uri -> new TaskCaller(node, new Identity(uri)))
                .toList();
    }

    @Override
    public Optional<String> denial(Permission permission, String function) {
        return node.denial(permission, identity, function);
    }

    @Override
    public boolean hasPolicyVersion() {
        return node.gate().hasPolicyVersion();
    }

    @Override
    public boolean mayRead(NodeId other) {
        return denial(Permission.READ_STATE, Access.SOME_FUNCTION).isEmpty();
    }
}
