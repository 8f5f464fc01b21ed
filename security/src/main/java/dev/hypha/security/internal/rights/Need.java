package dev.hypha.security.internal.rights;

import dev.hypha.security.AccessDetails;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A right that each caller of an [Action] must have.
///
/// @param choices any one of them is enough; [#NOTHING] has none
/// @param former what was enough before policies had a version. A policy without one accepts it with a warning,
///     unless the [Gate] finds that one of its rules is meant to deny the request
/// @param standsIn whether the permission only stands in for a right that no rule can name. A policy without a version
///     that denies it has meant something else, so the former right is enough even then
public record Need(List<Choice> choices, Optional<Need> former, boolean standsIn) {
    /// What everyone has.
    public static final Need NOTHING = new Need(List.of(), Optional.empty());

    /// One way to have the right.
    ///
    /// @param onlyForOwner whether it counts only for the caller's own work
    public record Choice(Permission permission, String function, AccessDetails details, boolean onlyForOwner) {}

    /// A right whose denial by a rule always counts.
    public Need(List<Choice> choices, Optional<Need> former) {
        this(choices, former, false);
    }

    /// The right to do what is meant for nodes, for which `administer` stands in. It once took no right.
    public static Need toActAsNode(String function) {
        return new Need(of(Permission.ADMINISTER, function).choices, Optional.of(NOTHING), true);
    }

    /// A permission for a function, or for [dev.hypha.security.Access#SOME_FUNCTION].
    public static Need of(Permission permission, String function) {
        return of(new Choice(permission, function, AccessDetails.NONE, false));
    }

    private static Need of(Choice choice) {
        return new Need(List.of(choice), Optional.empty());
    }

    /// The right to call a function.
    public static Need toCall(String function) {
        return of(Permission.CALL, function);
    }

    /// The right to call a function as a step or a compensation of a workflow.
    public static Need toCallAsStep(String function, String workflow) {
        return of(new Choice(Permission.CALL, function, AccessDetails.NONE.asStepOf(workflow), false));
    }

    /// The right to call a function, which counts only if the work is the caller's own.
    public static Need asOwner(String function) {
        return of(new Choice(Permission.CALL, function, AccessDetails.NONE, true));
    }

    /// The right to pause, change, replace or end work: `call` for one's own, and `cancel` for anyone's.
    public static Need toControl(String function) {
        return of(Permission.CANCEL, function).or(asOwner(function));
    }

    /// The right to see work: `call` for one's own, and `read-state` for anyone's.
    public static Need toSee(String function) {
        return of(Permission.READ_STATE, function).or(asOwner(function));
    }

    /// The right to send a signal or a message to a durable call of a function.
    public static Need toSignal(String function, String signal) {
        return of(new Choice(Permission.CALL, function, AccessDetails.NONE.withSignal(signal), false))
                .formerly(toCall(function));
    }

    /// The right to see the `arguments` or the `result` of durable calls. No policy gives it without naming it.
    public static Need toBeShown(String function, String part) {
        return of(new Choice(Permission.CALL, function, AccessDetails.NONE.showing(part), false));
    }

    /// The right to let a job read or write a path.
    ///
    /// @param function the function by which such jobs are submitted
    /// @param path absolute, with slashes, and without `..` and symbolic links; or the URL of a bucket's folder
    public static Need toUsePath(String function, String path) {
        return of(new Choice(Permission.CALL, function, AccessDetails.NONE.withPath(path), false))
                .formerly(NOTHING);
    }

    /// This right or another. A refusal names the last choice that counts for the caller.
    public Need or(Need other) {
        return new Need(Stream.concat(choices.stream(), other.choices.stream()).toList(), former);
    }

    /// The same right, for a request that earlier releases accepted with less.
    public Need formerly(Need enough) {
        return new Need(choices, Optional.of(enough));
    }
}
