package dev.hypha.durable.internal.data;

import java.util.Optional;

/// All that a policy asks about a call or a schedule.
///
/// @param workflow the function of the call whose step or compensation it is
public record Ownership(String function, Optional<String> workflow, CallOwner owner) {
    /// Reads the columns of a call.
    ///
    /// @param parent the function of its parent, if it has one
    /// @param callers the column as it is stored
    public static Ownership ofCall(
            String id, String function, Optional<String> parent, String callers, String options) {
        // Submitters write the options, but cannot choose the id of a compensation.
        Optional<String> workflow = Names.compensatedBy(id).isPresent() ? OptionNote.UNDOES.in(options) : parent;
        return new Ownership(function, workflow, CallOwner.read(callers, options));
    }

    /// A call that undoes the work of this workflow, and has its owner.
    public NewCall compensation(NewCall call) {
        EncodedCall encoded = call.call();
        String options = OptionNote.UNDOES.set(encoded.options(), Optional.of(function));
        EncodedCall noted = new EncodedCall(encoded.kind(), options, encoded.arguments());
        return new NewCall(call.id(), noted, call.timing(), call.lane(), call.origin()).ownedBy(owner);
    }
}
