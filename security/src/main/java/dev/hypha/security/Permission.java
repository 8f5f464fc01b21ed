package dev.hypha.security;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;

/// A permission that a policy can grant. Each is granted separately: none includes another.
public enum Permission {
    /// Call a distributed function, and open a channel to a task that runs it.
    CALL,

    /// Cancel calls of some functions that others have spawned: `hypha task cancel`. A caller can always cancel
    /// the calls that it has spawned itself.
    CANCEL,

    /// Make a node drain and leave: `hypha node drain`.
    DRAIN,

    /// Change the labels and taints of a node: `hypha node cordon`, `uncordon`, `label` and `taint`.
    ADMINISTER,

    /// Read what a node knows about the cluster (`hypha node ls`) and what it runs (`hypha task ls`, `hypha fn
    /// ls` and `hypha top`).
    READ_STATE;

    /// The runtime's own functions that need a permission other than [#CALL].
    private static final Map<String, Permission> OPERATIONS = Map.ofEntries(
            entry("dev.hypha.cluster.drain", DRAIN),
            entry("dev.hypha.cluster.avoidances", READ_STATE),
            entry("dev.hypha.cluster.change", ADMINISTER),
            entry("dev.hypha.cluster.nodes", READ_STATE),
            entry("dev.hypha.cluster.application", READ_STATE),
            entry("dev.hypha.cluster.tasks", READ_STATE),
            entry("dev.hypha.cluster.find", READ_STATE),
            entry("dev.hypha.cluster.names", READ_STATE),
            entry("dev.hypha.cluster.describe", READ_STATE),
            entry("dev.hypha.cluster.fan-out", READ_STATE),
            entry("dev.hypha.cluster.waits", READ_STATE),
            entry("dev.hypha.cluster.explain", READ_STATE),
            entry("dev.hypha.cluster.stack", READ_STATE),
            entry("dev.hypha.cluster.functions", READ_STATE),
            entry("dev.hypha.cluster.load", READ_STATE),
            entry("dev.hypha.cluster.activity", READ_STATE),
            entry("dev.hypha.cluster.ended", READ_STATE),
            entry("dev.hypha.cluster.past", READ_STATE),
            entry("dev.hypha.cluster.cancel", CANCEL));

    /// The permission that is needed to call a function.
    ///
    /// @param function the function's name
    /// @return [#CALL] for all functions except those that operators use to control a node
    public static Permission toCall(String function) {
        return OPERATIONS.getOrDefault(function, CALL);
    }

    /// The name of the permission in texts and files.
    ///
    /// @return such as `read-state`
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
