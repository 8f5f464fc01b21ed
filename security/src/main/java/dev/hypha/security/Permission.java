package dev.hypha.security;

import dev.hypha.spi.internal.Libraries;
import java.util.Locale;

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

    /// The permission that is needed to call a function.
    ///
    /// @param function the function's name
    /// @return [#CALL] for all functions except those that operators use to control a node, and those for which a
    ///     library on the class path declares another one
    public static Permission toCall(String function) {
        return valueOf(Libraries.find().function(function).permission().name());
    }

    /// The name of the permission in texts and files.
    ///
    /// @return such as `read-state`
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
