package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import java.util.List;
import java.util.regex.Pattern;

/// A call of one of the functions of jobs, on the node that runs it. It asks the node's [Gate] about [JobActions].
/// Methods throw a [JobException] if the policy refuses.
public final class JobRequest {
    private static final Pattern CLIENT = Pattern.compile("spiffe://[^/]+/client/.*");

    private final TaskContext task;
    private final NodeBridge node;
    private final JobActions actions;
    private final List<Identity> callers;

    private JobRequest(TaskContext task, JobKind kind) {
        this.task = task;
        this.node = NodeBridge.of(task.runtime());
        this.actions = new JobActions(kind);
        this.callers = task.callerIdentities().stream().map(Identity::new).toList();
    }

    /// The call that runs on this thread.
    public static JobRequest current(JobKind kind) {
        return new JobRequest(TaskContext.current(), kind);
    }

    /// Admits the call of a function by which nodes work together.
    ///
    /// @param function the last part of its name
    public void requireNode(String function) {
        admit(callers.stream().filter(JobRequest::isClient).toList(), actions.actAsNode(function));
    }

    private static boolean isClient(Identity identity) {
        return CLIENT.matcher(identity.uri()).matches();
    }

    /// Admits the start of a master.
    public void admitMaster(StoreSettings store) {
        admit(callers, actions.startMaster(store));
    }

    /// Starts a call that belongs to this node: it has the node's rights, and outlasts this call and its callers.
    public void detachAsNode(Call<?> call) {
        node.detachOwn(call.on(Placement.onNode(task.node())));
    }

    private void admit(List<Identity> chain, Action action) {
        node.gate().admit(chain, action).ifPresent(why -> {
            throw JobException.denied(why);
        });
    }
}
