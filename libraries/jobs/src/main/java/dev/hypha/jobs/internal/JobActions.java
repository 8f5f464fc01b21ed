package dev.hypha.jobs.internal;

import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Need;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Locale;

/// The table of rights for the jobs of one kind.
final class JobActions {
    private final JobKind kind;

    /// The function by which rules name the jobs of this kind.
    private final String serve;

    private final boolean isAskedByNodes;

    /// @param isAskedByNodes whether no client is among the callers
    JobActions(JobKind kind, boolean isAskedByNodes) {
        this.isAskedByNodes = isAskedByNodes;
        this.kind = kind;
        this.serve = kind.function("serve");
    }

    private String name(String id) {
        return "the " + kind.noun() + " '" + id + "'";
    }

    private Action changing(String verb, JobView job) {
        return Action.change(verb, name(job.id())).of(Owner.ofUris(job.owner()));
    }

    private Action reading(String verb, JobView job) {
        return Action.read(verb, name(job.id())).of(Owner.ofUris(job.owner()));
    }

    private Action using(List<JobPath> paths, Action action) {
        Action all = action;
        for (JobPath path : paths) {
            for (String target : path.targets()) {
                all = all.needs(Need.toUsePath(serve, target));
            }
        }
        return all;
    }

    private Need toControl() {
        return Need.toControl(serve).formerly(Need.toCall(serve));
    }

    Action see(JobView job) {
        return reading("see", job).needs(orAsNode(Need.toSee(serve)));
    }

    Action seeOptions(JobView job) {
        return reading("see the options of", job).needs(orAsNode(Need.toControl(serve)));
    }

    /// The nodes that run jobs know all of them.
    private Need orAsNode(Need need) {
        return (isAskedByNodes ? Need.toCall(kind.function("coordinate")).or(need) : need).formerly(Need.toCall(serve));
    }

    Action submit(String id, JobPlan plan) {
        return using(plan.paths(), Action.change("submit", name(id)).needs(Need.toCall(serve)));
    }

    /// Whoever may control a job may rescale it, but only its owner may give it other work.
    ///
    /// @param asker the first of the callers
    Action submitAgain(JobView job, JobPlan plan, Identity asker) {
        Action action = using(
                plan.paths(),
                changing("submit again", job).needs(Need.toCall(serve)).needs(toControl()));
        boolean isSameWork = job.plan().orElseThrow().isSameWork(plan);
        return isSameWork || Owner.ofUris(job.owner()).includes(asker)
                ? action
                : action.needs(Need.asOwner(serve).formerly(Need.NOTHING));
    }

    Action change(JobChange change, JobView job) {
        return changing(change.name().toLowerCase(Locale.ROOT), job).needs(toControl());
    }

    Action takeOver(JobView job) {
        Action action = changing("take over", job)
                .needs(Need.of(Permission.ADMINISTER, serve))
                .needs(Need.toCall(serve));
        return using(job.plan().orElseThrow().paths(), action);
    }

    /// @param function the last part of the name of the function that does it
    Action changeSavepoints(String function, String verb, JobView job) {
        return changing(verb, job)
                .needs(Need.toCall(kind.function(function)))
                .needs(Need.toControl(serve).formerly(Need.NOTHING));
    }

    Action listSavepoints(JobView job) {
        return reading("list the savepoints of", job)
                .needs(Need.toSee(serve).formerly(Need.toCall(kind.function("savepoints"))));
    }

    /// @param paths those of the store that the callers have chosen
    Action startMaster(List<JobPath> paths) {
        return using(paths, Action.change("start", "the master of " + kind.noun() + "s"));
    }

    /// A check opens the stores of a job, and may look at its input.
    Action check(List<JobPath> paths) {
        return using(paths, Action.read("check", "a " + kind.noun()));
    }

    /// What the owner needs whenever a driver begins.
    Action run(String id, JobPlan plan, Owner owner) {
        return using(
                plan.paths(),
                Action.read("run", name(id)).of(owner).needs(Need.toCall(serve).formerly(Need.NOTHING)));
    }

    /// @param entry where something below an input leads
    Action read(String id, String entry, Owner owner) {
        return Action.read("run", name(id)).of(owner).needs(Need.toUsePath(serve, entry));
    }

    /// A client's call of a function that is meant for nodes. A rule for all functions of the kind allows the call
    /// itself, which would get around all other rights.
    Action actAsNode(String function) {
        return Action.read("call", kind.function(function) + ", which is for nodes")
                .needs(Need.toActAsNode(kind.function(function)));
    }
}
