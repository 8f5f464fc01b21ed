package dev.hypha.jobs.internal;

import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Need;

/// The table of rights for the jobs of one kind.
final class JobActions {
    private final JobKind kind;

    JobActions(JobKind kind) {
        this.kind = kind;
    }

    Action startMaster(StoreSettings store) {
        return Action.change("start", "the master of " + kind.noun() + "s with " + store.text());
    }

    /// A client's call of a function that is meant for nodes. A rule for all functions of the kind allows the call
    /// itself, which would get around all other rights.
    Action actAsNode(String function) {
        return Action.read("call", kind.function(function) + ", which is for nodes")
                .needs(Need.of(Permission.ADMINISTER, kind.function(function)).formerly(Need.NOTHING));
    }
}
