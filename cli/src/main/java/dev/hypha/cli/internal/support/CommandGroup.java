package dev.hypha.cli.internal.support;

import java.util.List;
import java.util.Optional;

/// The commands of one subject, such as `hypha plan`. `Main` lists all groups.
///
/// Every start creates every group and calls [#addTo]. So a group has no state that needs its library, and creates
/// commands only inside the functions that it gives to the tree.
public interface CommandGroup {
    /// Adds the commands that follow `hypha`. Their descriptions are their lines in the launchers' help.
    void addTo(CommandTree commands, Surroundings surroundings);

    /// The message for the user, if a failure is an expected one of this group's library. The command then exits with
    /// 1, without a stack trace. All groups are asked, because libraries use each other.
    default Optional<String> refusal(Exception failure) {
        return Optional.empty();
    }

    /// The commands that can run for long, such as `topic tail`. A name alone means all its subcommands. The launchers
    /// start other commands with a JVM that starts sooner, but optimizes less.
    default List<String> longRunning() {
        return List.of();
    }
}
