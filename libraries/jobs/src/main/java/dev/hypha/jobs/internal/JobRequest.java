package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A call of one of the functions of jobs, on the node that runs it. It asks the node's gate about [JobActions].
/// Methods throw a [JobException] if the policy refuses.
public final class JobRequest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Pattern CLIENT = Pattern.compile("spiffe://[^/]+/client/.*");

    private final TaskContext task;
    private final JobKind kind;
    private final Optional<Identity> user;
    private final NodeBridge node;
    private final JobActions actions;
    private final List<Identity> callers;

    private JobRequest(TaskContext task, JobKind kind, Optional<Identity> user) {
        this.kind = kind;
        this.user = user;
        this.task = task;
        this.node = NodeBridge.of(task.runtime());
        this.callers = task.callerIdentities().stream().map(Identity::new).toList();
        this.actions = new JobActions(kind, user.isEmpty() && callers.stream().noneMatch(JobRequest::isClient));
    }

    /// The call that runs on this thread.
    public static JobRequest current(JobKind kind) {
        return new JobRequest(TaskContext.current(), kind, Optional.empty());
    }

    /// The same call, which the console may have made for a user.
    public JobRequest behind(Optional<Identity> named) {
        return new JobRequest(task, kind, named);
    }

    Hosted hosted() {
        return Hosted.by(task.runtime(), kind);
    }

    JobActions actions() {
        return actions;
    }

    /// Who has begun the request.
    Identity asker() {
        return user.orElseGet(() -> node.gate().ownerOf(callers).chain().getFirst());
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
        Hosted here = hosted();
        boolean isChosen = here.configured().isEmpty() && !here.attends().equals(Optional.of(store));
        admit(actions.startMaster(isChosen ? store.paths() : List.of()));
    }

    /// Admits the check of a job.
    public void admitCheck(List<JobPath> paths) {
        admit(actions.check(paths));
    }

    /// Admits the start of a master, or a check, that the console is about to ask for with its own rights.
    public void admitAhead(boolean startsMaster, List<String> texts) {
        List<JobPath> paths = texts.stream().map(JobPath::of).toList();
        admit(startsMaster ? actions.startMaster(paths) : actions.check(paths));
    }

    /// Admits a driver and its workers by the rights of the job's owner, and by the files of this node.
    public void admitRun(DriverId driver, JobPlan plan, Owner owner) {
        if (owner.equals(Owner.UNKNOWN)) {
            return;
        }
        admit(owner.chain(), actions.run(driver.job(), plan, owner));
        for (JobPath path : plan.paths()) {
            path.findBelow(entry -> !node.gate().allows(owner.chain(), actions.read(driver.job(), entry, owner)))
                    .ifPresent(entry -> admit(owner.chain(), actions.read(driver.job(), entry, owner)));
        }
    }

    /// Starts a call that belongs to this node: it has the node's rights, and outlasts this call and its callers.
    public void detachAsNode(Call<?> call) {
        node.detachOwn(call.on(Placement.onNode(task.node())));
    }

    /// Admits a change of the savepoints of a job, and returns the job as its master has it.
    ///
    /// @param function the last part of the name of the function that is called
    public JobPlan admitSavepointChange(String job, String function, String verb) throws InterruptedException {
        JobView found = askMaster(job);
        admit(actions.changeSavepoints(function, verb, found));
        return found.plan().orElseThrow();
    }

    /// Admits the listing of the savepoints of a job, and returns the job as its master has it.
    public JobPlan admitSavepointList(String job) throws InterruptedException {
        JobView found = askMaster(job);
        admit(actions.listSavepoints(found));
        return found.plan().orElseThrow();
    }

    /// Asks as this node, as the callers may have no right to the job's options.
    private JobView askMaster(String job) throws InterruptedException {
        return MasterClient.ofNode(node, kind)
                .jobs(new MasterRequest.Jobs(job), PATIENCE)
                .getFirst();
    }

    void admit(Action action) {
        admit(chainFor(action), action);
    }

    /// Admits a request, and returns the owner of the work that it submits or takes over.
    Owner admitAsOwner(Action action) {
        List<Identity> chain = chainFor(action);
        admit(chain, action);
        return node.gate().ownerOf(chain);
    }

    boolean allows(Action action) {
        return node.gate().allows(chainFor(action), action);
    }

    private List<Identity> chainFor(Action action) {
        return user.map(it -> node.gate().behind(it, callers, action)).orElse(callers);
    }

    private void admit(List<Identity> chain, Action action) {
        node.gate().admit(chain, action).ifPresent(why -> {
            throw JobException.denied(why);
        });
    }
}
