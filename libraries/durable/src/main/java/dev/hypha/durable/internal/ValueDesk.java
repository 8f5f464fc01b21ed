package dev.hypha.durable.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Results;
import dev.hypha.durable.internal.data.ShownJson;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.spi.FunctionDescriptor;
import java.util.Optional;

/// Shows the arguments and the result of a call. They are decoded as a run decodes them, by the catalogue that has the
/// function, so no other types are created.
record ValueDesk(Desk desk) {
    /// @param json empty if the call has no result
    record Shown(Optional<String> json) {}

    Shown arguments(String id) {
        CallRow row = allowed(id, "arguments");
        FunctionDescriptor<?, ?> function = functionOf(row);
        var stored = new EncodedCall(
                row.kind(),
                row.options(),
                desk.store().queries().arguments(row.seq()).orElseThrow(() -> Errors.unknown(id)));
        Object arguments =
                stored.read(function, desk.service().host().valuesOf(function)).arguments();
        return new Shown(Optional.of(ShownJson.ofArguments(function, arguments)));
    }

    Shown result(String id) {
        CallRow row = allowed(id, "result");
        return new Shown(desk.store()
                .queries()
                .ending(row.seq(), id)
                .flatMap(it -> it.ending().result())
                .map(bytes -> {
                    FunctionDescriptor<?, ?> function = functionOf(row);
                    return ShownJson.ofResult(
                            function,
                            Results.read(
                                    function, id, bytes, desk.service().host().valuesOf(function)));
                }));
    }

    private CallRow allowed(String id, String part) {
        CallRow row = new Inspector(desk).visible(id);
        desk.rights().require(Actions.show(part, Desk.subject(row)));
        return row;
    }

    /// Rights go by the name, so it must be that of the function.
    private FunctionDescriptor<?, ?> functionOf(CallRow row) {
        CallKind kind = row.kind();
        Optional<FunctionDescriptor<?, ?>> known = kind.unit().isEmpty()
                ? desk.service().host().function(kind.functionId())
                : desk.rights()
                        .node()
                        .units()
                        .ifLoaded(kind.unit())
                        .map(unit -> unit.catalogues().function(kind.functionId()));
        return known.filter(it -> it.name().equals(kind.function()))
                .orElseThrow(() -> new DurableException(
                        DurableException.Kind.UNUSABLE,
                        Errors.UNREADABLE,
                        "the values of '" + row.id() + "' cannot be read without " + kind.function()
                                + " in the signature and version of the call; start a worker that has it"
                                + (kind.unit().isEmpty() ? "" : ", and has loaded " + kind.unit())));
    }
}
